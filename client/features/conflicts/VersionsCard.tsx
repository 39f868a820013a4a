import { use, useId, useState } from 'react'
import type { Conflict } from '../../../shared/merge/conflict.ts'
import type { ChoiceResult } from '../../../shared/merge/resolve.ts'
import type { BlockId } from '../../../shared/plan/ids.ts'
import { wordDifference } from '../../../shared/plan/wordDifference.ts'
import type { Choice } from '../../../shared/record/conflicts.ts'
import { commonWords } from '../../i18n/common.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { reviewWords } from './messages/review.ts'
import { type ChoiceOptions, isSettled } from '../../sync/merge/conflicts.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { PlanLang } from '../../ui/planLang.ts'
import { describeConflict } from './describeConflict.ts'
import './review.css'

type VersionsCardProps = {
  conflict: Conflict
  /** Without `base`, the original is left out. */
  labels: Record<Choice, string> & { base?: string }
  /** Button text for each version that can be chosen. */
  actions: Partial<Record<Choice, string>>
  choose: (choice: Choice, options: ChoiceOptions) => Promise<ChoiceResult>
  onGo?: (block: BlockId) => void
  onDecided: () => void
}

/** `text` with what it adds to `base` marked. Removed words are shown where nothing replaces them. */
function Difference({ base, text }: { base: string; text: string }) {
  return wordDifference(base, text).map((piece, index, pieces) => {
    if (piece.kind === 'same') return piece.text
    if (piece.kind === 'added') return <ins key={index}>{piece.text}</ins>
    return pieces[index + 1]?.kind !== 'added' && <del key={index}>{piece.text}</del>
  })
}

/** The original and both versions of one edit, each version with its button. */
export function VersionsCard({ conflict, labels, actions, choose, onGo, onDecided }: VersionsCardProps) {
  const words = useMessages(reviewWords)
  const common = useMessages(commonWords)
  const lang = use(PlanLang)
  const id = useId()
  const [failed, setFailed] = useState<{ choice: Choice; outcome: ChoiceResult } | null>(null)
  const [error, setError] = useState<unknown>(null)
  const [isCopied, setCopied] = useState(false)
  const { subject, before, after, ...versions } = describeConflict(conflict, useLanguage())
  const base = labels.base === undefined ? versions.theirs : versions.base
  const { block } = conflict
  const decide = (choice: Choice, force: boolean): void => {
    setError(null)
    choose(choice, { force }).then(
      (outcome) => (isSettled(outcome) ? onDecided() : setFailed({ choice, outcome })),
      setError,
    )
  }
  const wording = (text: string) => (
    <dd>
      <span lang={lang}>
        {before}
        <Difference base={base} text={text} />
        {after}
      </span>
      {text === '' && (base !== '' || before + after === '') && (
        <span className="soft">{base === '' ? words.empty : words.deleted}</span>
      )}
    </dd>
  )
  return (
    <li className="review-card">
      {subject !== '' && <p className="review-subject">{subject}</p>}
      <dl>
        {labels.base !== undefined && (
          <div>
            <dt>{labels.base}</dt>
            {wording(base)}
          </div>
        )}
        {(['theirs', 'ours'] as const).map((choice) => (
          <div key={choice}>
            <dt id={`${id}-${choice}`}>{labels[choice]}</dt>
            {wording(versions[choice])}
            {actions[choice] !== undefined && (
              <dd className="review-choice">
                <button
                  type="button"
                  className="plain"
                  aria-describedby={`${id}-${choice}`}
                  // The second click of a double click would land on the next card.
                  onClick={({ detail }) => detail < 2 && decide(choice, false)}
                >
                  {actions[choice]}
                </button>
              </dd>
            )}
          </div>
        ))}
      </dl>
      {failed !== null && (
        <div className="review-warning">
          <p role="alert">{failed.outcome === 'changed' ? words.changed : words.missing}</p>
          {failed.outcome === 'changed' && (
            <button type="button" className="plain" onClick={() => decide(failed.choice, true)}>
              {words.replace}
            </button>
          )}
        </div>
      )}
      <ErrorNote error={error} />
      <div className="review-links">
        {onGo !== undefined && block !== null && (
          <button type="button" onClick={() => onGo(block)}>
            {words.show}
          </button>
        )}
        {'clipboard' in navigator && versions.ours !== '' && (
          <button
            type="button"
            aria-describedby={`${id}-ours`}
            onClick={() =>
              void navigator.clipboard.writeText(versions.ours).then(() => setCopied(true), setError)
            }
          >
            {isCopied ? common.copied : common.copy}
          </button>
        )}
      </div>
    </li>
  )
}
