/**
 * Gives every sum of the text one role: it is counted, the stated budget, a subtotal, or left out. The rules only
 * propose one, and a member's decision replaces it (RULES R14).
 */
import { endOfWords, tailsIn, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Budget, Goal, Plan, Sum, TotalSum } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { decisionOn, type Decisions } from '#shared/plan/decisions/decisions.ts'
import { overlap, quoteSpan, type Reading } from '../fields/spans.ts'
import { withCheckedBalance } from './balance.ts'
import { claimsOf } from './claims.ts'
import { isDoubtful } from '../fields/doubts.ts'
import { costOf } from './entryCost.ts'
import type { FoundSum } from './found.ts'
import { linesWithSums, type SumLine, type SumText, withoutDuplicates } from './lines.ts'
import { doubtMixedList } from './mixedList.ts'
import { totalOf } from './rowSums.ts'
import { isEqualByValue } from '../items/readerState.ts'
import { type SumAccount, isAuthored, isBudgetLine, openAccounts } from './proposals.ts'
import {
  checkTotals,
  doubtByTotals,
  doubtLimits,
  doubtOverall,
  doubtProseBesideRows,
  findGroupTotals,
  findStated,
  promoteGrandTotal,
} from './totals.ts'
import { wholeTitle } from './wholeTitle.ts'

/** 5000元，其中奖品2000元: the parts of a counted sum are not counted again, but those of a total are its costs. */
function settleParts(accounts: readonly SumAccount[]): void {
  let counted: FoundSum | undefined
  for (const account of accounts) {
    const { found, role, isDecided, entries } = account
    if (found.whole && found.whole === counted && !isDecided && entries.length === 0)
      account.role = 'subtotal'
    else if (role === 'counted' && !found.whole) counted = found
  }
}

/** 每人50元（经费：2000元）: once a cost's own budget counts, the rate in its words needs no answer. */
function settleOverruled(accounts: readonly SumAccount[], { dropped = [] }: Plan): void {
  const former = Map.groupBy(dropped, ({ block }) => block)
  for (const [at, { found, role, entries }] of accounts.entries()) {
    const last = accounts[at - 1]
    if (role !== 'counted' || entries.length > 0 || last?.role !== 'leftOut') continue
    const sums = [last.found.sum, found.sum]
    const wasOneTask =
      found.isLabelled &&
      last.found.shape === 'rate' &&
      former
        .get(found.sum.block)
        ?.some(({ block, quote }) => sums.every((sum) => sum.block === block && quote.includes(sum.quote)))
    if ((found.overrules || wasOneTask) && !last.isDecided && last.entries.length === 0)
      last.role = 'subtotal'
  }
}

const withoutBudget = memoizeWeak((entry: Reading): Reading => {
  const { words: { budget: _words, ...words } = {}, amount: _amount, ...rest } = entry
  const kept = {
    ...(Object.keys(words).length > 0 && { words }),
    doubt: isDoubtful(entry) ? null : entry.doubt,
  }
  return 'task' in rest ? { ...rest, ...kept, amount: null } : { ...rest, ...kept }
})

/** The 40人 of a cost of 300元×40人 is no goal. */
const isFactorOf = (cost: Sum, goal: Goal): boolean =>
  !goal.amount &&
  overlap(quoteSpan(goal), quoteSpan(cost)) &&
  cost.quote.split(/\s*[×xX*＊]\s*/u).includes(`${goal.value}${goal.unit}`)

/** A row costs what the counted sums of its line come to. */
function setCost(
  row: Reading,
  accounts: readonly SumAccount[],
  corrected: Map<Reading, Reading | null>,
): void {
  const counted = accounts.filter(({ role, entries }) => role === 'counted' && entries.length > 0)
  const amount = totalOf(counted.map((one) => one.amount))
  if (isEqualByValue(amount, row.amount ?? null)) return
  corrected.set(row, { ...withoutBudget(row), ...(amount && { amount }) })
}

/** What the account makes of the entries that it changes; null for one that was only a misread sum. */
function correctedEntries(
  plan: Plan,
  accounts: readonly SumAccount[],
  decisions: Decisions,
): Map<Reading, Reading | null> {
  const corrected = new Map<Reading, Reading | null>()
  const goals = Map.groupBy(plan.goals, ({ block }) => block)
  for (const {
    found,
    claimants,
    entries,
    goal,
    role,
    reason,
    line,
    isDecided,
    isAsked,
    amount,
  } of accounts) {
    const factor =
      role === 'counted' && entries.length === 0
        ? goals.get(found.sum.block)?.find((one) => isFactorOf(found.sum, one))
        : undefined
    if (factor && !isAuthored(factor, line, decisions)) corrected.set(factor, null)
    // Among the costs, a sum that may be the total budget is no goal either.
    const isMoney = role !== 'leftOut' || (reason === 'overall' && line.topic === 'budget' && !isDecided)
    // A goal with a budget of its own stays, since that is counted for it.
    const isMisread = goal && !goal.amount && isMoney && entries.length === 0
    if (isMisread && !(isDecided ? isMarked(goal) : isAuthored(goal, line, decisions)))
      corrected.set(goal, null)
    for (const entry of claimants) {
      if (!entries.includes(entry))
        corrected.set(entry, isBudgetLine(entry, line, decisions) ? null : withoutBudget(entry))
      else if (isAsked && typeof costOf(entry, plan) !== 'string')
        corrected.set(entry, {
          ...entry,
          doubt: { reason: 'unclear-sum', readings: [entry.words?.budget ?? found.sum.quote] },
        })
      else if (isDecided && typeof costOf(entry, plan) === 'string')
        corrected.set(entry, { ...entry, amount, doubt: isDoubtful(entry) ? null : entry.doubt })
    }
  }
  for (const [row, own] of Map.groupBy(accounts, (one) => one.row)) if (row) setCost(row, own, corrected)
  return corrected
}

const sumOf = ({ found: { sum }, amount }: SumAccount): Sum =>
  amount === sum.amount ? sum : { ...sum, amount }
const totalSumOf = (account: SumAccount): TotalSum =>
  account.parts ? { ...sumOf(account), parts: account.parts } : sumOf(account)

/** The title of a partly read sum may have the start of its value: 饮水：每桶, Hall: 1. */
const START_OF_VALUE = /[:：]\s*[每\d−].{0,4}$/u

const withoutEnd = (words: string): string => words.slice(0, endOfWords(words))

/**
 * An entry that a member made a cost gives it its words, which other labels or sums may part from its budget. The found
 * title stays in the account, because decisions are stored under it.
 */
function costWithTitle(account: SumAccount, { dropped = [], goals, monthly }: Plan): Sum {
  const sum = sumOf(account)
  const text = account.line.blocks.find(({ id }) => id === sum.block)?.text ?? ''
  const before = text.slice(0, sum.start)
  const own = account.found.isLabelled ? dropped.filter(({ block }) => block === sum.block) : []
  // A quote's closing punctuation follows its labels, and so the sum.
  const nearest = own.findLast((one) => before.includes(withoutEnd(withoutLabelled(one.quote))))
  const quote = (own.length === 1 ? own[0] : nearest)?.quote ?? ''
  // What follows the budget's label may be the next row.
  const tail = tailsIn(quote).find(({ fields }) => fields.some(({ name }) => name === 'budget'))
  const words = withoutLabelled(quote.slice(0, tail?.isBracketed ? tail.end : undefined))
  const name = account.line.isRow ? '' : account.found.overrules?.sum.title.replace(START_OF_VALUE, '')
  if (words === '') {
    const title = name || wholeTitle(sum, text)
    return title === sum.title ? sum : { ...sum, title }
  }
  const hasNeighbour = [...goals, ...monthly].some(
    ({ block, title = '' }) =>
      block === sum.block && title !== '' && sum.title.includes(title) && !words.includes(title),
  )
  // The found title starts after the previous sum, so it may be only the end of the words: at $5 each, for 40 people.
  const isCut =
    sum.title === '' ||
    account.line.sums.some(
      ({ sum: one }) => one.block === sum.block && one.start < sum.start && words.includes(one.quote),
    )
  const isNamed = sum.title.includes(words) || (words.includes(sum.title) && !isCut)
  const endsInLabel = /[（(][^)）]*$/u.test(sum.title)
  return isNamed && !hasNeighbour && !endsInLabel ? sum : { ...sum, title: withoutEnd(words) }
}

function budgetOf(accounts: readonly SumAccount[], decisions: Decisions): Budget {
  const byRole = Map.groupBy(accounts, ({ role }) => role)
  const [stated] = byRole.get('stated') ?? []
  const includeEntries = decisionOn({ about: 'costs' }, decisions)?.includeEntries
  return {
    stated: stated ? totalSumOf(stated) : null,
    subtotals: (byRole.get('subtotal') ?? []).map(totalSumOf),
    leftOut: (byRole.get('leftOut') ?? []).map((one) => ({
      ...sumOf(one),
      reason: one.reason,
      isDecided: one.isDecided,
      hasEntry: one.entries.length > 0,
    })),
    costsIncludeEntries: includeEntries ?? null,
  }
}

/** A task may have its budget from a column or from an old correction, and then keeps that. */
function withoutNeedlessOffers({ monthly }: Plan, lines: readonly SumLine[]): readonly SumLine[] {
  if (!lines.some(({ isOffer }) => isOffer)) return lines
  const priced = new Set(
    monthly.flatMap(({ block, amount, words }) => (amount || words?.budget ? block : [])),
  )
  return lines.filter(({ isOffer, blocks }) => !isOffer || !blocks.some(({ id }) => priced.has(id)))
}

/** Every sum of the text in order, with its role. */
export function sumAccountsOf(plan: Plan, text: SumText, decisions: Decisions = {}): SumAccount[] {
  const lines = withoutNeedlessOffers(plan, linesWithSums(plan, text))
  const claims = claimsOf(plan, lines, withoutDuplicates(text))
  const all = openAccounts(plan, lines, claims, text.conventions.currency, decisions)
  const accounts = all.filter(({ isAsked, isDecided, line }) => !isAsked && (isDecided || !line.isOffer))
  findStated(accounts, plan.period)
  settleParts(accounts)
  doubtLimits(accounts)
  const scopes = [...Map.groupBy(accounts, ({ line }) => line.scope).values()]
  for (const scope of scopes) doubtProseBesideRows(scope)
  for (const scope of scopes) findGroupTotals(scope)
  for (const scope of scopes) doubtOverall(scope)
  for (const scope of scopes) doubtMixedList(scope)
  for (const scope of scopes) checkTotals(scope, accounts)
  for (const scope of scopes) doubtByTotals(scope)
  promoteGrandTotal(accounts)
  settleOverruled(all, plan)
  return all
}

/** The plan with its `costs` and `budget`, and with its entries as the account leaves them. */
export function withSums(plan: Plan, text: SumText, decisions: Decisions = {}): Plan {
  const accounts = sumAccountsOf(plan, text, decisions)
  const corrected = correctedEntries(plan, accounts, decisions)
  const correct = <T extends Reading>(entries: T[]): T[] =>
    corrected.size === 0
      ? entries
      : entries.flatMap((one) => (corrected.has(one) ? ((corrected.get(one) as T | null) ?? []) : one))
  const others = accounts.filter(({ role, entries }) => role !== 'counted' || entries.length === 0)
  const costs = others.filter(({ role }) => role === 'counted').map((one) => costWithTitle(one, plan))
  const income = others.filter(({ role }) => role === 'income').map((one) => costWithTitle(one, plan))
  const accounted: Plan = {
    ...plan,
    goals: correct(plan.goals),
    monthly: correct(plan.monthly),
    ...(costs.length > 0 && { costs }),
    ...(income.length > 0 && { income }),
    ...(others.length > 0 && { budget: budgetOf(others, decisions) }),
  }
  return withCheckedBalance(accounted, decisions)
}
