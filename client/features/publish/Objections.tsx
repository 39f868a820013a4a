import { useRef } from 'react'
import { EventId } from '#shared/plan/ids.ts'
import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import { dayOf } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { joinWords } from '../../lib/joinWords.ts'
import { EraseButton } from '../erasure/EraseButton.tsx'
import { erasureWords } from '../erasure/messages.ts'
import { publicityWords } from './messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { newId } from '../../lib/newId.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useUserNames } from '../../ui/useNames.ts'
import { usePublicity } from './usePublicity.ts'
import { useTask } from '../../ui/useTask.ts'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'
import { AudienceLabel } from '../../ui/ThreadAudience.tsx'
import { useDraft } from '../../ui/useDraft.ts'

type FormProps = {
  journal: Journal
  /** Identifies its draft. */
  name: string
  label: string
  action: string
  isPrimary?: boolean
  send: (text: string, id: EventId) => Promise<unknown>
}

/** Each wording has one event id, so retrying after a lost response posts it once. */
const draftOf = (text: string) => ({ text, id: EventId.parse(newId()) })

/** Posts at once, not through the outbox: the author must know whether it arrived before the deadline. */
function TextForm({ journal, name, label, action, isPrimary, send }: FormProps) {
  const kept = useDraft(journal, {
    name,
    label,
    initial: draftOf(''),
    words: (draft) => joinWords(draft.text),
  })
  const { text, id } = kept.value
  const task = useTask()
  return (
    <Form
      onSubmit={() => {
        if (text.trim() !== '') task.run(() => send(text, id).then(kept.discard))
      }}
    >
      <TextArea
        label={label}
        required
        maxLength={MAX_COMMENT_LENGTH}
        readOnly={task.isRunning}
        value={text}
        onChange={(value) => kept.set(draftOf(value))}
      />
      <p>
        <AudienceLabel audience="everyone" />
      </p>
      <Button type="submit" variant={isPrimary ? 'primary' : 'secondary'}>
        {action}
      </Button>
      <ErrorNote error={task.error} />
    </Form>
  )
}

export function Objections({ journal }: { journal: Journal }) {
  const me = useMe()
  const words = useMessages(publicityWords)
  const { objections, isOpen } = usePublicity(journal)
  const { remainsBriefly } = useMessages(erasureWords)
  const list = [...objections.values()]
  const names = useUserNames(
    journal,
    list.map(({ author }) => author),
  )
  const title = useRef<HTMLHeadingElement>(null)
  return (
    <>
      <h3 className="spaced" ref={title} tabIndex={-1}>
        {words.objections}
      </h3>
      {list.length === 0 && <p className="soft">{words.none}</p>}
      {list.map(({ id, author, at, text, answer }) => (
        <article key={id} className="box padded spaced objection">
          <strong>{names.get(author) ?? words.someone}</strong>{' '}
          <small className="soft">{at !== null && dayOf(at)}</small>
          <p className="prewrap">{text}</p>
          {answer !== null ? (
            <p className="prewrap">
              <strong>{words.answer}</strong> {answer}
            </p>
          ) : me.role === 'chair' ? (
            <TextForm
              journal={journal}
              name={`objection answer ${id}`}
              label={words.answer}
              action={words.sendAnswer}
              send={(text, event) =>
                journal.submit({ kind: 'objection-answered', objection: id, text }, event)
              }
            />
          ) : (
            <p className="soft">{words.waiting}</p>
          )}
          {author !== me.user.id && me.role === 'chair' && (
            <EraseButton journal={journal} item={id} focusAfter={title} />
          )}
          {author === me.user.id && (
            <ConfirmButton
              action={words.withdraw}
              title={words.withdraw}
              body={`${words.withdrawBody} ${remainsBriefly}`}
              focusAfter={title}
              onConfirm={() => journal.submit({ kind: 'erase', event: id })}
            />
          )}
        </article>
      ))}
      {isOpen && me.role !== 'chair' && (
        <TextForm
          journal={journal}
          name="objection"
          label={words.objection}
          action={words.object}
          isPrimary
          send={(text, id) => journal.submit({ kind: 'objection', text }, id)}
        />
      )}
    </>
  )
}
