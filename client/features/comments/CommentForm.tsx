import { type ReactNode, useEffect, useId, useRef, useSyncExternalStore } from 'react'
import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import type { ThreadAudience } from '#shared/record/roles.ts'
import { submitOnCtrlEnter } from '../../ui/submitOnCtrlEnter.ts'
import { commentWords } from './messages.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { keysLabel } from '../../lib/shortcuts.ts'
import type { Journal } from '../../sync/record/journal.ts'
import type { RecordDraft } from '../../sync/record/recordStore.ts'
import { MentionField } from './MentionField.tsx'
import { withMentions } from './mentions.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { Form } from '../../ui/Form.tsx'
import { AudienceLabel } from '../../ui/ThreadAudience.tsx'

type CommentFormProps = {
  journal: Journal
  draftKey: string
  audience: ThreadAudience
  /** Stands in for the audience's label. */
  audienceChoice?: ReactNode
  label: string
  send: string
  /** Defaults to whether there is text. */
  canSend?: boolean | undefined
  /** Why it cannot be sent any more. The words stay, to be copied. */
  obstacle: keyof (typeof commentWords)['en']['cannotSend'] | null
  /** For the edit of erased words, which must not be stored again (RULES J5). */
  readOnly?: boolean
  onSend: (content: ReturnType<typeof withMentions> & { internal?: true }) => void
  /** Adds a button that discards the draft. */
  onCancel?: (() => void) | undefined
  /** Takes the focus when this changes. */
  focus: number | null
  children?: ReactNode
}

/** Writes a comment, reply or edit. The draft is stored on this device from the first keystroke. */
export function CommentForm(props: CommentFormProps) {
  const { journal, draftKey: key, audience, label, send, onSend, onCancel, focus, obstacle, children } = props
  const words = useMessages(commentWords)
  const common = useMessages(commonWords)
  const id = useId()
  const field = useRef<HTMLTextAreaElement>(null)
  const empty: RecordDraft = { key, text: '', anchor: null }
  const draft = useSyncExternalStore(journal.drafts.subscribe, () => journal.drafts.get().get(key)) ?? empty
  // Words that were typed for the committee need their author's consent to go further.
  const wasOpened = draft.audience === 'writers' && audience !== 'writers'
  const fits = draft.text.length <= MAX_COMMENT_LENGTH
  const canSend = obstacle === null && !wasOpened && fits && (props.canSend ?? draft.text.trim() !== '')

  // A card that is drawn anew in another layout reopens its form, even an empty one.
  useEffect(() => journal.drafts.show(key), [journal, key])
  useEffect(() => {
    if (focus === null || field.current === null) return
    field.current.focus()
    field.current.selectionStart = field.current.value.length
  }, [focus])

  const submit = (): void => {
    if (!canSend) return
    onSend({
      ...withMentions(draft.text.trim(), journal.names.get()),
      ...(audience === 'writers' && { internal: true }),
    })
    journal.keepDraft(empty)
  }
  const cancel = (): void => {
    journal.keepDraft(empty)
    onCancel?.()
  }
  if (wasOpened && journal.isProjected.get()) return null
  return (
    <Form className="stack gap-2 comment-form" onSubmit={submit} onKeyDown={submitOnCtrlEnter}>
      {children}
      <label htmlFor={id}>{label}</label>
      <MentionField
        id={id}
        aria-describedby={`${id}-length`}
        readOnly={props.readOnly}
        journal={journal}
        audience={audience}
        field={field}
        value={draft.text}
        onChange={(text) => journal.keepDraft({ ...draft, text, audience: draft.audience ?? audience })}
      />
      {props.audienceChoice ?? (
        <div className="row">
          <AudienceLabel audience={audience} />
        </div>
      )}
      {wasOpened && obstacle === null && (
        <p className="warning-note" role="alert">
          {words.wasOpened}{' '}
          <Button small onClick={() => journal.keepDraft({ ...draft, audience })}>
            {words.sendOpenly}
          </Button>
        </p>
      )}
      {obstacle !== null && (
        <p className="warning-note" role="alert">
          {words.cannotSend[obstacle]}
        </p>
      )}
      <div className="row end">
        <span id={`${id}-length`} className="hint grow">
          {words.length(draft.text.length, MAX_COMMENT_LENGTH)}
          <span className="comment-form-keys"> · {words.sendHint(keysLabel('send'))}</span>
        </span>
        {obstacle !== null && (
          <CopyButton small text={[draft.suggestion, draft.text].filter(Boolean).join('\n')} />
        )}
        {onCancel !== undefined && (
          <Button small onClick={cancel}>
            {common.cancel}
          </Button>
        )}
        <Button type="submit" variant="primary" small disabled={!canSend}>
          {send}
        </Button>
      </div>
    </Form>
  )
}
