/** Hands one operation to the code that writes it. */
import { isEqualByValue } from '#shared/reading/reader/entries.ts'
import { addEntry } from './entries/addEntry.ts'
import { addCost } from './costs/addCost.ts'
import { reorderCosts } from './costs/editCost.ts'
import {
  changeKindWithSum,
  countAgain,
  leaveSumsOut,
  makeCost,
  makeEntry,
  makePlain,
} from './costs/entrySums.ts'
import { changeCost, deleteCost } from './costs/formerEntry.ts'
import { decideSection } from './costs/sectionSums.ts'
import { setBudget } from './costs/setBudget.ts'
import { costAt, type PlacedSum, placedSum } from './costs/sums.ts'
import { countAs, countFigure } from './costs/typedSum.ts'
import { deleteEntry, deleteProse, dropEntry } from './entries/deleteEntry.ts'
import { type Entry, entryIn, entryOfSource } from './fields/entry.ts'
import type {
  ChangeRowKind,
  CostRef,
  DecideSum,
  EntryRef,
  Operation,
  OperationRefusal,
  SetFields,
} from './operations.ts'
import { reorderEntries } from './entries/reorder.ts'
import { moveItem, setFields } from './entries/setFields.ts'
import type { WorkingCopy } from './change/workingCopy.ts'

type OnRow = Extract<Operation, { entry: object }>

/** The operations whose result is a decision or a mark. */
const BEYOND_WORDS: ReadonlySet<Operation['type']> = new Set([
  'drop',
  'kind',
  'plain',
  'sum',
  'sectionSums',
  'figure',
  'costsInclude',
])

/** Whether another operation gives an entry the same one value, so that a cell or words which both share may be replaced. */
function isAlsoSet(
  { first }: WorkingCopy,
  operations: readonly Operation[],
  { changes }: SetFields,
  other: Entry,
): boolean {
  return (
    Object.keys(changes).length === 1 &&
    operations.some(
      (one) =>
        one.type === 'set' &&
        one.entry.block === other.block.id &&
        one.entry.kind !== 'cost' &&
        one.entry.kind === other.kind &&
        isEqualByValue(one.changes, changes) &&
        entryIn(first, one.entry)?.index === other.index,
    )
  )
}

function onEntry(
  copy: WorkingCopy,
  ref: EntryRef,
  operation: OnRow,
  all: readonly Operation[],
): OperationRefusal | null {
  if (ref.span && (operation.type === 'delete' || operation.type === 'drop')) {
    const prose = entryIn(copy.first, ref)
    if (prose === null) return 'gone'
    // A drop is only a decision, which `write` adds.
    if (operation.type === 'delete') deleteProse(copy, prose, ref.span)
    return null
  }
  const entry = copy.entryAt(ref)
  // A row may have gone with another of its line that is deleted too.
  if (entry === null) return operation.type === 'delete' && entryIn(copy.first, ref) ? null : 'gone'
  switch (operation.type) {
    case 'delete':
      return deleteEntry(copy, entry)
    case 'drop':
      leaveSumsOut(copy, ref)
      return dropEntry(copy, entry)
    case 'move':
      return moveItem(copy, entry, operation)
    case 'reorder': {
      if (operation.other.kind === 'cost') return 'fixedOrder'
      const other = copy.entryAt(operation.other)
      return other ? reorderEntries(copy, entry, operation.place, other) : 'gone'
    }
    case 'set':
      if (operation.changes.budget) countAgain(copy, entryIn(copy.first, ref))
      return setFields(copy, entry, operation.changes, {
        keepsSentence: operation.keepsSentence ?? false,
        isInBulk: all.length > 1,
        mayAnswer: !operation.isInWords,
        isAlsoSet: (other) => isAlsoSet(copy, all, operation, other),
      })
  }
}

/** Undefined if an earlier operation removed the sum. */
function ifLeft(copy: WorkingCopy, sum: PlacedSum | undefined): PlacedSum | undefined {
  const now = sum && copy.passageNow(sum.words)
  return now && now.start < now.end && copy.block(now.block) ? sum : undefined
}

const costNow = (copy: WorkingCopy, ref: CostRef): PlacedSum | undefined =>
  ifLeft(copy, costAt(copy.first, ref))

function onCost(copy: WorkingCopy, ref: CostRef, operation: OnRow): OperationRefusal | null {
  const cost = costNow(copy, ref)
  if (cost === undefined) return operation.type === 'delete' && costAt(copy.first, ref) ? null : 'gone'
  if (operation.type === 'set') return changeCost(copy, cost, operation)
  if (operation.type === 'move') return 'noSuchField'
  if (operation.type === 'reorder') {
    if (operation.other.kind !== 'cost') return 'fixedOrder'
    const other = costNow(copy, operation.other)
    return other ? reorderCosts(copy, cost, operation.place, other) : 'gone'
  }
  if (operation.type === 'delete') deleteCost(copy, cost)
  else copy.decideSum(cost.words, 'leftOut')
  return null
}

function decide(copy: WorkingCopy, { sum: ref, as, total }: DecideSum): OperationRefusal | null {
  const sum = ifLeft(copy, placedSum(copy.first, ref))
  if (sum === undefined) return 'gone'
  if (as === 'cost' && total !== undefined) return countAs(copy, sum, total)
  copy.decideSum(sum.words, as)
  return null
}

function toKind(copy: WorkingCopy, operation: ChangeRowKind): OperationRefusal | null {
  const { of, kind } = operation
  if ('kind' in of && of.kind === 'cost') {
    const cost = costNow(copy, of)
    return cost === undefined
      ? 'gone'
      : kind === 'cost'
        ? null
        : makeEntry(copy, cost, { ...operation, kind })
  }
  if (kind === 'cost') return makeCost(copy, of)
  const { length } = copy.answers
  const refusal = changeKindWithSum(copy, { ...operation, of, kind })
  // `changeKind` answers only for words that may have been dropped.
  const revived = copy.answers[length]?.about
  const source = revived && copy.first.sourceOf(revived.reading.block)
  if (source) countAgain(copy, { ...entryOfSource(copy.first, source, kind), index: revived.index })
  return refusal
}

export function runOperation(
  copy: WorkingCopy,
  operation: Operation,
  all: readonly Operation[],
): OperationRefusal | null {
  if (copy.first.isWordsOnly && BEYOND_WORDS.has(operation.type)) return 'notSuggestible'
  if ('entry' in operation) {
    const { entry } = operation
    return entry.kind === 'cost' ? onCost(copy, entry, operation) : onEntry(copy, entry, operation, all)
  }
  switch (operation.type) {
    case 'add':
      return operation.kind === 'cost'
        ? addCost(copy, operation)
        : addEntry(copy, { ...operation, kind: operation.kind })
    case 'kind':
      return toKind(copy, operation)
    case 'plain':
      return makePlain(copy, operation.of)
    case 'sectionSums':
      return decideSection(copy, operation)
    case 'sum':
      return decide(copy, operation)
    case 'figure':
      // It is in no total as it stands.
      return operation.as === 'leftOut' ? null : countFigure(copy, operation)
    case 'budget':
      return setBudget(copy, operation.words)
    case 'costsInclude':
      return null
  }
}
