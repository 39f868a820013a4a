/** The writer's entry: a text and a list of operations in, a change out. It is pure, so new ids are passed in. */
import { changedSince, setDecision, type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { pinned, reachesParts } from '#shared/plan/decisions/lines.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { balanceLines } from '#shared/reading/reader/sums.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { recordChange } from './decisions/recordChange.ts'
import { applyToText, type Change, type Text } from './change/change.ts'
import { balanceSteps } from './costs/balance.ts'
import { fillsLine } from './costs/costWords.ts'
import { settleSums } from './costs/settle.ts'
import { costAt } from './costs/sums.ts'
import { followTotals } from './costs/totals.ts'
import { dropProse, isOwnLine } from './entries/deleteEntry.ts'
import { entryIn, listedIn } from './fields/entry.ts'
import type { CellEdit } from './fields/row.ts'
import { moveToMonthRow } from './schedule/monthRows.ts'
import type { Operation, BlockSpan, OperationRefusal, RowRef, SetFields } from './operations.ts'
import { runOperation } from './run.ts'
import { renumberRows } from './schedule/serials.ts'
import { renameNotes, decisionsAfter } from './decisions/ofEntries.ts'
import { type ExpectedSum, type ReadText, WorkingCopy } from './change/workingCopy.ts'

export type Written = {
  change: Change
  /** The operations that the change leaves out, by their index. The caller decides whether to apply the rest. */
  refused: Map<number, OperationRefusal>
}

/** The row or the words that an operation rewrites. Reordering has none, because its own order matters. */
const targetOf = (operation: Operation): RowRef | BlockSpan | null =>
  operation.type === 'kind'
    ? operation.of
    : 'entry' in operation && operation.type !== 'reorder'
      ? operation.entry
      : null

const isMove = ([, one]: [number, Operation]): boolean =>
  one.type === 'move' || (one.type === 'set' && one.changes.due !== undefined)

/**
 * The indexes of the operations, with those of each block together and from its last entry to its first: a new tail
 * then moves no entry that is still to be written. Moves go from the first, so that items keep their order.
 */
function inWritingOrder(copy: WorkingCopy, operations: readonly Operation[]): [number, Operation][] {
  const startOf = (operation: Operation): number => {
    const target = targetOf(operation)
    if (target === null || !('kind' in target)) return target?.start ?? 0
    if (target.kind === 'cost') return target.index
    return target.span?.start ?? listedIn(copy.first.plan, target)[target.index]?.start ?? 0
  }
  const groups = Map.groupBy(
    operations.entries(),
    ([index, operation]) => targetOf(operation)?.block ?? index,
  )
  return [...groups].flatMap(([block, group]) => {
    const keepsOrder =
      group.length === 1 ||
      (group.every(isMove) && typeof block === 'string' && copy.block(block)?.kind === 'cell')
    return keepsOrder ? group : group.toSorted(([, a], [, b]) => startOf(b) - startOf(a))
  })
}

/** A text with its reading. An editor has one already, and passes that. */
export const readText = (text: Text): ReadText => ({ ...text, ...makeReader()(text.front, text.blocks) })

/**
 * Brings the balance lines up to date, and returns the decision that they need. It comes last, because the change's
 * other `decisions` decide what counts.
 */
function followBalance(
  copy: WorkingCopy,
  written: readonly Operation[],
  stored: Decisions,
  decisions: Decisions,
): Decisions {
  const { first, blocks } = copy
  const adding = written.filter(
    (one) => (one.type === 'budget' || (one.type === 'add' && one.kind === 'cost')) && one.addsUp,
  )
  if (written.length === 0 || adding.length + balanceLines(first.plan).length === 0) return {}
  // Costs that the text had before may still repeat the tasks.
  const isFirstCost = first.plan.costs === undefined && adding.some(({ type }) => type === 'add')
  const answer: Decisions = decisionsOf(isFirstCost ? [{ about: 'costs', includeEntries: false }] : [])
  const front = { ...first.front, decisions: { ...stored, ...answer, ...decisions } }
  const text = { ...first, blocks, ...first.reread(front, blocks) }
  for (const step of balanceSteps(text, [first.plan], copy.newId, { addsMissing: adding.length > 0 }))
    copy.apply(step)
  return first.isWordsOnly ? {} : answer
}

/**
 * Writes the operations that are not `refused` yet, and adds to those. Null if one turned out wrong only at the end.
 * `stored` are the text's decisions, which `copy` has `pinned` to its words.
 */
function changeOf(
  copy: WorkingCopy,
  operations: readonly Operation[],
  refused: Map<number, OperationRefusal>,
  stored: Decisions,
  record: typeof recordChange,
): Change | null {
  const causes = new Map<ExpectedSum, number>()
  const answers: Decisions = {}
  for (const [index, operation] of inWritingOrder(copy, operations)) {
    const { length } = copy.expectedSums
    if (refused.has(index)) continue
    const isWritten = copy.attempt(() => {
      const refusal = runOperation(copy, operation, operations)
      if (refusal !== null) refused.set(index, refusal)
      return refusal === null
    })
    for (const sum of copy.expectedSums.slice(length)) causes.set(sum, index)
    if (isWritten) Object.assign(answers, renameNotes(copy, operation))
    if (isWritten && operation.type === 'costsInclude')
      setDecision(answers, { about: 'costs', includeEntries: operation.entries })
    // Words that only offered a row have none to drop.
    if (isWritten && operation.type === 'plain' && copy.block(operation.of.block)?.row === 'none')
      Object.assign(answers, dropProse(copy.first, operation.of.block, operation.of))
    if (isWritten && operation.type === 'drop' && operation.entry.kind !== 'cost' && operation.entry.span)
      Object.assign(answers, dropProse(copy.first, operation.entry.block, operation.entry.span))
  }
  const firstDerived = copy.steps.length
  followTotals(copy)
  renumberRows(copy)
  const ofEntries = decisionsAfter(copy)
  const sums = settleSums(copy, ofEntries)
  for (const [sum, refusal] of sums.refused) refused.set(causes.get(sum) ?? 0, refusal)
  if (sums.refused.size > 0) return null
  const decisions = { ...ofEntries, ...sums.decisions, ...answers }
  const written = operations.filter((_, index) => !refused.has(index))
  const held = record(copy, written, stored, changedSince(stored, decisions))
  const all = { ...followBalance(copy, written, stored, { ...decisions, ...held }), ...decisions }
  const { steps } = copy
  return {
    steps,
    decisions: { ...changedSince(stored, all), ...held },
    ...(firstDerived < steps.length && { firstDerived }),
  }
}

function writeWith(
  record: typeof recordChange,
  text: ReadText,
  operations: readonly Operation[],
  newId: () => BlockId,
): Written {
  const refused = new Map<number, OperationRefusal>()
  const { decisions: stored } = text.front
  const isFollowed = Object.values(stored ?? {}).some(reachesParts)
  const first = isFollowed ? { ...text, front: { ...text.front, decisions: pinned(stored) } } : text
  for (;;) {
    const change = changeOf(new WorkingCopy(first, newId), operations, refused, stored ?? {}, record)
    if (change !== null) return { change, refused }
  }
}

export const write = (text: ReadText, operations: readonly Operation[], newId: () => BlockId): Written =>
  writeWith(recordChange, text, operations, newId)

/** Writes one step of a merge, which records the lines itself, at its end (merge/lineDecisions.ts). */
export const writeInMerge = (
  text: ReadText,
  operations: readonly Operation[],
  newId: () => BlockId,
): Change => writeWith(() => ({}), text, operations, newId).change

/** The blocks of each block's line: itself, or the cells of its row. */
const linesByBlock = memoizeWeak(({ blocks }: ReadText) => {
  const lines = Map.groupBy(blocks, ({ id, cell }) => (cell ? `${cell.table} ${cell.row}` : id))
  return new Map([...lines.values()].flatMap((line) => line.map(({ id }) => [id, line] as const)))
})

const countsByBlock = memoizeWeak(({ plan: { goals, monthly, costs = [], budget } }: ReadText) => {
  // These are the budget or the target of an entry.
  const others = budget?.leftOut.filter(({ hasEntry, reason }) => !hasEntry && reason !== 'target') ?? []
  const sums = [...costs, ...others, ...(budget?.stated ? [budget.stated] : [])]
  return Map.groupBy([...goals, ...monthly, ...sums], ({ block }) => block)
})

/**
 * Whether the author must choose between `delete` and `drop`. Only a row that is its whole line (a goal or item block,
 * a table's row, a cost's own line), and shares it with no other row or sum, is simply deleted.
 */
export function isInRunningText(text: ReadText, row: RowRef): boolean {
  if (row.kind === 'cost') {
    const cost = costAt(text, row)
    return cost !== undefined && !fillsLine(text, cost)
  }
  const entry = entryIn(text, row)
  if (entry === null) return false
  const line = linesByBlock(text).get(row.block) ?? []
  const held = line.flatMap(({ id }) => countsByBlock(text).get(id) ?? [])
  return row.span !== undefined || held.length > 1 || !isOwnLine(entry)
}

/**
 * The cells that change if an operation moves an item to another month's row, for a preview; null if it does not.
 * `row` is the words of the cell's month.
 */
export function previewRowMove(
  text: ReadText,
  { entry: ref, changes, keepsSentence = false }: SetFields,
): (CellEdit & { row: string })[] | null {
  let count = 0
  const copy = new WorkingCopy(text, () => BlockId.parse(`preview-${count++}`))
  const entry = changes.due === undefined || ref.kind === 'cost' ? null : copy.entryAt(ref)
  if (entry === null || !moveToMonthRow(copy, entry, changes, { keepsSentence })) return null
  const before = new Map(text.text.blocks.map((block) => [block.id, block.text]))
  return [...copy.read().text.cells].flatMap(([{ id, text: words }, { holds, words: row }]) =>
    holds === 'tasks' && words !== (before.get(id) ?? '')
      ? { block: id, before: before.get(id) ?? '', text: words, row }
      : [],
  )
}

/** The blocks whose words an operation changes, for a preview. None if it is refused. */
export function previewEdits(text: ReadText, operation: SetFields): CellEdit[] {
  let count = 0
  const { change } = write(text, [operation], () => BlockId.parse(`preview-${count++}`))
  const before = new Map(text.blocks.map((block) => [block.id, block.text]))
  return applyToText(text, change).blocks.flatMap(({ id, text: words }) =>
    words === before.get(id) ? [] : { block: id, before: before.get(id) ?? '', text: words },
  )
}
