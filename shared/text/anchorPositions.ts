/**
 * Yjs cannot move text, so a split, a join, a move or a paste gives a comment's words new items, which its anchor's
 * positions do not hold. Whoever makes such an edit stores fresh positions, under a key of the `front` map. Every reader
 * gets that map, so a value has ids only, and never words.
 */
import { fromBase64, toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import { z } from 'zod'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import type { Anchor } from './anchorSchema.ts'
import type { DocPassages, Passage, Spot, SpotSpan } from './passages.ts'
import { FRONT, POSITIONS_PREFIX } from './roots.ts'

type Ends = Pick<Anchor, 'from' | 'to'>

const StoredPositions = z.union([
  /** One for each run of the words within a line. */
  z.array(z.object({ block: BlockId, from: z.string(), to: z.string() })).min(1),
  /** All the words were deleted. `withLine`: so was their block, which only a restore can bring back. */
  z.object({ goneFrom: BlockId, withLine: z.boolean(), isCut: z.boolean().optional() }),
])
export type StoredPositions = z.infer<typeof StoredPositions>

export const lastBlockOf = (stored: StoredPositions): BlockId | undefined =>
  Array.isArray(stored) ? stored[0]?.block : stored.goneFrom

/** The binding may keep deleted words' items for equal words, so a later comment can have the same `from` and `to`. */
export const positionsKey = memoizeWeak(
  ({ block, from, to, digest, below, others }: Anchor): string =>
    POSITIONS_PREFIX + shortHashOf([block, from, to, digest, below, others?.length].join()),
)

/** Undefined if there are none, or if they cannot be read. */
export const readPositions = (doc: Y.Doc, key: string): StoredPositions | undefined =>
  parseUntrustedJson(StoredPositions, doc.getMap(FRONT).get(key)) ?? undefined

export function writePositions(doc: Y.Doc, key: string, positions: StoredPositions): void {
  const [front, value] = [doc.getMap(FRONT), JSON.stringify(positions)]
  if (front.get(key) !== value) front.set(key, value)
}

const piecesByPassage = memoizeWeak(({ pieces }: DocPassages) => Map.groupBy(pieces, ([, at]) => at.passage))

/** Positions that hold to the first and to the last character of a span, so that what is typed beside it stays outside. */
export function endsOf(source: DocPassages, { from, to }: SpotSpan): { from: string; to: string } | null {
  const pieces = piecesByPassage(source)
  const start = pieces.get(from.passage)?.find(([, { offset, length }]) => from.offset < offset + length)
  const end = pieces.get(to.passage)?.findLast(([, { offset }]) => to.offset > offset)
  if (start === undefined || end === undefined) return null
  const encode = ([type, { offset, length }]: typeof start, spot: Spot, assoc: number): string => {
    const index = Math.min(length, Math.max(0, spot.offset - offset))
    return toBase64(Y.encodeRelativePosition(Y.createRelativePositionFromTypeIndex(type, index, assoc)))
  }
  return { from: encode(start, from, 0), to: encode(end, to, -1) }
}

/** What is stored for words that are in these spans, or that were in `block` if there are none. */
export function positionsOf(
  source: DocPassages,
  spans: readonly SpotSpan[],
  block: BlockId,
  isCut = false,
): StoredPositions {
  const ranges = spans.flatMap((span) => {
    const [line, ends] = [source.passages[span.from.passage], endsOf(source, span)]
    return line && ends ? { block: line.block, ...ends } : []
  })
  if (ranges.length > 0) return ranges
  return {
    goneFrom: block,
    withLine: !source.passages.some((line) => line.block === block),
    ...(isCut && { isCut }),
  }
}

function decode(encoded: string | null): Y.RelativePosition | null {
  try {
    const position = Y.decodeRelativePosition(fromBase64(encoded ?? ''))
    return toBase64(Y.encodeRelativePosition(position)) === encoded ? position : null
  } catch {
    return null
  }
}

/** Whether `from` and `to` are Yjs relative positions, of whatever document. */
export const hasPositions = memoizeWeak(
  ({ from, to }: Ends): boolean => decode(from) !== null && decode(to) !== null,
)

/** Where two positions are now, in order and not empty; null when they hold nothing. */
export function heldSpan(doc: Y.Doc, { pieces }: DocPassages, { from, to }: Ends): SpotSpan | null {
  const spot = (encoded: string | null): Spot | null => {
    const position = decode(encoded)
    // Without an item, Yjs would create the root that a position names. Only the page that pressed Undo knows its copies.
    const at = position?.item ? Y.createAbsolutePositionFromRelativePosition(position, doc, false) : null
    const piece = at?.type instanceof Y.XmlText ? pieces.get(at.type) : undefined
    if (at === null || piece === undefined) return null
    return { passage: piece.passage, offset: piece.offset + Math.min(at.index, piece.length) }
  }
  const [start, end] = [spot(from), spot(to)]
  if (start === null || end === null) return null
  const isEmpty = start.passage === end.passage ? start.offset >= end.offset : start.passage > end.passage
  return isEmpty ? null : { from: start, to: end }
}

/** A span line by line, without lines in which it has no words. */
export const spansByLine = (passages: readonly Passage[], { from, to }: SpotSpan): SpotSpan[] =>
  passages.slice(from.passage, to.passage + 1).flatMap(({ text }, index) => {
    const passage = from.passage + index
    const [start, end] = [index === 0 ? from.offset : 0, passage === to.passage ? to.offset : text.length]
    if (text.slice(start, end).trim() === '') return []
    return { from: { passage, offset: start }, to: { passage, offset: end } }
  })

/** What stored positions hold. The editor's binding may write a neighbour into a deleted block's element. */
export const storedSpans = (doc: Y.Doc, source: DocPassages, stored: StoredPositions): SpotSpan[] =>
  (Array.isArray(stored) ? stored : [])
    .flatMap((range) => {
      const span = heldSpan(doc, source, range)
      return span && source.passages[span.from.passage]?.block === range.block
        ? spansByLine(source.passages, span)
        : []
    })
    .sort(({ from: a }, { from: b }) => a.passage - b.passage || a.offset - b.offset)
