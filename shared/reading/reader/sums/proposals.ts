/** The role that each sum has by its own words and place, or by a member's decision. */
import { planRange } from '#shared/plan/calendar/spans.ts'
import { times } from '#shared/plan/numbering/numerals.ts'
import type { SumRole } from '#shared/plan/decisions/decision.ts'
import { decidedBlocks, decisionOn, type Decisions } from '#shared/plan/decisions/decisions.ts'
import { decidedRole, reasonToAsk, refOfSum, rowState } from '#shared/plan/decisions/parts.ts'
import type { Amount, Goal, Period, Plan } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { hasOwnField, type Reading } from '../fields/spans.ts'
import { markerLength } from '../items/proseTask.ts'
import { startsWithListMarker } from '../items/routine.ts'
import { lineRowOf } from '../items/rowOfLine.ts'
import { sentencesIn } from '../text/clauses.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { balanceLabelOf } from './balanceLabels.ts'
import type { Claims } from './claims.ts'
import { costOf } from './entryCost.ts'
import { sumShapeOf } from './found.ts'
import { isNameAndPrice, type SumLine } from './lines.ts'
import { paymentsIn } from './rates.ts'
import { timesPaid } from './repeats.ts'
import { hasPeriod, isOtherTime, limitsAllSpending } from './stated.ts'

type Found = SumLine['sums'][number]

export type SumAccount = {
  found: Found
  line: SumLine
  /** In the plan's currency if its words name none. */
  amount: Amount
  role: SumRole
  /** Why it is left out. */
  reason: string
  isDecided: boolean
  /** A member's answer does not hold any more, so it is left out until she answers again. */
  isAsked: boolean
  /** The entries that the rules gave it to, and those of them that keep it. A counted sum without any is a cost. */
  claimants: readonly Reading[]
  entries: readonly Reading[]
  /** The goal whose target it is. */
  goal: Goal | undefined
  /** The goal or task that its line is. That row's amount is what its line's counted sums come to. */
  row: Reading | undefined
  parts?: Amount
}

type Proposal = Pick<SumAccount, 'role' | 'reason'>

const COUNTED: Proposal = { role: 'counted', reason: '' }
const INCOME: Proposal = { role: 'income', reason: '' }
const SUBTOTAL: Proposal = { role: 'subtotal', reason: '' }
const leftOut = (reason: string): Proposal => ({ role: 'leftOut', reason })

/** Outside a budget section, a priced line counts only where the plan lists its work. */
const WORK_SECTIONS = new Set(['measures', 'schedule', 'organisation', undefined])

/** Whether a line outside a budget section is undated work with its price. */
function isPricedWork(
  { isSpent, isLabelled }: Found,
  { blocks: [block], sums, section, isRow }: SumLine,
): boolean {
  if (!isSpent || block === undefined) return false
  if (isRow || isLabelled) return true
  const isListed = block.kind === 'listItem' || block.kind === 'heading' || startsWithListMarker(block.text)
  return isListed && WORK_SECTIONS.has(section?.kind) && sums.filter(({ whole }) => !whole).length === 1
}

/** The role of a sum that no entry has as its budget. `hasEntry` is about its line. */
function propose(found: Found, line: SumLine, hasEntry: boolean, period: Period): Proposal {
  const { shape, sum } = found
  if (balanceLabelOf(sum.title)) return SUBTOTAL
  if (line.topic === 'income' || line.topic === 'past') return leftOut(line.topic)
  const isTotal = shape === 'total' || shape === 'overall'
  if (isTotal && period.from !== null && isOtherTime(toSimplified(sum.title), period)) return leftOut('past')
  if (shape === 'total' && line.topic === 'none' && !line.isRow && hasPeriod(toSimplified(sum.title)))
    return leftOut('overall')
  if (line.topic === 'none' && isOwnLimit(found, line)) return leftOut('overall')
  if (shape === 'total' || shape === 'subtotal' || shape === 'part') return SUBTOTAL
  if (shape !== 'plain') return leftOut(shape)
  const isCost = line.topic === 'budget' ? !(hasEntry && line.isRow) : !hasEntry && isPricedWork(found, line)
  return isCost && (found.overrules ?? found).sum.title !== '' ? COUNTED : leftOut('unclear')
}

/** Whether a member made this entry, or confirmed it. The account then never removes it. */
export const isAuthored = (entry: Reading, { blocks }: SumLine, decisions: Decisions): boolean =>
  isMarked(entry) ||
  rowState(entry, decisions) === 'kept' ||
  hasOwnField(blocks.find(({ id }) => id === entry.block)?.text ?? '', entry)

/** 妇女节活动：3000元 in a budget section is a cost, although its words give a month. */
export const isBudgetLine = (entry: Reading, line: SumLine, decisions: Decisions): boolean =>
  line.topic === 'budget' &&
  !line.isRow &&
  'task' in entry &&
  entry.source === 'prose' &&
  sentencesIn(line.blocks[0]?.text ?? '').length <= line.sums.length &&
  !isAuthored(entry, line, decisions)

/** 上述活动合计4万元 is no work's budget, even where the import took its line for an item. */
const isTotalOfSection = (found: Found, { topic, isRow, sums }: SumLine): boolean =>
  topic === 'budget' &&
  !isRow &&
  found === sums[0] &&
  (found.shape === 'total' || found.shape === 'subtotal') &&
  /计|計|total/iu.test(found.sum.title)

/** 活动经费控制在3万元以内, as a line of its own, names no work, even where the import took it for an item. */
function isOwnLimit({ shape, sum, isLabelled }: Found, { blocks: [block], isRow }: SumLine): boolean {
  if (isRow || isLabelled || block === undefined || (shape !== 'total' && shape !== 'overall')) return false
  const { text } = block
  return (
    limitsAllSpending(toSimplified(sum.title), sum.amount) &&
    text.startsWith(sum.title, markerLength(text)) &&
    !/\p{L}/u.test(text.slice(sum.start + sum.quote.length))
  )
}

/** A rate for a period is paid in each of its task's months, or else of the plan's. Any other stays a rate. */
function paidInAll(amount: Amount, row: Reading | undefined, plan: Plan): Amount {
  if (amount.per === undefined) return amount
  const range = planRange(plan)
  const task = row && 'task' in row ? row : undefined
  const months = task?.months.length || (range ? range.to - range.from + 1 : 0)
  const count = (task && timesPaid(task, amount.per, range)) ?? paymentsIn(months, amount.per)
  if (count === null) return amount
  return {
    ...withoutRate(amount),
    value: times(amount.value, count),
    valueMax: amount.valueMax && times(amount.valueMax, count),
  }
}

/** The role of a sum in a line that is known to be a row. Undefined leaves it to the rules for any line. */
function proposeInRow(
  { shape }: Found,
  line: SumLine,
  amount: Amount,
  row: Reading | undefined,
  goal: Goal | undefined,
): Proposal | undefined {
  if (line.topic === 'past') return undefined
  if (goal && line.row === 'goal') return leftOut('target')
  if (shape === 'part') return SUBTOTAL
  const isPrice = (shape === 'plain' || shape === 'rate') && amount.per === undefined
  if (shape === 'income' || (line.row === 'income' && (isPrice || shape === 'unclear'))) return INCOME
  if (isPrice && (row || line.row === 'cost')) return COUNTED
  return row ? leftOut(shape) : undefined
}

/** In a typed sentence that is no row, other sums are only its words, and need no answer. */
const mayBeCounted = ({ isSpent, shape }: Found): boolean =>
  shape === 'plain'
    ? isSpent
    : shape === 'total' || shape === 'subtotal' || shape === 'overall' || shape === 'part'

/** A member who counts a rate says that it is paid once: 每年500元. */
const withoutRate = ({ per: _per, ...amount }: Amount): Amount => amount

export function openAccounts(
  plan: Plan,
  lines: readonly SumLine[],
  claims: Claims,
  currency: string,
  decisions: Decisions,
): SumAccount[] {
  const judged = decidedBlocks(decisions)
  const withItems = new Set(lines.length === 0 ? [] : plan.monthly.map(({ block }) => block))
  const proposalFor = (
    found: Found,
    line: SumLine,
    entry: Reading | undefined,
    goal: Goal | undefined,
  ): Proposal => {
    const cost = entry && costOf(entry, plan)
    const isRate = cost === 'rate' || (found.shape === 'rate' && entry?.doubt?.reason === 'partial')
    if (cost === 'words' && found.shape === 'partial') return leftOut('partial')
    if (typeof cost === 'string') return leftOut(isRate ? 'rate' : 'unclear')
    if (cost !== undefined) return COUNTED
    if (claims.repeats.has(found) && line.topic !== 'budget') return SUBTOTAL
    const hasEntry = line.blocks.some(({ id }) => withItems.has(id))
    const own = propose(found, line, hasEntry, plan.period)
    const isInCosts =
      line.section !== undefined &&
      decisionOn({ about: 'section', block: line.section.block }, decisions)?.hasCosts === true
    if (isInCosts && own.reason === 'unclear' && !goal && !hasEntry && isNameAndPrice(line)) return COUNTED
    const isTarget = goal && (line.topic !== 'budget' || isAuthored(goal, line, decisions))
    return isTarget && own.reason !== 'overall' && found.shape !== 'total' ? leftOut('target') : own
  }
  return lines.flatMap((line) =>
    line.sums.map((found): SumAccount => {
      const { sum } = found
      const row = claims.rows.get(line)
      const [claimants = [], goal] = [row ? [] : claims.budgets.get(found), claims.targets.get(found)]
      const asked = judged.has(sum.block) ? reasonToAsk(refOfSum(sum), decisions) : undefined
      const decided = judged.has(sum.block) && !asked ? decidedRole(sum, decisions) : undefined
      const isTaken = (entry: Reading): boolean =>
        isBudgetLine(entry, line, decisions) ||
        balanceLabelOf(sum.title) !== undefined ||
        (isTotalOfSection(found, line) && !isAuthored(entry, line, decisions)) ||
        (decided === undefined && isOwnLimit(found, line) && !isAuthored(entry, line, decisions)) ||
        (decided !== undefined && decided !== 'counted')
      const entries = claimants.filter((entry) => !isTaken(entry))
      const written =
        sum.amount.unit === '' && currency !== '' ? { ...sum.amount, unit: currency } : sum.amount
      const amount = line.row ? paidInAll(written, row, plan) : written
      const isIncome =
        entries.length === 0 && line.blocks.some((one) => one.id === sum.block && lineRowOf(one) === 'income')
      // The income is added up from its lines, so its own total needs no answer.
      const totalsIncome =
        isIncome && [found.shape, sumShapeOf(sum.title)].some((one) => one === 'total' || one === 'subtotal')
      const byRow = totalsIncome
        ? leftOut('income')
        : isIncome && line.isRow
          ? INCOME
          : line.row && (row || entries.length === 0) && proposeInRow(found, line, amount, row, goal)
      const isWords = line.isProse === true && !asked && entries.length === 0 && !mayBeCounted(found)
      const { role, reason } =
        asked || isWords ? leftOut(asked ?? 'unclear') : byRow || proposalFor(found, line, entries[0], goal)
      return {
        found,
        line,
        claimants,
        entries: row && (decided ?? role) === 'counted' ? [row] : entries,
        goal: row ? undefined : goal,
        row,
        amount:
          decided === 'counted' || decided === 'income' || decided === 'stated'
            ? withoutRate(amount)
            : amount,
        role: decided ?? role,
        reason: reason || 'unclear',
        isAsked: asked !== undefined,
        isDecided:
          decided !== undefined ||
          totalsIncome ||
          isWords ||
          (goal !== undefined &&
            reason === 'target' &&
            (line.row === 'goal' || isAuthored(goal, line, decisions))),
      }
    }),
  )
}
