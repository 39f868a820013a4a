/** What becomes of an entry's sums when it is dropped or made a cost, and of a cost that is made an entry. */
import { ceilingOf } from '#shared/plan/plan.ts'
import { decidedRole } from '#shared/plan/decisions/parts.ts'
import { type EntryKind, kindOf, overlap, quoteSpan, type Reading } from '#shared/reading/reader/entries.ts'
import { isWholeLine } from '#shared/reading/reader/decisions.ts'
import { formatAmount } from '#shared/reading/render/notes.ts'
import { addEntry } from '../entries/addEntry.ts'
import { changeKind, type ToEntry } from '../entries/changeKind.ts'
import { decideLine } from '../entries/decideLine.ts'
import { deleteEntry, dropEntry } from '../entries/deleteEntry.ts'
import { blockWithFieldLines, writtenSpan } from '../entries/editEntry.ts'
import { type Entry, entryIn, listedIn, placedOf, readingOf } from '../fields/entry.ts'
import { wordsOfEntry } from '../entries/lists.ts'
import type { ChangeRowKind, EntryRef, BlockSpan, OperationRefusal } from '../operations.ts'
import type { FoundEntry, WorkingCopy } from '../change/workingCopy.ts'
import { writeFields } from '../entries/writeFields.ts'
import { costTitleSpan, wordsOfCost } from './costWords.ts'
import { deleteSum } from './editCost.ts'
import { type PlacedSum, sumsAt, sumsOfBlock } from './sums.ts'

/** The sums in the words of an entry of the caller's text, in its field lines and in its row's cell. */
export function sumsOfEntry(copy: WorkingCopy, entry: Entry): PlacedSum[] {
  const [{ block, context }, own] = [entry, placedOf(entry)]
  const words = own ? writtenSpan(block, wordsOfEntry(entry, own)) : { start: 0, end: 0 }
  const below = blockWithFieldLines(copy, block.id)
    .slice(1)
    .map(({ id }) => id)
  return [
    ...sumsAt(copy.first, { block: block.id, ...words }),
    ...[...below, context.cell?.amountCell].flatMap((id) => (id ? sumsOfBlock(copy.first, id) : [])),
  ]
}

/** The sum that gives an entry its budget, or a goal its target. */
export function ownSum(copy: WorkingCopy, entry: Entry): PlacedSum | undefined {
  const reading = readingOf(entry)
  const value = reading?.amount ? ceilingOf(reading.amount) : reading && 'metric' in reading && reading.value
  const sums = sumsOfEntry(copy, entry).filter(({ sum }) => ceilingOf(sum.amount) === value)
  return sums.find(({ role }) => role === 'entry' || role === 'cost') ?? sums[0]
}

/** The sums of a dropped entry are left out, so that they come back neither as costs nor as questions. */
export function leaveSumsOut(copy: WorkingCopy, ref: EntryRef): void {
  const entry = entryIn(copy.first, ref)
  for (const { words, role } of entry ? sumsOfEntry(copy, entry) : [])
    if (role !== 'cost' && role !== 'income' && role !== 'stated')
      copy.expectSum({ words, since: 0, role: 'unclaimed' })
}

/** Drops the rows that the words touch, and leaves out their sums. A total stays one, since it is never added. */
export function makePlain(copy: WorkingCopy, words: BlockSpan): OperationRefusal | null {
  const { first } = copy
  const { block } = words
  if (copy.block(block) === undefined) return 'gone'
  for (const kind of ['goal', 'monthlyItem'] as const) {
    for (const [index, reading] of listedIn(first.plan, { block, kind }).entries()) {
      const entry = overlap(quoteSpan(reading), words) && copy.entryAt({ block, kind, index })
      if (!entry) continue
      leaveSumsOut(copy, { block, kind, index })
      dropEntry(copy, entry)
    }
  }
  for (const { words: own, role } of sumsAt(first, words))
    copy.decideSum(own, role === 'stated' || role === 'subtotal' ? role : 'leftOut')
  return null
}

/** An entry that gets a budget, or counts again, takes back the decision that its sum is none. */
export function countAgain(copy: WorkingCopy, entry: Entry | null): void {
  const { decisions } = copy.first.front
  const own = entry && decisions && ownSum(copy, entry)
  if (own && (decidedRole(own.sum, decisions) ?? 'counted') !== 'counted') copy.decideSum(own.words, null)
}

/** All of a paragraph without a row becomes a line of a budget, if it then has a cost: 报刊 700. */
function makeCostLine(copy: WorkingCopy, words: BlockSpan): boolean {
  const { kind, text = '' } = copy.block(words.block) ?? {}
  if (kind !== 'paragraph' || !isWholeLine(text, words) || copy.entriesIn(words.block).length > 0)
    return false
  return copy.attempt(() => {
    decideLine(copy, words.block, 'cost')
    const isCostLine = copy.block(words.block)?.row === 'cost'
    return isCostLine && sumsOfBlock(copy.read(), words.block).some(({ role }) => role === 'cost')
  })
}

/** The words stay, and the sum among them becomes a cost in place of the entry. */
export function makeCost(copy: WorkingCopy, of: EntryRef | BlockSpan): OperationRefusal | null {
  if (!('kind' in of) && makeCostLine(copy, of)) return null
  const entry = 'kind' in of ? entryIn(copy.first, of) : null
  const row = copy.first.blocks.find(({ id }) => id === of.block)?.cell
  const inRow = (): PlacedSum[] =>
    copy.first.blocks.flatMap(({ id, cell }) =>
      row && cell?.table === row.table && cell.row === row.row ? sumsOfBlock(copy.first, id) : [],
    )
  if (copy.block(of.block) === undefined || ('kind' in of && entry === null)) return 'gone'
  const near = entry ? sumsOfEntry(copy, entry) : 'kind' in of ? [] : [...sumsAt(copy.first, of), ...inRow()]
  const sum = (entry && ownSum(copy, entry)) ?? near.find(({ shape }) => shape !== 'rate') ?? near[0]
  if (sum === undefined) return 'needsAmount'
  const now = entry && 'kind' in of ? copy.entryAt(of) : null
  if (now) dropEntry(copy, now)
  // Without the entry, the rules might count the parts of its budget, or a sum that its label had overruled.
  for (const { words, role } of entry ? near : [])
    if (role === 'subtotal' || (role === 'leftOut' && sum.isLabelled))
      copy.expectSum({ words, since: 0, role: 'uncounted', isOptional: true })
  copy.decideSum(sum.words, 'cost')
  return null
}

/**
 * Changes the kind of an entry or of words by `changeKind`, so that an entry's budget still counts once. A goal would
 * take the sum of a budget line (奖品：3000元) for its target, so that line moves to the goals, as a cost's does.
 */
export function changeKindWithSum(copy: WorkingCopy, operation: ToEntry): OperationRefusal | null {
  const { of, kind } = operation
  const entry = 'kind' in of && of.kind !== kind ? entryIn(copy.first, of) : null
  const own = entry && ownSum(copy, entry)
  // An item would take a goal's target (Raise £2,000) for its budget.
  const old = entry && readingOf(entry)
  if (own && old && 'metric' in old && !old.amount) copy.decideSum(own.words, 'leftOut')
  if (own?.role !== 'entry' || own.isLabelled || own.line.isRow) return changeKind(copy, operation)
  const now = 'kind' in of && kind === 'goal' && own.line.topic === 'budget' && copy.entryAt(of)
  if (now && own.sum.title !== '') {
    const changes = { what: own.sum.title, budget: formatAmount(own.sum.amount, copy.first.plan.lang) }
    return deleteEntry(copy, now) ?? addEntry(copy, { type: 'add', id: copy.newId(), kind, changes })
  }
  // The new entry may get its budget as a labelled field.
  copy.expectSum({ words: own.words, since: 0, role: 'unclaimed' })
  return changeKind(copy, operation)
}

/** A line whose words cannot be read as an entry with that budget, such as a row of a budget table, moves to the others. */
export function makeEntry(
  copy: WorkingCopy,
  cost: PlacedSum,
  operation: ChangeRowKind & { kind: EntryKind },
): OperationRefusal | null {
  const { kind, months } = operation
  const { sum, line } = cost
  const budget = formatAmount(sum.amount, copy.first.plan.lang)
  const words = (line.isRow ? costTitleSpan(cost) : null) ?? wordsOfCost(copy.first, cost)
  const marked = (): FoundEntry | undefined => {
    if (changeKind(copy, { ...operation, of: words }) !== null) return undefined
    const now = copy.passageNow(words)
    return copy
      .entriesIn(now.block)
      .find(({ reading }) => kindOf(reading) === kind && overlap(quoteSpan(reading), now))
  }
  const hasBudget = (reading: Reading | undefined): boolean =>
    reading?.amount?.value === sum.amount.value &&
    !('metric' in reading && reading.value === sum.amount.value)
  const joinsGoals =
    kind === 'goal' && line.topic === 'budget' && sum.title !== '' && !cost.isLabelled && !line.isRow
  if (!joinsGoals && copy.attempt(() => hasBudget(marked()?.reading))) {
    copy.decideSum(cost.words, 'entry')
    return null
  }
  if (line.topic === 'budget' && sum.title !== '') {
    deleteSum(copy, cost)
    const changes = { what: sum.title, budget }
    return addEntry(copy, { type: 'add', id: copy.newId(), kind, changes, ...(months && { months }) })
  }
  const entry = copy.entryOf(marked())
  if (!entry) return 'gone'
  writeFields(copy, entry, { budget }, { keepsSentence: true })
  copy.decideSum(cost.words, 'subtotal')
  return null
}
