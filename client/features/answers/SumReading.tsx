import { parseMoney } from '#shared/reading/reader/values.ts'
import type { OperationRefusal } from '#shared/writing/operations.ts'
import { useMessages } from '../../i18n/messages.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import type { SaveObstacle } from '../fieldEditor/saveFields.ts'
import { typedSumWords } from './messages.ts'

type SumReadingProps = {
  id: string
  words: string
  /** The currency of a bare figure. */
  unit: string | undefined
  obstacle: SaveObstacle | null
}

/** What the typed words of a cost or of the total budget come to, or why they were refused. */
export function SumReading({ id, words, unit, obstacle }: SumReadingProps) {
  const say = useMessages(typedSumWords)
  const amount = parseMoney(words, unit)
  if (obstacle === null)
    return (
      <p id={id} className="hint">
        {amount && `= ${sumText(amount)}`}
      </p>
    )
  const { needsWhat, needsAmount, gone, notSuggestible } = say
  const reasons: Partial<Record<OperationRefusal, string>> = { needsWhat, needsAmount, gone, notSuggestible }
  return (
    <p id={id} className="hint text-bad" role="alert">
      {obstacle.reason === 'conflict'
        ? say.conflict(obstacle.theirs)
        : (reasons[obstacle.reason] ?? say.refused)}
    </p>
  )
}
