/**
 * Recognises the rows of one reading in the next. An entry has no id in the text, and its `key` changes when a colleague
 * writes another entry before it in the same paragraph.
 */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Cells } from './cells.ts'

export type Row = { key: string; block: BlockId; kind: string; cells: Cells }

/** Titles in one block that share less of their letter pairs are not taken for each other. */
const MIN_LIKENESS = 0.5

const cellsKey = ({ title, target, time, frequency, owners, budget }: Cells): string =>
  `${title}\n${target}\n${time}\n${frequency}\n${owners}\n${budget}`

export const hasSameCells = (a: Cells, b: Cells): boolean => cellsKey(a) === cellsKey(b)

/** From the surest sign to the weakest. The last finds a row whose paragraph was split or joined. */
const SIGNS: readonly ((row: Row) => string)[] = [
  ({ block, kind, cells }) => `${block} ${kind} ${cellsKey(cells)}`,
  ({ block, kind, cells }) => `${block} ${kind} ${cells.title}`,
  ({ cells }) => cellsKey(cells),
]

const pairsIn = (text: string): Set<string> =>
  new Set(Array.from({ length: text.length - 1 }, (_, at) => text.slice(at, at + 2)))

/** The Dice coefficient of two sets. */
const likeness = (a: Set<string>, b: Set<string>): number =>
  (2 * [...a].filter((pair) => b.has(pair)).length) / (a.size + b.size || 1)

/** For each row of `after` that was there before, its row in `before`. */
export function matchRows<Old extends Row, New extends Row>(
  before: readonly Old[],
  after: readonly New[],
): Map<New, Old> {
  const matches = new Map<New, Old>()
  const [oldLeft, newLeft] = [new Set(before), new Set(after)]
  const match = (row: New, old: Old | undefined): void => {
    if (old === undefined || !newLeft.has(row) || !oldLeft.delete(old)) return
    newLeft.delete(row)
    matches.set(row, old)
  }
  // Most rows are untouched, and the reader keeps their cells as the same objects.
  const untouched = new Map(before.map((old) => [old.cells, old]))
  for (const row of after) match(row, untouched.get(row.cells))
  for (const signOf of SIGNS) {
    const bySign = Map.groupBy(oldLeft, signOf)
    for (const row of newLeft) match(row, bySign.get(signOf(row))?.shift())
  }
  const oldByBlock = Map.groupBy(oldLeft, ({ block }) => block)
  for (const [block, rows] of Map.groupBy(newLeft, (row) => row.block)) {
    const olds = oldByBlock.get(block) ?? []
    const oldPairs = olds.map((old) => ({ old, pairs: pairsIn(old.cells.title) }))
    const alike = rows.flatMap((row) => {
      const own = pairsIn(row.cells.title)
      return oldPairs.map(({ old, pairs }) => ({ row, old, score: likeness(own, pairs) }))
    })
    for (const { row, old, score } of alike.sort((a, b) => b.score - a.score))
      if (score >= MIN_LIKENESS) match(row, old)
    // A cost has only its sum besides its title.
    for (const row of rows.filter(({ kind }) => kind === 'cost')) {
      const [old, other] = olds.filter((one) => one.kind === 'cost' && one.cells.budget === row.cells.budget)
      if (other === undefined) match(row, old)
    }
    // Other rows that were reworded altogether are known only if the block has as many as before.
    const [reworded, lost] = [rows.filter((row) => newLeft.has(row)), olds.filter((old) => oldLeft.has(old))]
    if (reworded.length === lost.length) for (const [at, row] of reworded.entries()) match(row, lost[at])
  }
  return matches
}
