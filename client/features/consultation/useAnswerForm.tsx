import { useState } from 'react'
import { MAX_COMMENT_LENGTH } from '#shared/plan/limits.ts'
import type { Decision } from '#shared/record/consultation.ts'
import { REPORT_WORDS } from '#shared/record/consultation/words.ts'
import type { Thread } from '#shared/record/threads.ts'
import { consultationWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { type AnswerTarget, sendAnswer } from './sendAnswer.ts'
import { RadioRow, TextArea } from '../../ui/Field.tsx'

/** The decision and reason fields. `send` queues the answer, also offline, and returns the threads left open. */
export function useAnswerForm(target: AnswerTarget) {
  const words = useMessages(consultationWords)
  const { decisions } = useMessages(REPORT_WORDS)
  const [decision, setDecision] = useState<Decision | null>(null)
  const [text, setText] = useState('')
  const [stale, setStale] = useState<readonly Thread[]>([])
  const needsReason = decision !== null && decision !== 'accepted'

  const send = async (selected: readonly Thread[]): Promise<readonly Thread[]> => {
    if (decision === null) return selected
    const left = await sendAnswer(target, selected, { decision, text: text.trim() }, stale)
    setStale(left)
    // Also when threads are left, so that a double click cannot confirm the warning unread.
    setDecision(null)
    if (left.length === 0) setText('')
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
        onChange={setText}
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
  return { fields, send, isComplete: decision !== null && !(needsReason && text.trim() === '') }
}
