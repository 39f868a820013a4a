import { useRef, useState, useSyncExternalStore } from 'react'
import { quoteExcerpt, threadText } from '#shared/documents/export/discussion.ts'
import type { EventId, UserId } from '#shared/plan/ids.ts'
import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import type { CommentDecision } from '#shared/record/consultation.ts'
import { unanswered } from '#shared/record/consultation/progress.ts'
import { REPORT_WORDS } from '#shared/record/consultation/words.ts'
import { isOpinion } from '#shared/record/threadOutcomes.ts'
import type { Thread } from '#shared/record/threads.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Checkbox, Field, RadioRow, TextArea } from '../../ui/Field.tsx'
import { useNames } from '../../ui/useNames.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import type { PlanProps } from '../adoption/steps.ts'
import { consultationWords } from './messages.ts'
import type { AcceptTarget } from '../../editor/comments/acceptSuggestion.ts'
import { useTextDraft } from '../../ui/useDraft.ts'
import { sendAnswer } from './sendAnswer.ts'
import './consultation.css'

/** The decision and reason fields. `send` queues the answer, also offline, and returns the threads left open. */
function useAnswerForm(target: AcceptTarget) {
  const words = useMessages(consultationWords)
  const { decisions } = useMessages(REPORT_WORDS)
  const [decision, setDecision] = useState<CommentDecision | null>(null)
  const kept = useTextDraft(target.journal, 'bulk answer', words.answerTitle)
  const text = kept.value
  const [stale, setStale] = useState<readonly Thread[]>([])
  const needsReason = decision !== null && decision !== 'accepted'

  const send = async (selected: readonly Thread[]): Promise<readonly Thread[]> => {
    if (decision === null) return selected
    const left = await sendAnswer(target, selected, { decision, text: text.trim() }, stale)
    setStale(left)
    // Also when threads are left, so that a double click cannot confirm the warning unread.
    setDecision(null)
    if (left.length === 0) kept.discard()
    return left
  }

  const fields = (
    <>
      <RadioRow label={words.decision} options={decisions} value={decision} onChange={setDecision} />
      <TextArea
        label={needsReason ? words.reason : words.note}
        required={needsReason}
        maxLength={MAX_COMMENT_LENGTH}
        value={text}
        onChange={kept.set}
      />
      {stale.length > 0 ? (
        <p className="warning-note" role="alert">
          {words.notApplied(stale.length)}
        </p>
      ) : (
        <small className="soft">{words.effectOnText}</small>
      )}
    </>
  )
  return {
    fields,
    send,
    closing: kept.closing,
    isComplete: decision !== null && !(needsReason && text.trim() === ''),
  }
}

type ThreadProps = { thread: Thread; names: ReadonlyMap<UserId, string> }

function ThreadSummary({ thread, names }: ThreadProps) {
  const words = useMessages(REPORT_WORDS)
  const language = useLanguage()
  return (
    <span className="prewrap">
      <strong>{names.get(thread.author)}</strong>{' '}
      {thread.anchor && <q className="soft">{quoteExcerpt(thread.anchor.quote)}</q>}
      <br />
      {threadText(thread, language)}
      {thread.replies.map(({ author, text }) => `\n${words.reply(names.get(author) ?? '', text ?? '')}`)}
    </span>
  )
}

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
      help="consultation"
      title={words.answerTitle}
      wide
      {...(open.length > 0 && { action, footer: form.fields })}
      onClose={form.closing(onClose)}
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
