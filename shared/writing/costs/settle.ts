/** Reads the sums back after the last step, and stores a decision wherever the rules alone would not give what was meant. */
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { SumRole } from '#shared/plan/decisions/decision.ts'
import { setDecision, decidedBlocks, type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { decidedRole, type QuotedPart, rowDecision, sumDecision } from '#shared/plan/decisions/parts.ts'
import { overlap, quoteSpan, type Reading } from '#shared/reading/reader/entries.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import type { BlockSpan, OperationRefusal } from '../operations.ts'
import type { ExpectedSum, WorkingCopy } from '../change/workingCopy.ts'
import { type PlacedSum, sumsAt, sumsOfPlan } from './sums.ts'

const STORED_ROLES = {
  cost: 'counted',
  entry: 'counted',
  income: 'income',
  stated: 'stated',
  subtotal: 'subtotal',
  leftOut: 'leftOut',
  unclaimed: 'leftOut',
  uncounted: 'leftOut',
} as const satisfies Record<string, SumRole>

const isRight = ({ role }: PlacedSum, wanted: ExpectedSum['role']): boolean =>
  role === wanted ||
  (wanted === 'uncounted' && role !== 'cost') ||
  (wanted === 'unclaimed' && (role === 'entry' || role === 'income' || role === 'stated'))

const entriesByBlock = memoizeWeak(({ goals, monthly }: Plan) =>
  Map.groupBy([...goals, ...monthly], ({ block }) => block),
)

/** 发展会员50人：300元: the words of a new or renamed cost may also read as a goal or an item, which nobody meant. */
const newEntriesIn = (before: PlanReading, after: PlanReading, { line }: PlacedSum): QuotedPart[] =>
  line.blocks.flatMap(({ id }) =>
    entriesByBlock(before.plan).has(id) ? [] : (entriesByBlock(after.plan).get(id) ?? []),
  )

/** Whether a sum was the budget of an entry to which a label now gives another, or none. */
function isReplaced(copy: WorkingCopy, old: BlockSpan, after: PlanReading): boolean {
  const [{ first }, { block }] = [copy, old]
  if (!fieldsIn(copy.block(block)?.text ?? '').some(({ name }) => name === 'budget')) return false
  const [own] = sumsAt(first, old)
  const entriesOf = ({ plan }: PlanReading): Reading[] => entriesByBlock(plan).get(block) ?? []
  const value = own?.role === 'entry' ? own.sum.amount.value : NaN
  const entry = entriesOf(first).findLast(
    ({ amount, start }) => amount?.value === value && start <= old.start,
  )
  const words = entry && copy.passageNow({ block, ...quoteSpan(entry) })
  return entriesOf(after).some(
    (one) => words && one.amount?.value !== value && overlap(quoteSpan(one), words),
  )
}

/** The sums that are to stay what they were: those that a member has decided, and the costs. */
function unchanged(copy: WorkingCopy): ExpectedSum[] {
  const { plan, front } = copy.first
  const judged = decidedBlocks(front.decisions)
  if (copy.steps.length === 0 || (plan.budget === undefined && judged.size === 0)) return []
  return sumsOfPlan(copy.first).flatMap(({ sum, words, role }): ExpectedSum[] => {
    const decided = judged.has(sum.block) ? decidedRole(sum, front.decisions) : undefined
    const kept = { words, since: 0, isOptional: true }
    if (decided === undefined) return role === 'cost' ? [{ ...kept, role }] : []
    return [{ ...kept, role: decided === 'counted' ? 'entry' : decided, isDecision: true }]
  })
}

/** A decision about one sum may put the costs beside it in doubt, as when two counted lines look like a group's. */
function keptCosts({ first, blocks }: WorkingCopy, before: PlanReading, decisions: Decisions): Decisions {
  const { costs = [] } = before.plan
  const { budget } = first.reread({ ...first.front, decisions }, blocks).plan
  const doubted = (budget?.leftOut ?? []).filter(
    ({ block, start, isDecided }) =>
      !isDecided && costs.some((cost) => cost.block === block && cost.start === start),
  )
  return decisionsOf(doubted.map((sum) => sumDecision(sum, 'counted')))
}

/** `entries` are the change's other decisions. `refused` are the expectations that cannot be met. */
export function settleSums(
  copy: WorkingCopy,
  entries: Decisions,
): { decisions: Decisions; refused: Map<ExpectedSum, OperationRefusal> } {
  const { first, blocks, expectedSums } = copy
  const all = [...unchanged(copy), ...expectedSums]
  const [decisions, refused] = [{} as Decisions, new Map<ExpectedSum, OperationRefusal>()]
  if (all.length === 0) return { decisions, refused }
  const stored = { ...first.front.decisions, ...entries }
  const text =
    Object.keys(entries).length === 0
      ? copy.read()
      : first.reread({ ...first.front, decisions: stored }, blocks)
  // A later expectation of the same sum replaces an earlier one.
  const wanted = new Map<PlacedSum, ExpectedSum>()
  for (const one of all) {
    const [now] = sumsAt(text, copy.passageNow(one.words, one.since))
    if (now) wanted.set(now, one)
    else if (!one.isOptional && one.role !== 'unclaimed' && copy.block(one.words.block))
      refused.set(one, 'needsAmount')
  }
  const stated = [...wanted].findLast(([, { role, isOptional }]) => role === 'stated' && !isOptional)?.[0]
  for (const other of stated ? sumsOfPlan(text) : []) {
    const role = wanted.get(other)?.role ?? decidedRole(other.sum, stored)
    if (other === stated || role !== 'stated') continue
    // A plan has one total budget. The rules could count the former one, if it reads like a cost.
    wanted.delete(other)
    setDecision(decisions, sumDecision(other.sum, other.shape === 'plain' ? 'leftOut' : null))
  }
  for (const [now, one] of wanted) {
    const { isDecision, isOptional } = one
    const isOld =
      one.role === 'entry' && isOptional && now.role !== 'entry' && isReplaced(copy, one.words, text)
    const role = isOld ? null : one.role
    const rivals = role === 'cost' && !isDecision && !isOptional ? newEntriesIn(first, text, now) : []
    const isRead = isRight(now, role) || (isOptional && now.role === 'entry')
    if (!isDecision && isRead && rivals.length === 0) continue
    if (first.isWordsOnly && !isOptional && role !== null) refused.set(one, 'notSuggestible')
    setDecision(decisions, sumDecision(now.sum, role && STORED_ROLES[role]))
    for (const entry of rivals) setDecision(decisions, rowDecision(entry, 'dropped'))
  }
  if (expectedSums.some(({ isDecision }) => isDecision))
    Object.assign(decisions, keptCosts(copy, text, { ...stored, ...decisions }))
  return { decisions, refused }
}
