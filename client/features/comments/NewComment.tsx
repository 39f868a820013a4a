import { useEffect, useId, useSyncExternalStore } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { MAX_COMMENT_LENGTH } from '#shared/plan/limits.ts'
import type { Section } from '#shared/plan/plan.ts'
import { defaultAudience } from '#shared/record/permissions.ts'
import { canSuggestOn } from '#shared/record/threads.ts'
import { audienceFields } from '#shared/record/visibility.ts'
import { anchorOnSection } from '#shared/text/anchors.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { shownWording } from '#shared/text/suggestion.ts'
import { basedOn } from '#shared/text/merge/applying/wording.ts'
import { withDigest } from '#shared/text/sectionText.ts'
import { type Commenting, NEW } from '../../editor/comments/commenting.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Checkbox } from '../../ui/Field.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { Redline } from '../../ui/Redline.tsx'
import { SelectField } from '../../ui/Select.tsx'
import { AudienceChoice } from '../../ui/ThreadAudience.tsx'
import { CommentForm } from './CommentForm.tsx'
import { commentWords } from './messages.ts'
import { QuotedWords } from './QuotedWords.tsx'
import type { Rights } from './useRights.ts'

type SuggestionFieldProps = {
  anchor: Anchor
  value: string | undefined
  onChange: (wording: string | undefined) => void
}

/** Turns a new comment into a suggested wording, with a preview. */
function SuggestionField({ anchor, value, onChange }: SuggestionFieldProps) {
  const { quote } = anchor
  const words = useMessages(commentWords)
  const id = useId()
  return (
    <>
      <Checkbox
        label={words.suggest}
        checked={value !== undefined}
        onChange={(checked) => onChange(checked ? quote : undefined)}
      />
      {value !== undefined && (
        <>
          <label htmlFor={id}>{words.changeTo}</label>
          <textarea
            id={id}
            rows={2}
            maxLength={MAX_COMMENT_LENGTH}
            value={value}
            placeholder={words.suggestDelete}
            onChange={({ target }) => onChange(target.value.replaceAll('\n', ''))}
          />
          {value === quote ? (
            <span className="soft">{words.suggestHint}</span>
          ) : (
            <Redline {...shownWording(anchor, value)} />
          )}
        </>
      )}
    </>
  )
}

type NewCommentProps = {
  commenting: Commenting
  sections: readonly Section[]
  /** The first block, which stands for the whole text. */
  top: BlockId | undefined
  /** A block's current text, quoted by a comment on a section. */
  textOf: (block: BlockId) => string
  rights: Rights
}

/** The form for a new comment, while one is being written. */
export function NewComment({ commenting, sections, top, textOf, rights }: NewCommentProps) {
  const words = useMessages(commentWords)
  const lang = usePlanLang()
  const { journal } = commenting

  const drafts = useSyncExternalStore(journal.drafts.subscribe, journal.drafts.get)
  const focusRequest = useSyncExternalStore(commenting.asked.subscribe, commenting.asked.get)
  const draft = drafts.get(NEW)
  const isProjected = useSyncExternalStore(journal.isProjected.subscribe, journal.isProjected.get)
  const audience = draft?.audience ?? defaultAudience(rights.role, rights.stage)
  // From now on a change of stage leaves it as shown.
  useEffect(() => {
    if (draft !== undefined && draft.audience === undefined) journal.keepDraft({ ...draft, audience })
  }, [journal, draft, audience])
  if (draft?.anchor) {
    if (isProjected) return <p className="soft">{words.projected}</p>
    const { anchor } = draft
    const suggestion =
      canSuggestOn(anchor) && draft.suggestion !== anchor.quote ? draft.suggestion : undefined
    const places = sections.map(({ block, heading }) => ({ value: block, label: heading, lang }))
    const whole = top === undefined || sections[0]?.block === top ? [] : [{ value: top, label: words.whole }]
    const options = [...whole, ...places]
    return (
      <section className="box padded comments-new" aria-label={words.newComment}>
        {anchor.from === null && options.some(({ value }) => value === anchor.block) ? (
          <SelectField
            label={words.chooseSection}
            options={options}
            value={anchor.block}
            onChange={(block) => commenting.begin(anchorOnSection({ block, text: textOf(block) }))}
          />
        ) : (
          <blockquote className="clamp thread-quote">
            <QuotedWords quote={anchor.quote} heading={null} />
          </blockquote>
        )}
        <CommentForm
          journal={journal}
          draftKey={NEW}
          audience={audience}
          audienceChoice={
            <AudienceChoice
              role={rights.role}
              stage={rights.stage}
              value={audience}
              onChange={(next) => journal.keepDraft({ ...draft, audience: next })}
            />
          }
          label={words.yourWords}
          send={words.send}
          obstacle={rights.comment ? null : 'closed'}
          canSend={suggestion !== undefined || draft.text.trim() !== ''}
          onSend={(content) =>
            commenting.active.set(
              journal.propose({
                kind: 'comment',
                anchor: withDigest(anchor, commenting.doc),
                ...content,
                ...audienceFields(audience),
                ...(suggestion !== undefined && { suggestion, ...basedOn(commenting.doc, anchor) }),
              }),
            )
          }
          onCancel={() => commenting.active.set(null)}
          focus={focusRequest}
        >
          {canSuggestOn(anchor) && (
            <SuggestionField
              anchor={anchor}
              value={draft.suggestion}
              onChange={(wording) => journal.keepDraft({ ...draft, suggestion: wording })}
            />
          )}
        </CommentForm>
      </section>
    )
  }
  return null
}
