/**
 * The rule by which lists are numbered after an edit, an operation or a merge (RULES T2).
 *
 * A _list_ is the lines with one level of number under one heading, month or line of a higher level. A _sequence_ is
 * lines whose numbers count on: 1、2、5、6、 is one list with two sequences, and one sequence can run through several
 * lists. A line that stayed in its place keeps its sequence. A new or moved line joins a neighbour's. Then each
 * sequence is counted from its old start, so a skipped or restarted number stays.
 */
import type { Block } from '../blocks/block.ts'
import { longestIncreasingSubsequence } from '../compare/longestIncreasingSubsequence.ts'
import { type BlockLabel, typedNumber, type TypedNumber } from './numbering.ts'
import { listKey, listMarker } from './paragraphNumbers.ts'

/** `marker` is the number or dash that the line shows. A heading or the first item of a month `opens` new lists. */
export type ListLine = { id: unknown; marker: string; opens: boolean }

/** A goal or an item has its marker as a label, and a paragraph in its text. So has an entry that is being typed. */
export const listLineOf = ({ id, kind, text }: Block, label?: BlockLabel): ListLine => ({
  id,
  marker:
    kind === 'heading' || kind === 'cell' || kind === 'listItem' ? '' : label?.number || listMarker(text),
  opens: kind === 'heading' || Boolean(label?.monthHeading),
})

type Sequence = { start: number; first?: unknown; isLong?: boolean }
export type NumberedLine = TypedNumber & {
  id: unknown
  index: number
  list: NumberedLine[]
  sequence?: Sequence
}

/** The numbered lines in order, each with its list. */
export function numberedLines(lines: readonly ListLine[]): NumberedLine[] {
  const open: NumberedLine[][] = []
  return lines.flatMap(({ id, marker, opens }, index) => {
    if (opens) open.length = 0
    const number = typedNumber(marker)
    if (number === null) return []
    const key = listKey(number)
    open.length = key + 1
    const line: NumberedLine = { ...number, id, index, list: (open[key] ??= []) }
    line.list.push(line)
    return line
  })
}

/** The numbered lines by id, each with its sequence. */
function sequencesOf(lines: readonly ListLine[]): Map<unknown, NumberedLine> {
  const last: NumberedLine[] = []
  return new Map(
    numberedLines(lines).map((line) => {
      const above = last[listKey(line)]
      last[listKey(line)] = line
      line.sequence = (above?.value === line.value - 1 && above.sequence) || {
        start: line.value,
        first: line.id,
      }
      if (line.sequence === above?.sequence && above.list !== line.list) line.sequence.isLong = true
      return [line.id, line]
    }),
  )
}

/** Pairs each list with the old list that it shares most lines with. Those lines stayed, unless they are out of order. */
function keepSequences(lines: readonly NumberedLine[], old: ReadonlyMap<unknown, NumberedLine>): void {
  const shares = [...new Set(lines.map(({ list }) => list))].flatMap((list) =>
    Array.from(
      Map.groupBy(list, ({ id }) => old.get(id)?.list),
      ([home, own]) => ({ list, home, own }),
    ),
  )
  const paired = new Set<unknown>([undefined])
  for (const { list, home, own } of shares.sort((a, b) => b.own.length - a.own.length)) {
    if (paired.has(list) || paired.has(home)) continue
    paired.add(list).add(home)
    const stayed = longestIncreasingSubsequence(own.map(({ id }) => old.get(id)?.index ?? 0))
    for (const [at, line] of own.entries()) if (stayed.has(at)) line.sequence = old.get(line.id)?.sequence
  }
}

/** The sequence of a new or moved line. A 1 that other text separates from a list starts its own. */
function join(line: NumberedLine, lines: readonly ListLine[], old: NumberedLine | undefined): Sequence {
  const { list, value, index } = line
  const at = list.indexOf(line)
  const [above, below] = [list[at - 1], list.find((other) => other.index > index && other.sequence)]
  const adjoins = (from: number, to: number): boolean => lines.slice(from, to).every(({ marker }) => marker)
  const own = old?.sequence
  const isAhead = own ? own === below?.sequence : value === below?.value && value - 1 !== above?.value
  if (above?.sequence && !isAhead && (value > 1 || own === above.sequence || adjoins(index - 1, index)))
    return above.sequence
  // A lower number above a list leads up to it, and does not take its first place.
  if (below?.sequence && (isAhead || (adjoins(index, below.index) && (own || value >= below.sequence.start))))
    return below.sequence
  return own?.isLong ? own : { start: own ? 1 : value }
}

/** `isNewList` if the line's sequence is new too, as in a pasted plan. */
export type KeepsNumber = (line: NumberedLine, isNewList: boolean) => boolean

/**
 * The number that each numbered line of `after` is to have, by its index. Where that differs from its own, `keeps` says
 * whether its own was meant. The lines below then count on from it.
 */
export function renumber(
  before: readonly ListLine[],
  after: readonly ListLine[],
  keeps: KeepsNumber = () => false,
): Map<number, number> {
  const [old, lines] = [sequencesOf(before), numberedLines(after)]
  const unnumbered = new Set(after.flatMap(({ id, marker }) => (marker ? [] : [id])))
  keepSequences(lines, old)
  const numbers = new Map<number, number>()
  const counts = new Map<Sequence, number>()
  const lastOf = new Map<NumberedLine[], NumberedLine>()
  for (const line of lines) {
    const sequence = (line.sequence ??= join(line, after, old.get(line.id)))
    const above = lastOf.get(line.list)
    let due = counts.get(sequence) ?? sequence.start
    if (above && !counts.has(sequence)) {
      const last = numbers.get(above.index) ?? 0
      // A restart goes when its number does, and a skip is used up when the lines above it reach it.
      const isReached = due > 1 && due <= last && last !== old.get(above.id)?.value
      const first = old.get(sequence.first)
      const isLost = first && unnumbered.has(first.id) && (old.get(above.id) ?? first).list === first.list
      if (isReached || isLost) due = last + 1
    }
    if (due !== line.value && keeps(line, !sequence.first)) due = line.value
    numbers.set(line.index, due)
    counts.set(sequence, due + 1)
    lastOf.set(line.list, line)
  }
  return numbers
}
