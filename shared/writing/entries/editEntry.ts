/** Turns edits of an entry's text, which has its field lines but no struck words, into steps of its blocks. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { fieldLinesBelow, MAX_FIELD_LINES } from '#shared/reading/reader/entries.ts'
import { type LiveBlock, type Span, withoutStruck } from '#shared/reading/reader/text.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { wordingEditsBetween } from '#shared/text/suggestion.ts'
import type { BlockSpan } from '../operations.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'

/** A block and the field lines below it, without struck words. */
export function blockWithFieldLines(copy: WorkingCopy, id: BlockId): LiveBlock[] {
  const at = copy.indexOf(id)
  const blocks = withoutStruck(at < 0 ? [] : copy.blocks.slice(at, at + 1 + MAX_FIELD_LINES))
  return [...blocks.slice(0, 1), ...fieldLinesBelow(blocks, 0)]
}

/** Where words of a block are among its struck ones. */
export function writtenSpan({ offsets, text }: LiveBlock, { start, end }: Span): Span {
  if (offsets === undefined || text === '') return { start, end }
  const after = (at: number): number => (offsets[at - 1] ?? -1) + 1
  const from = offsets[start] ?? after(start)
  return { start: from, end: end > start ? after(end) : from }
}

function editBlock(copy: WorkingCopy, block: Block, { from, to, text }: TextEdit): void {
  const [live = block] = withoutStruck([block])
  const { start, end } = writtenSpan(live, { start: from, end: to })
  if (start < end || text !== '') copy.apply({ type: 'edit', block: block.id, from: start, to: end, text })
}

/** Removes a block. A list item that has a list of its own only loses its words, so that this list stays. */
export function removeBlock(copy: WorkingCopy, id: BlockId): void {
  const at = copy.indexOf(id)
  const [block, next] = copy.blocks.slice(at, at + 2)
  if (block?.list !== undefined && (next?.list?.depth ?? 0) > block.list.depth)
    copy.apply({ type: 'edit', block: id, from: 0, to: block.text.length, text: '' })
  else copy.apply({ type: 'remove', block: id })
}

/** Applies edits one after another. One that deletes the break between two lines joins them. */
export function editEntry(copy: WorkingCopy, id: BlockId, edits: readonly TextEdit[]): void {
  let ids = blockWithFieldLines(copy, id).map((line) => line.id)
  for (const { from, to, text } of edits) {
    let end = -1
    const lines = ids.flatMap((one) => {
      const block = copy.block(one)
      if (block === undefined) return []
      const [{ text: words } = block] = withoutStruck([block])
      const start = end + 1
      end = start + words.length
      return { block, words, start, end }
    })
    const [first, ...joined] = lines.filter((line) => line.start <= to && from <= line.end)
    if (first === undefined) throw new RangeError(`Block ${id} has no offset ${from}`)
    const last = joined.at(-1)
    editBlock(copy, first.block, {
      from: from - first.start,
      to: Math.min(to, first.end) - first.start,
      text: text + (last?.words.slice(to - last.start) ?? ''),
    })
    for (const { block } of joined) removeBlock(copy, block.id)
    ids = ids.filter((one) => joined.every(({ block }) => block.id !== one))
  }
}

/** Gives a cell other words by the smallest edits, so that the rest keeps its formats and comments. */
export function rewriteCell(copy: WorkingCopy, id: BlockId, words: string): void {
  const [cell] = blockWithFieldLines(copy, id)
  if (cell === undefined || cell.text === words) return
  const edits = wordingEditsBetween(cell.text, words).map(({ from, to, insert }) => ({
    from,
    to,
    text: insert,
  }))
  editEntry(copy, id, edits.toReversed())
}

/** Moves the words of one place to another, with their formats. Those of the places between move up or down by one. */
export function rotateWords(copy: WorkingCopy, places: readonly BlockSpan[], from: number, to: number): void {
  const order = [...places.keys()].toSpliced(from, 1).toSpliced(to, 0, from)
  const old = places.map((place) => ({ ...place }))
  const changed = [...old.entries()].filter(([at]) => order[at] !== at)
  // All words are copied behind the old ones before any are deleted.
  for (const [at, place] of changed) {
    const source = old[order[at] ?? at] ?? place
    const length = source.end - source.start
    if (length === 0) continue
    const { block, end } = place
    copy.apply({ type: 'copy', block, at: end, source: source.block, from: source.start, to: source.end })
    for (const later of old.slice(at + 1))
      if (later.block === block) [later.start, later.end] = [later.start + length, later.end + length]
  }
  for (const [, { block, start, end }] of changed.toReversed())
    if (start < end) copy.apply({ type: 'edit', block, from: start, to: end, text: '' })
}
