import { MAX_SCORE_REASON_LENGTH } from '#shared/record/progress/scoreEvents.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { isImeKey } from '../../../lib/ime.ts'
import { joinWords } from '../../../lib/joinWords.ts'
import type { Journal } from '../../../sync/record/journal.ts'
import { RestoredHint } from '../../../ui/RestoredHint.tsx'
import { useDraft } from '../../../ui/useDraft.ts'
import { scoreWords } from './messages.ts'

/** Where a cell's unsaved words are stored. */
export type CellPlace = { journal: Journal; name: string; label: string }

/** Holds what is typed until the field is left or Enter is pressed. `save` returns false to keep it there. */
function useTyped(value: string, save: (text: string) => boolean, place?: CellPlace, isLive = false) {
  const kept = useDraft<string | null>(place?.journal ?? null, {
    name: place?.name ?? '',
    label: place?.label ?? '',
    initial: null,
    words: (text) => (text === value ? '' : joinWords(text)),
    basis: () => value,
  })
  const typed = kept.value
  const commit = (): void => {
    if (typed !== null && (typed === value || save(typed))) kept.discard()
  }
  const input = {
    value: typed ?? value,
    onChange: (event: { target: { value: string } }) => {
      kept.set(event.target.value)
      if (isLive) save(event.target.value)
    },
    onBlur: commit,
    onKeyDown: (event: { key: string; nativeEvent: KeyboardEvent }) =>
      event.key === 'Enter' && !isImeKey(event.nativeEvent) && commit(),
  }
  return { input, isRestored: kept.isRestored }
}

/** Null for an empty field, and undefined for anything but a score up to `max`. */
function parseScore(text: string, max: number): number | null | undefined {
  const plain = text.normalize('NFKC').trim()
  if (plain === '') return null
  return /^(?:\d+\.?\d*|\.\d+)$/u.test(plain) && Number(plain) <= max ? Number(plain) : undefined
}

type ScoreProps = {
  label: string
  value: number | null
  max: number
  place?: CellPlace
  /** Reports every key, so that nothing moves when the field is left for a Save button. */
  isLive?: boolean
  onSave: (value: number | null) => void
}

export function ScoreInput({ label, value, max, place, isLive = false, onSave }: ScoreProps) {
  const words = useMessages(scoreWords)
  const { input, isRestored } = useTyped(
    String(value ?? ''),
    (text) => {
      const score = parseScore(text, max)
      if (score !== undefined) onSave(score)
      return score !== undefined
    },
    place,
    isLive,
  )
  const isInvalid = parseScore(input.value, max) === undefined
  return (
    <>
      <input {...input} inputMode="decimal" aria-label={label} aria-invalid={isInvalid} />
      <RestoredHint isRestored={isRestored} />
      {isInvalid && (
        <small role="alert" className="text-bad">
          {words.range(max)}
        </small>
      )}
    </>
  )
}

type ReasonProps = {
  column: string
  value: string
  place?: CellPlace
  /** A score cannot be saved without it. */
  isAwaited?: boolean
  /** Reports every key, also one that empties it, to a form that stores what is typed. */
  isLive?: boolean
  onSave?: ((reason: string) => void) | undefined
}

/** Why points were deducted. It can be changed but not emptied, and is read-only without `onSave`. */
export function ReasonInput({
  column,
  value,
  place,
  isAwaited = false,
  isLive = false,
  onSave,
}: ReasonProps) {
  const words = useMessages(scoreWords)
  const { input, isRestored } = useTyped(
    value,
    (text) => {
      if (isLive || text.trim() !== '') onSave?.(text.trim())
      return true
    },
    onSave && place,
    isLive,
  )
  if (onSave === undefined && value === '') return null
  const isMissing = isAwaited && input.value.trim() === ''
  const Tag = onSave ? 'label' : 'p'
  return (
    <>
      <Tag className="score-reason">
        <span className={value === '' ? 'text-warn' : 'soft'}>{words.reasonOf(column)}</span>
        {onSave ? <input {...input} maxLength={MAX_SCORE_REASON_LENGTH} aria-invalid={isMissing} /> : value}
      </Tag>
      <RestoredHint isRestored={isRestored} />
      {isAwaited && value === '' && (
        <small role="alert" className="text-bad">
          {words.needsReason}
        </small>
      )}
    </>
  )
}
