/** Finds edits that Yjs alone would merge wrongly, as it makes 45000元 of 4000元 and 5000元 (RULES W13). */
import * as Y from 'yjs'
import {
  attributeItems,
  type ClockRange,
  firstItem,
  lastEntry,
  nextClock,
  rootType,
  structAt,
  structsIn,
} from '#shared/text/yjsInternals.ts'
import {
  blockOfWords,
  isLiveTyping,
  REFUSED_CLIENT,
  rewordedSince,
  type Sender,
  unshownBy,
} from './missedEdits.ts'
import {
  ANY_DIGIT,
  leadingFigure,
  type Piece,
  piecesFrom,
  restOfFigure,
  takeWhile,
  textOfItem,
} from './neighbours.ts'
import { RangeSet } from './rangeSet.ts'
import { rangesOf } from './scanUpdate.ts'
import type { UpdateSummary } from './validateUpdate.ts'

type TextNode = Y.XmlElement | Y.XmlText

const isTextNode = (type: unknown): type is TextNode =>
  type instanceof Y.XmlElement || type instanceof Y.XmlText
const typeOf = (item: Y.Item | Y.GC): unknown =>
  item instanceof Y.Item && item.content instanceof Y.ContentType ? item.content.type : null
const has = (set: RangeSet, { client, from, to }: ClockRange): boolean => set.overlaps(client, from, to)
const hasId = (set: RangeSet, id: Y.ID | null): boolean =>
  id !== null && set.covers(id.client, id.clock, id.clock + 1)

/** Compares each edit of an update with what its author had not seen at that place. */
class ClashFinder {
  /** What the update deletes. */
  private readonly own: RangeSet
  private readonly unread: { inserted: RangeSet; deleted: RangeSet }
  private readonly isLive: boolean
  private readonly isUnshown: (item: Y.Item) => boolean
  private readonly reworded: ReadonlySet<unknown>
  private readonly doc: Y.Doc

  constructor(doc: Y.Doc, summary: UpdateSummary, sender: Sender) {
    const unread = sender.unread.map(rangesOf)
    this.own = new RangeSet(summary.deletions)
    this.unread = {
      inserted: new RangeSet(unread.flatMap(({ structs }) => structs)),
      deleted: new RangeSet(unread.flatMap(({ deletions }) => deletions)),
    }
    this.doc = doc
    this.isLive = isLiveTyping(sender, summary)
    this.isUnshown = this.isLive || sender.vector !== null ? () => false : unshownBy(doc, summary)
    this.reworded = sender.vector === null ? new Set() : rewordedSince(doc, sender.vector, this.own)
  }

  private readonly survives = (piece: Piece): boolean => !piece.item.deleted && !has(this.own, piece)

  private readonly isNew = (piece: Piece): boolean =>
    this.survives(piece) && (has(this.unread.inserted, piece) || this.isUnshown(piece.item))

  private readonly isMissed = (piece: Piece): boolean => this.isNew(piece) || has(this.unread.deleted, piece)

  insertionClashes(item: Y.Item): boolean {
    const { doc } = this
    const [left, right, holder] = [item.origin, item.rightOrigin, item.parent].map((id) =>
      id instanceof Y.ID && id.clock < nextClock(doc, id.client) ? structAt(doc, id) : null,
    )
    // Yjs would drop what is written into a deleted block.
    if (left instanceof Y.GC || right instanceof Y.GC || holder?.deleted) return true
    // A decoded item names a root type by a string, which Yjs's types leave out.
    const root: unknown = item.parent
    const named = typeof root === 'string' ? rootType(doc, root) : holder && typeOf(holder)
    const { parent, parentSub } = left ?? right ?? { parent: named, parentSub: item.parentSub }
    // An item that refers only to new ones is in their place.
    if (!(parent instanceof Y.AbstractType)) return false
    // A value's origin is the value that it overwrites.
    if (parentSub !== null)
      return (
        !Y.compareIDs(lastEntry(parent, parentSub), item.origin) || hasId(this.unread.deleted, item.origin)
      )
    const block = blockOfWords(parent, item)
    if (block === null || !isTextNode(parent)) return false
    return this.reworded.has(block) || this.wordsClash(item, parent, left ?? null, right ?? null)
  }

  private wordsClash(item: Y.Item, parent: TextNode, left: Y.Item | null, right: Y.Item | null): boolean {
    const { origin, rightOrigin } = item
    if (hasId(this.unread.deleted, origin)) return true
    // Yjs inserts behind deleted characters, so the author saw its right origin undeleted.
    if (!this.isLive && right?.deleted && !hasId(this.own, rightOrigin)) return true
    // The origins were neighbours for the author, so it had not seen what is now between them.
    const between = takeWhile(
      origin === null ? piecesFrom(firstItem(parent), 1) : piecesFrom(left, 1, origin.clock),
      (piece) =>
        rightOrigin === null || (right !== null && (piece.item !== right || piece.to <= rightOrigin.clock)),
    )
    const rivals = between.filter(this.survives)
    if (rivals.length > 0 && (!this.isLive || hasId(this.own, origin))) return true
    // Both began an empty block, each with a text node.
    if (rivals.some(({ item: rival }) => ANY_DIGIT.test(String(typeOf(rival))))) return true
    const before = [...between.toReversed(), ...leadingFigure(piecesFrom(left, -1, (origin?.clock ?? 0) + 1))]
    const after = [...between, ...leadingFigure(piecesFrom(right, 1, (rightOrigin?.clock ?? 0) - 1))]
    return restOfFigure(textOfItem(item), before, after).some(
      (piece) => rivals.includes(piece) || this.isMissed(piece),
    )
  }

  deletionClashes(item: Y.Item, range: ClockRange): boolean {
    const from = Math.max(range.from, item.id.clock)
    const to = Math.min(range.to, item.id.clock + item.length)
    if (item.deleted && !this.unread.deleted.overlaps(range.client, from, to)) return false
    const behind = takeWhile(piecesFrom(item, 1, to - 1), (piece) => piece.item.deleted || this.isNew(piece))
    const last = behind.findLast(this.isNew) && behind.at(-1)
    // Both deleted it, and the colleague wrote something in its place.
    if (item.deleted) return last !== undefined
    if (item.parentSub === null && this.reworded.has(blockOfWords(item.parent, item))) return true
    const type = typeOf(item)
    if (isTextNode(type)) return this.holdsMissedEdit(type)
    // It deletes the words on both sides of the colleague's.
    const [next] = last ? piecesFrom(last.item, 1, last.to - 1) : []
    if (next !== undefined && has(this.own, next)) return true
    const text = textOfItem(item).slice(from - item.id.clock, to - item.id.clock)
    return restOfFigure(text, piecesFrom(item, -1, from), piecesFrom(item, 1, to - 1)).some(this.isMissed)
  }

  /** The deletion of a node lists all that its author saw in it. */
  private holdsMissedEdit(node: TextNode): boolean {
    const attributes = node instanceof Y.XmlElement ? attributeItems(node, () => true) : []
    return (
      attributes.some(([, { lastId }]) => !hasId(this.own, lastId)) ||
      [...piecesFrom(firstItem(node), 1)].some((piece) => this.survives(piece) || this.isMissed(piece))
    )
  }
}

/** Whether an update clashes with an edit that its author had not seen. It must be well-formed and have no gap. */
export function clashes(doc: Y.Doc, update: Uint8Array, summary: UpdateSummary, sender: Sender): boolean {
  if (summary.next.has(REFUSED_CLIENT)) return true
  const finder = new ClashFinder(doc, summary, sender)
  const added = Y.decodeUpdate(update).structs.filter(({ id }) => id.clock >= nextClock(doc, id.client))
  const items = added.filter((struct) => struct instanceof Y.Item)
  const removed = summary.deletions.flatMap((range) =>
    [...structsIn(doc, range)].flatMap((item) => (item instanceof Y.Item ? { item, range } : [])),
  )
  // The sender's Yjs has dropped an edit of a deleted block, and the sender deleted none.
  const isDropped =
    added.some((struct) => struct instanceof Y.GC) &&
    !items.some(({ content }) => content instanceof Y.ContentDeleted) &&
    !removed.some(({ item }) => typeOf(item) !== null)
  return (
    isDropped ||
    removed.some(({ item, range }) => finder.deletionClashes(item, range)) ||
    items.some((item) => finder.insertionClashes(item))
  )
}
