/** Which row a line is: the one that a member chose, or else the one that its position and its style give. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Mark } from '#shared/plan/blocks/marks.ts'
import { READ_AS } from '#shared/plan/blocks/readAs.ts'
import { chosenKindOf, type LineRow } from '#shared/plan/blocks/row.ts'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { sentencesIn } from '../text/clauses.ts'
import { entryMarksOf, lineMarkOf } from './lineMarks.ts'
import { markerLength } from './proseTask.ts'

type Line = Pick<Block, 'kind' | 'text' | 'row' | 'marks'>

/** A line that has grown longer is prose. Its figures are compared in pairs, so this also bounds that work. */
const MAX_LINE = 1_000

/** The words that she has since made another row. */
const wordMarksOf = (block: Line): Mark[] => (lineMarkOf(block) ? [] : entryMarksOf(block))

/** Where the chosen row ends: at a later sentence with a date of its own, unless her mark takes that in. */
function endOfChoice(block: Line): number {
  const { text } = block
  const marked = lineMarkOf(block) ? (entryMarksOf(block).at(-1)?.to ?? 0) : 0
  const sentences = sentencesIn(text)
  const next = sentences.findIndex(
    ({ start, end }, at) =>
      at > 0 && start >= marked && monthPhrases(withoutLabelled(text.slice(start, end))).length > 0,
  )
  return sentences[next - 1]?.end ?? text.length
}

/** The reader takes a chosen line like marked words: all that have no mark of their own. */
export function withChoice<T extends Line>(block: T): T {
  const as = chosenKindOf(block.row)
  if (as === undefined) return block
  const [{ text, marks = [] }, words] = [block, wordMarksOf(block)]
  const [months, end] = [lineMarkOf(block)?.months ?? '', endOfChoice(block)]
  const chosen = [markerLength(text), ...words.map(({ to }) => to)]
    .map((from, at): Mark => ({
      name: READ_AS,
      as,
      months,
      key: -1,
      from,
      to: Math.min(words[at]?.from ?? end, end),
    }))
    .filter(({ from, to }) => from < to)
  const all = [...marks.filter(({ name }) => name !== READ_AS), ...words, ...chosen]
  return { ...block, marks: all.toSorted((a, b) => a.from - b.from) }
}

export const isChosenRow = (block: Line): boolean =>
  chosenKindOf(block.row) !== undefined &&
  block.text.length <= MAX_LINE &&
  wordMarksOf(block).length === 0 &&
  endOfChoice(block) === block.text.length

export function lineRowOf(block: Line): LineRow | undefined {
  const { kind, row } = block
  if (row === undefined || (row !== 'none' && block.text.length > MAX_LINE)) return undefined
  if (kind === 'cell') return row === 'income' ? row : undefined
  if (isChosenRow(block)) return row === 'chosenGoal' ? 'goal' : 'task'
  if (kind === 'goal') return 'goal'
  if (kind === 'monthlyItem') return 'task'
  return kind === 'paragraph' && (row === 'cost' || row === 'income' || row === 'none') ? row : undefined
}
