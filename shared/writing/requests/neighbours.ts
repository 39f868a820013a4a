/** The screen previews what an operation does to the other rows of its sentence. A program is refused instead. */
import { FIELD_NAMES } from '#shared/plan/fields/fields.ts'
import { overlap, quoteSpan } from '#shared/reading/reader/entries.ts'
import { applyToText, type Change } from '../change/change.ts'
import type { Operation } from '../operations.ts'
import { type AnyRow, followRows, taskAndCostRows, shownValue } from '../change/rowValues.ts'
import type { ReadText } from '../change/workingCopy.ts'

/** A goal within an item's words shares that item's time and people. */
const isWithin = (a: AnyRow, b: AnyRow): boolean =>
  a.kind !== b.kind &&
  a.kind !== 'cost' &&
  b.kind !== 'cost' &&
  overlap(quoteSpan(a.entry), quoteSpan(b.entry))

/** The operations that remove or change a row which shares their words and is not named. */
export function affectingNeighbours(
  text: ReadText,
  operations: readonly Operation[],
  change: Change,
): { index: number; reason: string }[] {
  const rows = taskAndCostRows(text)
  const [byKey, inBlock] = [
    new Map(rows.map((row) => [row.key, row])),
    Map.groupBy(rows, ({ block }) => block),
  ]
  const targets = operations.map((one) => {
    const ref = one.type === 'kind' ? one.of : 'entry' in one ? one.entry : null
    const isRow = ref !== null && 'kind' in ref && !('span' in ref)
    return isRow ? byKey.get(`${ref.block} ${ref.kind} ${ref.index}`) : undefined
  })
  const named = new Set(targets)
  const neighboursOf = (row: AnyRow): AnyRow[] =>
    inBlock.get(row.block)?.filter((one) => !named.has(one)) ?? []
  if (!targets.some((row) => row && neighboursOf(row).length > 0)) return []
  const { front, blocks } = applyToText(text, change)
  const now = followRows(rows, taskAndCostRows({ blocks, ...text.reread(front, blocks) }))
  return targets.flatMap((row, index) => {
    // Another kind may well take the place of the rows in its words.
    if (row === undefined || operations[index]?.type === 'kind') return []
    const affected = neighboursOf(row).find((other) => {
      const after = now.get(other)
      if (after === undefined) return true
      return (
        !isWithin(row, other) &&
        FIELD_NAMES.some((field) => shownValue(other, field) !== shownValue(after, field))
      )
    })
    if (affected === undefined) return []
    const verb = now.has(affected) ? 'change' : 'remove'
    const reason = `It would also ${verb} ${affected.kind} ${affected.index} of its block, which shares its words. Name that row too, or reword the block`
    return { index, reason }
  })
}
