import { useRef, useState, useSyncExternalStore } from 'react'
import type { EventId } from '#shared/plan/ids.ts'
import { isOpinion, unanswered } from '#shared/record/consultation/progress.ts'
import type { PlanProps } from '../adoption/steps.ts'
import { consultationWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useNames } from '../../ui/useNames.ts'
import { ThreadSummary } from './ThreadSummary.tsx'
import { useAnswerForm } from './useAnswerForm.tsx'
import { usePaged } from '../../ui/usePaged.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Checkbox, Field } from '../../ui/Field.tsx'
import './consultation.css'

/** Lists the unanswered comments, and gives the selected ones the same answer. */
export default function BulkAnswerDialog({ session, onClose }: PlanProps & { onClose: () => void }) {
  const { journal } = session
  const words = useMessages(consultationWords)
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const open = unanswered(threads).filter(isOpinion)
  const names = useNames(journal, open)
  const form = useAnswerForm(session)
  const status = useRef<HTMLParagraphElement>(null)
  const [query, setQuery] = useState('')
  const [checked, setChecked] = useState<ReadonlySet<EventId>>(new Set())
  const [answered, setAnswered] = useState(0)
  const needle = query.trim().toLowerCase()
  const matches = open.filter(({ author, anchor, text, suggestion, word }) =>
    [names.get(author), word?.author, anchor?.quote, text, suggestion]
      .join('\n')
      .toLowerCase()
      .includes(needle),
  )
  // Leaves out comments that the search hides or that a colleague has just answered.
  const selected = matches.filter(({ id }) => checked.has(id))
  const { shown, moreButton } = usePaged(matches)

  const toggle = (id: EventId): void => {
    const next = new Set(checked)
    if (!next.delete(id)) next.add(id)
    setChecked(next)
  }
  const run = async (): Promise<void> => {
    const left = await form.send(selected)
    setAnswered(answered + selected.length - left.length)
    setChecked(new Set(left.map(({ id }) => id)))
    if (selected.length === matches.length) setQuery('')
    // The button is about to be disabled.
    status.current?.focus()
  }
  const action = {
    label: words.answerSelected(selected.length),
    run,
    disabled: selected.length === 0 || !form.isComplete,
  }
  return (
    <FormDialog
      title={words.answerTitle}
      wide
      {...(open.length > 0 && { action, footer: form.fields })}
      onClose={onClose}
    >
      <p ref={status} role="status" tabIndex={-1}>
        {answered > 0 && words.answered(answered)} {open.length === 0 && words.allAnswered}
      </p>
      {open.length > 0 && (
        <>
          <Field label={words.search} type="search" value={query} onChange={setQuery} />
          <Checkbox
            label={words.selectAll(matches.length)}
            checked={selected.length > 0 && selected.length === matches.length}
            onChange={(all) => setChecked(new Set(all ? matches.map(({ id }) => id) : []))}
          />
        </>
      )}
      {shown.map((thread) => (
        <label key={thread.id} className="checkbox answer-row">
          <input type="checkbox" checked={checked.has(thread.id)} onChange={() => toggle(thread.id)} />
          <ThreadSummary thread={thread} names={names} />
        </label>
      ))}
      {moreButton}
    </FormDialog>
  )
}
