/** Reads Yjs's private struct store (docs/develop/yjs-internals.md). */
import * as Y from 'yjs'
import { structsSince, textOfStruct } from '#shared/text/yjsInternals.ts'
import { enclosingBlock } from './changedBlocks.ts'

/** `blocks` has the ids of the enclosing elements, such as a paragraph and its cell; null stands for `front`. */
export type WrittenStruct = { client: number; blocks: (string | null)[]; text: string | null }

function enclosingIds(type: Parameters<typeof enclosingBlock>[0] | null): string[] {
  const block = type && enclosingBlock(type)
  return block === null ? [] : [block.id, ...enclosingIds(block.element.parent)]
}

/** Who wrote in which block after these clocks. */
export const itemsSince = (doc: Y.Doc, clocks: ReadonlyMap<number, number>): WrittenStruct[] =>
  structsSince(doc, clocks).flatMap((item) => {
    if (!(item instanceof Y.Item) || item.deleted || !(item.parent instanceof Y.AbstractType)) return []
    const blocks = item.parent instanceof Y.Map ? [null] : enclosingIds(item.parent)
    return blocks.length === 0 ? [] : [{ client: item.id.client, blocks, text: textOfStruct(item) || null }]
  })

const NUMERAL = /[\p{Nd}〇零一二两兩三四五六七八九十百千万萬亿億]/u

function visibleNeighbour(item: Y.Item, side: 'left' | 'right'): Y.Item | null {
  let next = item[side]
  while (next !== null && (next.deleted || !next.countable)) next = next[side]
  return next
}

/**
 * Whether a local transaction deleted a numeral that another client wrote, or typed one next to it. Call it in
 * `afterTransaction`, before Yjs collects deleted content.
 */
export function changesFigure(transaction: Y.Transaction): boolean {
  const { clientID, store } = transaction.doc
  const foreignText = (struct: Y.Item | Y.GC | null): string =>
    struct?.id.client === clientID ? '' : textOfStruct(struct)
  let deletes = false
  Y.iterateDeletedStructs(transaction, transaction.deleteSet, (struct) => {
    deletes ||= NUMERAL.test(foreignText(struct))
  })
  const extendsFigure = (item: Y.Item): boolean =>
    [
      [foreignText(visibleNeighbour(item, 'left')).slice(-1), textOfStruct(item).charAt(0)],
      [textOfStruct(item).slice(-1), foreignText(visibleNeighbour(item, 'right')).charAt(0)],
    ].some((pair) => pair.every((character) => NUMERAL.test(character)))
  const own = store.clients.get(clientID) ?? []
  const start = transaction.beforeState.get(clientID) ?? 0
  const added = own.slice(own.findLastIndex(({ id }) => id.clock < start) + 1)
  return deletes || added.some((struct) => struct instanceof Y.Item && extendsFigure(struct))
}

/** Text that Yjs cannot place, because what it was typed after never reached this device. */
export function strayText({ store: { pendingStructs } }: Y.Doc): string {
  if (pendingStructs === null) return ''
  return Y.decodeUpdateV2(pendingStructs.update).structs.map(textOfStruct).join('')
}
