/** Keeps stored positions (anchorPositions.ts) on their words where no editor sees the edit: in a merge, or on the server. */
import type * as Y from 'yjs'
import {
  lastBlockOf,
  positionsOf,
  readPositions,
  type StoredPositions,
  storedSpans,
  writePositions,
} from './anchorPositions.ts'
import {
  changeBetween,
  followWords,
  type PositionedPassages,
  rangeOfSpan,
  sizeOf,
  spanOf,
} from './followWords.ts'
import { type Passage, passagesOfDoc, type SpotSpan } from './passages.ts'
import { FRONT, isPositionsKey } from './roots.ts'

/** A text, and by key its stored positions with the words that they hold. */
export type CommentedText = {
  passages: readonly Passage[]
  comments: Map<string, { stored: StoredPositions; spans: SpotSpan[] }>
}

function linesOf(passages: readonly Passage[]): PositionedPassages {
  let next = 0
  return { passages, starts: passages.map(({ text }) => (next += text.length + 1) - text.length) }
}

export const hasStoredPositions = (doc: Y.Doc): boolean => [...doc.getMap(FRONT).keys()].some(isPositionsKey)

export function commentedText(doc: Y.Doc): CommentedText {
  const source = passagesOfDoc(doc)
  const comments: CommentedText['comments'] = new Map()
  for (const key of [...doc.getMap(FRONT).keys()].filter(isPositionsKey)) {
    const stored = readPositions(doc, key)
    if (stored) comments.set(key, { stored, spans: storedSpans(doc, source, stored) })
  }
  return { passages: source.passages, comments }
}

/** Follows the commented words of a text that `doc` was made from, and stores them where its own positions hold fewer. */
export function carryPositions(doc: Y.Doc, { passages, comments }: CommentedText): void {
  if (comments.size === 0) return
  const source = passagesOfDoc(doc)
  const change = changeBetween(linesOf(passages), linesOf(source.passages))
  for (const [key, { spans }] of comments) {
    const { ranges } = followWords(change, { ranges: spans.map((span) => rangeOfSpan(change.before, span)) })
    const held = storedSpans(doc, source, readPositions(doc, key) ?? [])
    const block = passages[spans[0]?.from.passage ?? -1]?.block
    if (!block || sizeOf(ranges) <= sizeOf(held.map((span) => rangeOfSpan(change.after, span)))) continue
    const now = ranges.map((range) => spanOf(change.after, range))
    writePositions(doc, key, positionsOf(source, now, block))
  }
}

/** Runs an edit, and carries the stored positions through it. */
export function keepingPositions(doc: Y.Doc, edit: () => void): void {
  const before = hasStoredPositions(doc) ? commentedText(doc) : null
  edit()
  if (before) carryPositions(doc, before)
}

const wordsIn = (passages: readonly Passage[], id: string | undefined): string =>
  passages.flatMap(({ block, text }) => (block === id ? text : [])).join('\n')

/**
 * Settles the positions in `doc`, which has the merged text. Of two sides' values Yjs keeps either, and the repair may
 * have rewritten the words of both.
 */
export function mergePositions(
  doc: Y.Doc,
  baseFront: Record<string, unknown>,
  sides: readonly CommentedText[],
): void {
  const keys = new Set(sides.flatMap(({ comments }) => [...comments.keys()]))
  const merged = keys.size === 0 ? [] : passagesOfDoc(doc).passages
  const carried = sides.map(({ passages, comments }) => ({ passages, comments: new Map(comments) }))
  for (const key of keys) {
    const storedIn = ({ comments }: CommentedText): StoredPositions | undefined => comments.get(key)?.stored
    const changed = sides.filter((side) => JSON.stringify(storedIn(side)) !== baseFront[key])
    const [gone] = changed.map(storedIn).filter((stored) => stored && !Array.isArray(stored))
    // A side is right if the merge has kept its line, as it does in a conflict. Otherwise a deletion is.
    const isKept = (side: CommentedText): boolean => {
      const stored = storedIn(side) ?? gone
      const line = stored && wordsIn(merged, lastBlockOf(stored))
      return !!line && line === wordsIn(side.passages, lastBlockOf(stored))
    }
    const right =
      [...changed, ...sides].find(isKept) ?? changed.find((side) => gone && storedIn(side) === gone)
    if (right === undefined) continue
    const stored = storedIn(right)
    if (stored) writePositions(doc, key, stored)
    else doc.getMap(FRONT).delete(key)
    for (const [at, side] of sides.entries()) if (side !== right) carried[at]?.comments.delete(key)
  }
  for (const side of carried) carryPositions(doc, side)
}
