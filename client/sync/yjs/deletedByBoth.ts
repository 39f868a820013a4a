import * as Y from 'yjs'
import { containerItem, structsSince, textOfStruct } from '#shared/text/yjsInternals.ts'

type Clocks = ReadonlyMap<number, number>

const SHORT = 8

/** The text that a document was given after these clocks, each insertion on a line. */
const textSince = (doc: Y.Doc, clocks: Clocks): string =>
  structsSince(doc, clocks).map(textOfStruct).join('\n')

/**
 * What both documents have deleted, and so had most likely deleted before they parted at `clocks`. A move, split or
 * conversion deletes text too, but writes it again with its neighbours: such text was still there, and is left out.
 */
export function deletedByBoth(ours: Y.Doc, theirs: Y.Doc, clocks: Clocks): Y.Snapshot['ds'] {
  const [both, { ds }] = [Y.createDeleteSet(), Y.snapshot(theirs)]
  const rewritten = `\n${textSince(ours, clocks)}\n${textSince(theirs, clocks)}\n`
  const wasRewritten = (item: Y.AbstractStruct, from: number, to: number): boolean => {
    if (!(item instanceof Y.Item && item.parent instanceof Y.XmlText)) return false
    const block = containerItem(item.parent)
    if (block === null || (block.deleted && Y.isDeleted(ds, block.id))) return false
    const text = textOfStruct(item)
    const words = text.slice(from, to)
    // A long ending is more likely the half of an earlier split.
    const edge = block.deleted && words.length <= SHORT ? '\n' : undefined
    const left = text[from - 1] ?? (item.left === null ? edge : textOfStruct(item.left).at(-1))
    const right = text[to] ?? (item.right === null ? edge : textOfStruct(item.right)[0])
    return (
      words !== '' &&
      [left && left + words, right && words + right].some((one) => one && rewritten.includes(one))
    )
  }
  for (const [client, structs] of ours.store.clients) {
    const others = ds.clients.get(client) ?? []
    const ranges = structs.flatMap((struct) => {
      const { clock } = struct.id
      return (struct.deleted ? others : []).flatMap((range) => {
        const [from, to] = [
          Math.max(0, range.clock - clock),
          Math.min(struct.length, range.clock + range.len - clock),
        ]
        return from >= to || wasRewritten(struct, from, to) ? [] : { clock: clock + from, len: to - from }
      })
    })
    if (ranges.length > 0) both.clients.set(client, ranges)
  }
  return both
}
