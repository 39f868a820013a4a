/** A cost that was a goal or an item still has that entry's words, so it is renamed and deleted as that entry. */
import { endOfWords } from '#shared/plan/fields/fields.ts'
import { withoutDropped } from '#shared/plan/decisions/parts.ts'
import { kindOf, overlap, quoteSpan } from '#shared/reading/reader/entries.ts'
import { deleteEntry, dropEntry, fillsBlock } from '../entries/deleteEntry.ts'
import { writtenSpan } from '../entries/editEntry.ts'
import { entryMark } from '../fields/blockText.ts'
import { type Entry, entryOfSource, placedOf, wordsOfField } from '../fields/entry.ts'
import { titleWordsOf } from '../fields/event.ts'
import type { OperationRefusal, SetFields } from '../operations.ts'
import { type FoundEntry, WorkingCopy } from '../change/workingCopy.ts'
import { writeFields } from '../entries/writeFields.ts'
import { amountWords, asTitle, fillsLine, replacing } from './costWords.ts'
import { deleteSum, setCost, shownSum } from './editCost.ts'
import { ownSum, sumsOfEntry } from './entrySums.ts'
import { type PlacedSum, sumsOfBlock } from './sums.ts'

/** The entry of the caller's text that a cost was made from. Undefined if its words also hold another row. */
export function formerEntry(copy: WorkingCopy, cost: PlacedSum): FoundEntry | undefined {
  const { first } = copy
  const source = first.sourceOf(cost.sum.block)
  const all = copy.firstEntriesIn(cost.sum.block)
  const listed = withoutDropped(
    all.map(({ reading }) => reading),
    first.front.decisions,
  )
  return all.find(({ reading, index }) => {
    if (source === null || listed.some((one) => overlap(quoteSpan(one), quoteSpan(reading)))) return false
    const entry = { ...entryOfSource(first, source, kindOf(reading)), index }
    return (
      ownSum(copy, entry) === cost &&
      sumsOfEntry(copy, entry).every((one) => one === cost || one.role !== 'cost')
    )
  })
}

/** A cost that was a task among others goes with its fields and its number. */
export function deleteCost(copy: WorkingCopy, cost: PlacedSum): void {
  const former = formerEntry(copy, cost)
  const entry = copy.entryOf(former && copy.follow(former))
  const isAlone = entry !== null && fillsBlock(entry) && fillsLine(copy.first, cost)
  if (entry === null || isAlone || deleteEntry(copy, entry) !== null) deleteSum(copy, cost)
}

/** Marks an entry's words, as far as the sum of `cost`. */
function markEntry(copy: WorkingCopy, { reading, since }: FoundEntry, cost: PlacedSum): void {
  const end = Math.max(reading.start + endOfWords(reading.quote), cost.words.end)
  const { block, ...all } = copy.passageNow({ block: reading.block, start: reading.start, end }, since)
  copy.apply({ type: 'mark', block, ...entryMark(all, kindOf(reading)) })
}

function renameEntry(copy: WorkingCopy, entry: Entry, old: string, title: string): OperationRefusal | null {
  const words = titleWordsOf(entry)
  // A title that reaches beyond the entry's words replaces all of them, and they may have the sum.
  const changes = words.includes(old)
    ? { what: words.replace(old, () => title) }
    : { what: title, budget: wordsOfField(entry, 'budget') ?? '' }
  const { entry: renamed } = writeFields(copy, entry, changes)
  const sum = ownSum(new WorkingCopy(copy.read(), copy.newId), renamed)
  if (sum === undefined) return 'losesRow'
  copy.expectSum({ words: sum.words, role: 'cost' })
  return dropEntry(copy, renamed)
}

const isIntact = (copy: WorkingCopy, one: FoundEntry): boolean =>
  copy.follow(one)?.reading.quote === one.reading.quote

/** Whether a former entry reads its budget from this sum. */
function isFormerBudget(copy: WorkingCopy, { words }: PlacedSum): boolean {
  return copy.entriesIn(words.block).some((found) => {
    const isListed = withoutDropped([found.reading], copy.first.front.decisions).length > 0
    const entry = isListed ? null : copy.entryOf(found)
    return (
      entry &&
      placedOf(entry)?.spans.budget?.some((span) =>
        overlap(writtenSpan(entry.block, span), copy.passageNow(words)),
      )
    )
  })
}

/** A former entry's sentence may repeat the cost in its cell, or work it out: 40 at $22 each, $880 in all. A new sum replaces both. */
function setRepeat(copy: WorkingCopy, cost: PlacedSum, budget: string): void {
  const { block, start, amount } = cost.sum
  const repeat = cost.line.blocks
    .flatMap(({ id }) => sumsOfBlock(copy.first, id))
    .filter(({ sum }) => sum.amount.value === amount.value && (sum.block !== block || sum.start > start))
    .find((one) => one.role !== 'cost' && one.role !== 'entry' && isFormerBudget(copy, one))
  const next = repeat && amountWords(copy.first, budget, repeat.sum)
  if (!next || next.amount.value === amount.value) return
  const [words, { end }] = [copy.passageNow(repeat.words), copy.passageNow(cost.words)]
  const isAdjacent =
    words.block === block && /^[，, ]*$/u.test(copy.block(block)?.text.slice(end, words.start) ?? '')
  copy.apply(isAdjacent ? replacing({ ...words, start: end }, '') : replacing(words, next.words))
}

/** A new title may lack the month that set a task apart. Its words and its sum would then pass to the task before it. */
export function changeCost(
  copy: WorkingCopy,
  cost: PlacedSum,
  { changes }: SetFields,
): OperationRefusal | null {
  const { what, ...others } = changes
  if (changes.budget !== undefined) setRepeat(copy, cost, changes.budget)
  const former = what === undefined ? undefined : formerEntry(copy, cost)
  if (what === undefined || former === undefined) return setCost(copy, cost, changes)
  const { isWordsOnly = false } = copy.first
  const before = copy.entriesIn(cost.sum.block)
  const own = copy.follow(former)?.reading
  const neighbours = before.filter(({ reading }) => reading !== own)
  let refusal: OperationRefusal | null = null
  const isDone = copy.attempt(() => {
    refusal = setCost(copy, cost, changes)
    if (refusal !== null || copy.entriesIn(cost.sum.block).length >= before.length) return true
    // A suggestion has no marks or decisions to keep the entry with, so only its neighbours have to stay.
    return isWordsOnly && neighbours.every((one) => isIntact(copy, one))
  })
  if (isDone) return refusal
  if (isWordsOnly) return 'notSuggestible'
  setCost(copy, cost, others)
  // A sum in a later clause must be a part of the entry's words, or the rename would repeat it in a label.
  if (!cost.isLabelled && cost.words.end > quoteSpan(former.reading).end) markEntry(copy, former, cost)
  const entry = copy.entryOf(copy.follow(former))
  return entry ? renameEntry(copy, entry, shownSum(copy, cost).title, asTitle(what)) : 'gone'
}
