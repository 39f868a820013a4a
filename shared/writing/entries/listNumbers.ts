/** Keeps a list's numbers consecutive when an operation adds, deletes or moves one of its lines (RULES T2). */
import type { Block } from '#shared/plan/blocks/block.ts'
import { isFieldLine } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { listLines, renumberedMarkers } from '#shared/plan/numbering/listLines.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { listMarker, nextMarker, paragraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'

const isEntry = ({ kind }: Block): boolean => kind === 'goal' || kind === 'monthlyItem'

const storesNumber = (block: Block): boolean =>
  block.kind === 'paragraph'
    ? paragraphNumber(block.text) !== null
    : isEntry(block) && typedNumber(block.number ?? '') !== null

/** Renumbers the lists after the block `id` came, went or moved. `before` are the blocks as they were. */
export function renumberLists(copy: WorkingCopy, before: readonly Block[], id: BlockId): void {
  const { blocks } = copy
  const own = copy.block(id) ?? before.find((block) => block.id === id)
  if (own === undefined || !(isEntry(own) || storesNumber(own)) || !blocks.some(storesNumber)) return
  const { numbering } = copy.first.front
  const lines = listLines(blocks, numbering)
  const markers = renumberedMarkers(listLines(before, numbering), lines, { style: numbering[2] })
  for (const [index, text] of markers) {
    const [block, line] = [blocks[index]?.id, lines[index]]
    if (block === undefined || line === undefined) continue
    if (line.source === 'text') copy.apply({ type: 'edit', block, from: 0, to: line.marker.length, text })
    else copy.apply({ type: 'set', block, attributes: { number: text } })
  }
}

const markerOf = ({ kind, number, text }: Block): string =>
  kind === 'goal' ? (number ?? '') : kind === 'paragraph' ? listMarker(text) : ''

/** Gives a new goal the number or dash of the list of goals that it joins, unless its automatic number is that. */
export function markLikeList(copy: WorkingCopy, id: BlockId): void {
  const at = copy.indexOf(id)
  const lines = copy.blocks
    .slice(0, at)
    .filter(({ kind, text }) => kind !== 'paragraph' || !isFieldLine(text))
  // A numbered paragraph with no goal in its list may be a heading, such as 1、组织建设.
  const top = lines.findLast((block) => block.kind === 'goal' || markerOf(block) === '')
  const [above, below] = [lines.at(-1), copy.blocks[at + 1]]
  const marker =
    above && top?.kind === 'goal'
      ? nextMarker(markerOf(above))
      : below?.kind === 'goal' && listMarker(markerOf(below))
  if (marker && marker !== listLines(copy.blocks, copy.first.front.numbering)[at]?.marker)
    copy.apply({ type: 'set', block: id, attributes: { number: marker } })
}
