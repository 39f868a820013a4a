/**
 * Finds the steps whose change a colleague made too. A merge keeps one copy, so undoing ours would undo theirs.
 * Private API: deleted content must still be readable in `afterTransaction`.
 */
import * as Y from 'yjs'
import { DELETED_BY_THEM, type DeletionTest } from '../../sync/merge/origins.ts'
import { idsExcept, itemsOf, structContaining, itemText } from './items.ts'
import { textSteps } from './undo.ts'
import type { UndoStep } from './undoPreview.ts'

/** What a transaction both brought and dropped, as a merge's repair drops the second copy of a change. */
type Dropped = {
  /** Runs of characters, by the text that they were in. */
  runs: Map<Y.XmlText, string[]>
  /** The texts of whole blocks. */
  blocks: Set<string>
  /** The attribute values that stand in place of dropped ones. */
  attributes: Y.Item[]
}

const join = (text: Y.XmlText, isWanted: (item: Y.Item) => boolean): string =>
  [...itemsOf(text)].filter(isWanted).map(itemText).join('')

/** Needs the content of deleted items, which Yjs collects at the end of the transaction. */
function droppedBy(transaction: Y.Transaction): Dropped {
  const { beforeState, deleteSet } = transaction
  const isNew = ({ id, length }: Y.Item): boolean => id.clock + length > (beforeState.get(id.client) ?? 0)
  const isDeleted = ({ id }: Y.Item): boolean => Y.isDeleted(deleteSet, id)
  const dropped: Dropped = { runs: new Map(), blocks: new Set(), attributes: [] }
  const texts = new Set<Y.XmlText>()
  Y.iterateDeletedStructs(transaction, deleteSet, (item) => {
    if (!(item instanceof Y.Item)) return
    if (item.parent instanceof Y.XmlText) texts.add(item.parent)
    else if (item.parentSub !== null && item.parent instanceof Y.AbstractType && isNew(item)) {
      const current = item.parent._map.get(item.parentSub)
      if (current?.deleted === false) dropped.attributes.push(current)
    }
  })
  for (const text of texts) {
    const brought = join(text, isNew)
    if (brought === '') continue
    if (text._item?.deleted === true) dropped.blocks.add(join(text, isDeleted))
    // Of equal neighbours, such as the zeros of a figure, the repair may drop an old one.
    const runs = [...itemsOf(text)]
      .map((item) => (isDeleted(item) ? itemText(item) : item.deleted ? '' : '\n'))
      .join('')
      .split('\n')
      .filter((run) => run !== '' && brought.includes(run))
    dropped.runs.set(text, [...runs, join(text, (item) => isNew(item) && isDeleted(item))].filter(Boolean))
  }
  return dropped
}

/** The characters that a step inserted and that still stand, by text. */
function typedBy(doc: Y.Doc, { insertions, deletions }: UndoStep): Map<Y.XmlText, string> {
  const typed = new Map<Y.XmlText, string>()
  for (const id of idsExcept(insertions, deletions)) {
    const item = structContaining(doc, id)
    if (!(item instanceof Y.Item) || item.deleted || !(item.parent instanceof Y.XmlText)) continue
    const character = itemText(item).charAt(id.clock - item.id.clock)
    if (character !== '') typed.set(item.parent, (typed.get(item.parent) ?? '') + character)
  }
  return typed
}

const bare = (text: string): string => text.replaceAll(/[^\p{L}\p{N}]/gu, '')

const isSameGap = (a: Y.Item, b: Y.Item): boolean =>
  Y.compareIDs(a.origin, b.origin) && Y.compareIDs(a.rightOrigin, b.rightOrigin)

/**
 * Whether a colleague wrote the step's words into the same gap without having seen them, whichever copy the repair keeps.
 * The repair itself has seen them, so its items have other neighbours.
 */
function hasTwin({ changed, beforeState }: Y.Transaction, { insertions }: UndoStep): boolean {
  const isNew = ({ id }: Y.Item): boolean => id.clock >= (beforeState.get(id.client) ?? 0)
  const isOwn = ({ id }: Y.Item): boolean => Y.isDeleted(insertions, id)
  return [...changed.keys()].some((text) => {
    if (!(text instanceof Y.XmlText)) return false
    const items = [...itemsOf(text)]
    const own = items.filter(isOwn)
    return items.filter(isNew).some((twin) => {
      if (!own.some((item) => isSameGap(item, twin))) return false
      // The pieces of one insertion share their right neighbour.
      const words = bare(
        join(text, (item) => isOwn(item) && Y.compareIDs(item.rightOrigin, twin.rightOrigin)),
      )
      const theirs = bare(join(text, (item) => isNew(item) && item.id.client === twin.id.client))
      return words !== '' && theirs.includes(words)
    })
  })
}

/** Two different fields of one row share their brackets, and the undo of a table edit keeps those. */
const isChange = (step: UndoStep, run: string): boolean => !textSteps.has(step) || bare(run) !== ''

/** Those of the steps that a colleague's transaction repeats, wholly or in part. Call it in `afterTransaction`. */
export function repeatedSteps(transaction: Y.Transaction, steps: readonly UndoStep[]): UndoStep[] {
  if (steps.length === 0) return []
  const isDeletedByThem = transaction.meta.get(DELETED_BY_THEM) as DeletionTest | undefined
  const { runs, blocks, attributes } = droppedBy(transaction)
  const repeatsDeletion = ({ insertions, deletions }: UndoStep): boolean =>
    isDeletedByThem !== undefined && [...idsExcept(deletions, insertions)].some(isDeletedByThem)
  const repeatsAttribute = ({ insertions }: UndoStep): boolean =>
    attributes.some(({ id }) => Y.isDeleted(insertions, id))
  const repeatsText = (step: UndoStep): boolean =>
    runs.size > 0 &&
    [...typedBy(transaction.doc, step)].some(
      ([text, typed]) =>
        runs.get(text)?.some((run) => isChange(step, run) && (run.includes(typed) || typed.includes(run))) ===
          true ||
        (blocks.size > 0 && blocks.has(join(text, ({ deleted }) => !deleted))),
    )
  return steps.filter(
    (step) =>
      repeatsDeletion(step) ||
      repeatsAttribute(step) ||
      repeatsText(step) ||
      (textSteps.has(step) && hasTwin(transaction, step)),
  )
}
