/** What the rule of renumber.ts means for blocks, whose numbers are in their text, in an attribute or automatic. */
import { type Block, DEFAULT_NUMBERING } from '../blocks/block.ts'
import { blockLabels, sameRun, typedNumber } from './numbering.ts'
import { listKey, nextMarker, renumbered } from './paragraphNumbers.ts'
import { type KeepsNumber, type ListLine, listLineOf, numberedLines, renumber } from './renumber.ts'

export type BlockLine = ListLine & {
  /** Where the marker is stored. A lone automatic entry shows none. */
  source: 'text' | 'attribute' | 'automatic'
  /** Whether an automatic number here counts on from the block above. */
  continuesRun: boolean
}

export function listLines(blocks: readonly Block[], numbering = DEFAULT_NUMBERING): BlockLine[] {
  const labels = blockLabels({ numbering }, blocks)
  return blocks.map((block, index) => {
    const { id, marker, opens } = listLineOf(block, labels[index])
    const isEntry = block.kind === 'goal' || block.kind === 'monthlyItem'
    const isInText = !isEntry || (marker !== '' && !labels[index]?.number)
    const source = isInText ? 'text' : block.number == null ? 'automatic' : 'attribute'
    return { id, marker, opens, source, continuesRun: sameRun(blocks[index - 1], block) }
  })
}

/** The numbers that an edit set on purpose, by id. All others follow from their places. */
export function pinnedNumbers(before: readonly ListLine[], after: readonly ListLine[]): Map<unknown, number> {
  const pinned = new Map<unknown, number>()
  renumber(before, after, ({ id, value }) => {
    pinned.set(id, value)
    return true
  })
  // The rule takes a new list's first number as it is, but one that starts with 5、 was meant too.
  const old = new Set(numberedLines(before).map(({ id }) => id))
  for (const { id, value, list } of numberedLines(after))
    if (value > 1 && list[0]?.id === id && list.every((line) => !old.has(line.id))) pinned.set(id, value)
  return pinned
}

/** The lines that have a number of one level in both texts, which differs only as far as their place does. */
export function shiftedIds(before: readonly Block[], after: readonly Block[]): Set<unknown> {
  const [old, lines] = [listLines(before), listLines(after)]
  const keys = new Map(numberedLines(old).map((line) => [line.id, listKey(line)]))
  const pinned = pinnedNumbers(old, lines)
  const shifted = numberedLines(lines).filter(
    (line) => keys.get(line.id) === listKey(line) && !pinned.has(line.id),
  )
  return new Set(shifted.map(({ id }) => id))
}

/** Gives a lone automatic entry the number that it has as a line of the list beside it, if it `belongs` there. */
export function withLoneEntries(
  lines: readonly BlockLine[],
  belongs: (line: BlockLine, index: number) => boolean,
): BlockLine[] {
  return lines.map((line, index) => {
    if (line.source !== 'automatic' || line.marker !== '' || !belongs(line, index)) return line
    const [above, below] = [lines[index - 1], lines[index + 1]]
    if (above && !line.opens && typedNumber(above.marker))
      return { ...line, marker: nextMarker(above.marker) }
    return below && !below.opens && typedNumber(below.marker) ? { ...line, marker: below.marker } : line
  })
}

/**
 * The markers to store, by index, so that the lines show these `numbers`. An automatic entry stays automatic where it
 * is drawn right. Otherwise it takes the style of its list's stored numbers, or else `style`.
 */
export function markersFor(
  lines: readonly BlockLine[],
  numbers: ReadonlyMap<number, number>,
  style = '',
): Map<number, string> {
  const numbered = new Map(numberedLines(lines).map((line) => [line.index, line]))
  const markers = new Map<number, string>()
  let place = 0
  for (const [index, { source, continuesRun }] of lines.entries()) {
    place = continuesRun ? place + 1 : 1
    const [line, due] = [numbered.get(index), numbers.get(index)]
    if (line === undefined || due === undefined) continue
    const isAutomatic = source === 'automatic'
    const drawn = continuesRun || lines[index + 1]?.continuesRun ? place : null
    if (due !== (isAutomatic ? drawn : line.value)) {
      const model = isAutomatic
        ? (line.list.find((other) => lines[other.index]?.source !== 'automatic') ?? typedNumber(style))
        : line
      if (model === null) continue
      markers.set(index, renumbered(model, due))
    }
    if (source !== 'text') place = due
  }
  return markers
}

type Options = {
  keeps?: KeepsNumber
  /** The style of automatic numbers. */
  style?: string | undefined
  /** The texts that `after` was made from, if those are not `before`. */
  sides?: readonly (readonly BlockLine[])[]
}

/** Whether a text counts from one line to the other without a break, in one list. */
function countsOn(lines: readonly ListLine[], ids: readonly unknown[]): boolean {
  const [first, second] = numberedLines(lines).filter(({ id }) => ids.includes(id))
  if (first === undefined || first.list !== second?.list) return false
  return second.value - first.value === first.list.indexOf(second) - first.list.indexOf(first)
}

/** The markers to store, by index in `after`, so that its lists count on as those of `before` did. */
export function renumberedMarkers(
  before: readonly BlockLine[],
  after: readonly BlockLine[],
  { keeps, style, sides = [before] }: Options = {},
): Map<number, string> {
  const old = new Map(numberedLines(before).map(({ id, value }) => [id, value]))
  // An automatic entry that is left alone keeps a number if a neighbour's counted with it.
  const unnumbered = new Set(sides.flat().flatMap(({ id, marker }) => (marker ? [] : [id])))
  const lines = withLoneEntries(
    after,
    ({ id }, index) =>
      !unnumbered.has(id) &&
      sides.some((side) => [index - 1, index + 1].some((at) => countsOn(side, [id, after[at]?.id]))),
  )
  const numbers = renumber(before, lines, (line, isNewList) => {
    // Nobody meant an automatic 1 as a restart, so two runs that meet become one.
    const { source, continuesRun } = lines[line.index] ?? {}
    const hasJoinedRun = source === 'automatic' && continuesRun === true && old.get(line.id) === 1
    return hasJoinedRun || keeps?.(line, isNewList) === true
  })
  return markersFor(lines, numbers, style)
}
