/** Makes undo and redo take whole fields out of a bracket that a colleague has also written in. */
import * as Y from 'yjs'
import { type Tail, tailsIn } from '#shared/plan/fields/fields.ts'
import { idsExcept, itemsOf, latestCopy } from './items.ts'
import { type PreviewCharacter, type UndoStep, UndoPreview } from './undoPreview.ts'

type Range = { from: number; to: number }
/** A field or other words, between a bracket's separators. `value` is where its label ends. */
type Part = Range & { value: number }
/** The characters to keep although the step removes them, and those to remove although it keeps them. */
type Repair = { keep: Range[]; remove: Range[] }

const PART = /[^；;，,\s](?:[^；;，,]*[^；;，,\s])?/gu

function partsOf(text: string, { start, end, fields }: Tail): Part[] {
  const inside = start + text.slice(start).search(/[（(]/u) + 1
  // A value may have separators of its own.
  const masked = fields.reduce(
    (words, field) =>
      words.slice(0, field.start) + '_'.repeat(field.to - field.start) + words.slice(field.to),
    text,
  )
  return [...masked.slice(inside, end - 1).matchAll(PART)].map(({ index, 0: { length } }) => {
    const [from, to] = [inside + index, inside + index + length]
    return { from, to, value: from + text.slice(from, to).search(/[:：]/u) + 1 }
  })
}

/** The runs of positions in a range that pass a test. */
function runsIn({ from, to }: Range, test: (at: number) => boolean): Range[] {
  const mask = Array.from({ length: to - from }, (_, offset) => (test(from + offset) ? '+' : ' ')).join('')
  return [...mask.matchAll(/\++/gu)].map(({ index, 0: run }) => ({
    from: from + index,
    to: from + index + run.length,
  }))
}

/**
 * Decides field by field, because the characters' authors are no guide: the first field's author wrote the brackets,
 * the second's wrote the separator, and two labels that begin alike share those letters.
 */
function repairOf(
  text: string,
  present: readonly PreviewCharacter[],
  tail: Tail,
  client: number,
): Repair | null {
  const isKept = (at: number): boolean => present[at]?.fate === 'kept'
  const parts = partsOf(text, tail)
  const losesLabel = ({ from, value }: Part): boolean => value > from && !isKept(value - 1)
  const staying = parts.filter(
    (part) =>
      (part.value > part.from && !losesLabel(part)) ||
      runsIn({ ...part, from: part.value }, isKept).length > 0,
  )
  const isShared = present.slice(tail.start, tail.end).some(({ item }) => item.id.client !== client)
  const leavesEmptyBrackets = staying.length === 0 && isKept(tail.start) && isKept(tail.end - 1)
  if (!parts.some(losesLabel) || !(isShared || leavesEmptyBrackets)) return null

  const stays = Array.from({ length: tail.end }, () => false)
  if (staying.length > 0) stays.fill(true, tail.start, parts[0]?.from).fill(true, parts.at(-1)?.to)
  for (const part of staying) {
    if (part !== staying[0]) stays.fill(true, parts[parts.indexOf(part) - 1]?.to, part.from)
    // A field whose value a colleague has changed stays whole.
    for (let at = part.from; at < part.to; at++) stays[at] = at < part.value || losesLabel(part) || isKept(at)
  }
  const whole = { from: tail.start, to: tail.end }
  return {
    keep: runsIn(whole, (at) => stays[at] === true && !isKept(at)),
    remove: runsIn(whole, (at) => stays[at] === false && isKept(at)),
  }
}

function repairsOf(characters: readonly PreviewCharacter[], client: number): Repair[] {
  const present = characters.filter(({ fate }) => fate !== 'restored')
  const text = present.map(({ value }) => value).join('')
  // Words that return into a bracket bring their own punctuation.
  const regainsWords = ({ start, end }: Tail): boolean =>
    characters.findIndex((one) => one === present[end - 1]) -
      characters.findIndex((one) => one === present[start]) >=
    end - start
  return tailsIn(text)
    .filter((tail) => tail.isBracketed && !regainsWords(tail))
    .flatMap((tail) => repairOf(text, present, tail, client) ?? [])
}

/** The items of a range of a text, split off from their neighbours. */
function itemsIn(transaction: Y.Transaction, text: Y.XmlText, { from, to }: Range): Y.Item[] {
  const items: Y.Item[] = []
  let at = 0
  for (const item of itemsOf(text)) {
    if (item.deleted || !item.countable) continue
    const cut = [from, to].find((edge) => edge > at && edge < at + item.length)
    if (cut !== undefined)
      Y.getItemCleanStart(transaction, Y.createID(item.id.client, item.id.clock + cut - at))
    if (at >= from && at < to) items.push(item)
    at += item.length
  }
  return items
}

/** Of words that were deleted and restored, Yjs removes only the copy's first piece, unless the original is split alike. */
function splitLikeCopies(transaction: Y.Transaction, { insertions, deletions }: UndoStep): void {
  for (const id of idsExcept(insertions, deletions)) {
    const copy = latestCopy(transaction.doc, id)
    if (copy.id !== id && copy.id.clock === copy.struct.id.clock) Y.getItemCleanStart(transaction, id)
  }
}

/**
 * Call it at the start of the step's own transaction, so that the opposite step reverses it too. Deletes the
 * punctuation that would be left over, and returns the items that the step must leave.
 */
export function repairTails(transaction: Y.Transaction, step: UndoStep): Y.Item[] {
  const { doc } = transaction
  const preview = new UndoPreview(doc, step)
  const kept: Y.Item[] = []
  for (const text of preview.texts)
    for (const { keep, remove } of repairsOf(preview.characters(text), doc.clientID).toReversed()) {
      kept.push(...keep.flatMap((range) => itemsIn(transaction, text, range)))
      for (const { from, to } of remove.toReversed()) text.delete(from, to - from)
    }
  if (kept.length > 0) splitLikeCopies(transaction, step)
  return kept
}
