/** Turns a revised version of part of the open plan into suggestions, as if it had come back in a Word file. */
import type * as Y from 'yjs'
import { type Block, HEADING_LEVELS } from '#shared/plan/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { listThreads, suggestedText, type Thread, type WordSource } from '#shared/record/threads.ts'
import { idsOf, type Node } from '#shared/text/merge/node.ts'
import { Comparison, type Edit, type ManualEdit } from './compare.ts'
import { CurrentText } from './currentText.ts'
import { type Fitted, fitLines } from './fitLines.ts'
import { planLines } from './planLines.ts'
import { editItems, KNOWN, type ReviewItem } from './review.ts'
import { hashId } from './stamp.ts'
import { tableBlock, textBlock, type WordBlock } from './wordBody.ts'

export const suggestionKey = (thread: Pick<Thread, 'anchor' | 'suggestion' | 'patch' | 'text'>): string =>
  JSON.stringify([thread.anchor?.block, thread.anchor?.before, suggestedText(thread) ?? thread.text])

/** A block's `style` is its heading level, if it has one. A suggestion that is already open is `known`. */
export function* revisionItems(
  doc: Y.Doc,
  state: PlanState,
  { body, printed, blocks, pairs }: Fitted & { body: readonly Node[] },
  sourceOf: (edit: Edit | ManualEdit) => WordSource,
): Generator<ReviewItem> {
  const version = hashId(state.entries.size, blocks)
  const comparison = new Comparison(
    { body, printed },
    version,
    { blocks, deletions: [], pairs },
    (style) => HEADING_LEVELS.find((level) => String(level) === style) ?? null,
  )
  const open = new Set(listThreads(state.threads).flatMap((one) => (one.resolved ? [] : suggestionKey(one))))
  for (const item of editItems({ body, version, comparison, sourceOf }, state, new CurrentText(doc))) {
    const first = item.events[0]?.body
    yield first?.kind === 'comment' && open.has(suggestionKey(first)) ? KNOWN : item
  }
}

function wordBlocks(blocks: readonly Block[]): WordBlock[] {
  return blocks.flatMap((block, index) => {
    const { cell, text, number, level, list } = block
    if (cell === undefined)
      return text.split('\n').flatMap((part, place) => {
        const line = { ...textBlock(place > 0 ? part : (number ?? '') + part), style: String(level ?? '') }
        return part.trim() === '' ? [] : { ...line, numbered: list !== undefined }
      })
    if (blocks[index - 1]?.cell?.table === cell.table) return []
    const cells = blocks.filter((one) => one.cell?.table === cell.table)
    const rows = [...Map.groupBy(cells, (one) => one.cell?.row).values()]
    return tableBlock(rows.map((row) => row.map((one) => one.text)))
  })
}

/**
 * Suggests replacing the blocks `ids`, and all between them, with `revised`. Give the section's heading in both, so
 * that an empty section has a place. Propose each item's events with their ids.
 */
export function redraftItems(
  doc: Y.Doc,
  state: PlanState,
  ids: readonly BlockId[],
  revised: readonly Block[],
): ReviewItem[] {
  const { body, printed } = planLines(doc)
  const wanted = new Set<string>(ids)
  const isWanted = (node: Node): boolean => idsOf(node).some((id) => wanted.has(id))
  const [first, last] = [body.findIndex(isWanted), body.findLastIndex(isWanted)]
  const part = printed.filter(({ index }) => index >= Math.max(0, first) && index <= last)
  const fitted = fitLines({ body, printed: part }, wordBlocks(revised))
  return [...revisionItems(doc, state, { ...fitted, body }, () => ({ author: '', origin: 'redraft' }))]
}
