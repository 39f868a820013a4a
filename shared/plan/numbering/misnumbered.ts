/** Finds the lines of a list whose number repeats or skips one, for 统一编号. */
import type { Block, Front } from '../blocks/block.ts'
import { type BlockLine, listLines, markersFor, withLoneEntries } from './listLines.ts'
import { blockLabels, typedNumber } from './numbering.ts'
import { listKey } from './paragraphNumbers.ts'
import { type NumberedLine, numberedLines } from './renumber.ts'

/** Whether a line stands in a break of a list's numbers: 4、, none, 4、. Between 4、 and 5、 it is a part of 4、. */
function isInBreak(lines: readonly BlockLine[], index: number): boolean {
  const [above, below] = [index - 1, index + 1].map((at) => typedNumber(lines[at]?.marker ?? ''))
  if (!above || !below || listKey(above) !== listKey(below)) return false
  return below.value !== 1 && below.value !== above.value + 1
}

/** Each such block with the number that is due. A 1 starts a new list. */
export function misnumbered(front: Front, blocks: readonly Block[]): { block: Block; due: string }[] {
  const labels = blockLabels(front, blocks)
  const listed = listLines(blocks, front.numbering)
  // The number of a heading, or of a paragraph that begins like one (（二）), is not judged here, but lists go by it.
  const headings = blocks.map(({ kind, text }, index) => {
    const number = typedNumber(kind === 'paragraph' ? text : (labels[index]?.number ?? ''))
    return number && (kind === 'heading' || (kind === 'paragraph' && number.level < 3)) ? number.text : ''
  })
  const lines = withLoneEntries(listed, (_, index) => isInBreak(listed, index)).map((line, index) => {
    const isUnnumberedItem = blocks[index]?.kind === 'monthlyItem' && typedNumber(line.marker) === null
    const marker = headings[index]
    return marker ? { ...line, marker, opens: false } : { ...line, opens: line.opens || isUnnumberedItem }
  })
  const numbers = new Map<number, number>()
  const last = new Map<NumberedLine[], number>()
  for (const { index, value, list } of numberedLines(lines)) {
    const above = last.get(list)
    const due = above === undefined || value === 1 || headings[index] ? value : above + 1
    last.set(list, due)
    numbers.set(index, due)
  }
  const markers = markersFor(lines, numbers, front.numbering[2])
  return blocks.flatMap((block, index) => {
    const due = markers.get(index)
    return due === undefined ? [] : { block, due }
  })
}
