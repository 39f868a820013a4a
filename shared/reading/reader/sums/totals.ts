/**
 * Checks totals against the costs that they cover, and finds the plan's own total among them.
 * A total that differs has their sum as `parts`. If it agrees only with the unclear sums among them, those are
 * counted.
 */
import { type Amount, ceilingOf, type Period } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { isNamedCost } from '../phrases/knownCost.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { currencyKey } from '../values/currencies.ts'
import { namesSpending } from './lines.ts'
import type { SumAccount } from './proposals.ts'
import { add } from './add.ts'
import {
  hasLimitOrTotal,
  hasPeriod,
  isOtherTime,
  namesOnlyLimit,
  namesOverall,
  statedRanks,
} from './stated.ts'
import { wholeTitle } from './wholeTitle.ts'

export const valueOf = ({ amount }: SumAccount): number => ceilingOf(amount)
const totalOf = (accounts: readonly SumAccount[]): number => sum(accounts.map(valueOf))
const amountsOf = (accounts: readonly SumAccount[]): Amount[] => accounts.map(({ amount }) => amount)
/** 约 allows for rounding by this share. */
const ROUNDING = 0.1

function agrees({ amount }: SumAccount, parts: readonly SumAccount[]): boolean {
  const difference = totalOf(parts) - ceilingOf(amount)
  const slack = amount.comparator === 'about' ? amount.value * ROUNDING : 0
  return parts.length > 0 && (amount.comparator === '<=' ? difference <= 0 : Math.abs(difference) <= slack)
}

export function leaveOut(account: SumAccount, reason: string): void {
  account.role = 'leftOut'
  account.reason = reason
}

/** Marks the sums that a sentence calls the plan's budget. Those that disagree are left for the author. */
export function findStated(accounts: readonly SumAccount[], period: Period): void {
  const ranksIn = ({ blocks, topic }: SumAccount['line'], text: string): Map<number, number> =>
    statedRanks(
      { text, isItem: blocks[0]?.kind === 'monthlyItem', isInBudgetSection: topic === 'budget' },
      period,
    )
  const ranksOfLine = memoizeWeak((line: SumAccount['line']) =>
    ranksIn(line, line.blocks.map(({ text }) => text).join(' ')),
  )
  const rankOf = ({ found, line, amount, isDecided, entries }: SumAccount): number | undefined => {
    const isOther =
      ['plain', 'part', 'rate', 'partial'].includes(found.shape) || ['income', 'past'].includes(line.topic)
    if (isDecided || entries.length > 0 || isOther) return undefined
    const isInBudgetSection = line.topic === 'budget'
    const hasUnit = /[^\d\s,.]/u.test(found.sum.quote)
    const ranks = hasUnit
      ? ranksOfLine(line)
      : ranksIn(line, `${found.sum.title} ${amount.value}${amount.unit}`)
    const title = toSimplified(found.sum.title)
    const isOverall =
      isInBudgetSection && found.shape === 'overall' && namesOverall(title) && !isOtherTime(title, period)
    return ranks.get(ceilingOf(amount)) ?? (isOverall ? 2 : undefined)
  }
  const ranked = accounts.flatMap((account) => {
    const rank = account.isDecided && account.role === 'stated' ? -1 : rankOf(account)
    return rank === undefined ? [] : { account, rank }
  })
  const best = Math.min(...ranked.map(({ rank }) => rank))
  const likeliest = ranked.flatMap(({ account, rank }) => (rank === best ? account : []))
  const stated = new Set(likeliest.map(valueOf)).size === 1 ? likeliest[0] : undefined
  for (const { account } of ranked) {
    if (account === stated) account.role = 'stated'
    else if (stated && valueOf(account) === valueOf(stated)) account.role = 'subtotal'
    // 费用合计 under a list is that list's total, whatever the plan's budget is.
    else if (!(stated && account.role === 'subtotal')) {
      leaveOut(account, 'overall')
      account.isDecided = false
    }
  }
}

const MAX_GROUP = 100

function takeWhile<T>(list: readonly T[], test: (one: T) => boolean): T[] {
  const end = list.findIndex((one) => !test(one))
  return list.slice(0, end < 0 ? undefined : end)
}

/**
 * A cost that heads lines of another style is their total if it equals them: （一）文体 5000 / 1、春游 3000 / 2、棋赛 2000.
 * If it does not, it may still include them.
 */
export function findGroupTotals(scope: readonly SumAccount[]): void {
  // Lines that are left out still show the list's structure.
  const listed = scope.filter(
    ({ found, role }) => role === 'counted' || (found.shape === 'plain' && !found.whole),
  )
  for (let at = listed.length - 2; at >= 0; at--) {
    const head = listed[at]
    if (head?.role !== 'counted' || head.isDecided || head.entries.length > 0) continue
    const next = takeWhile(
      listed.slice(at + 1, at + MAX_GROUP),
      ({ found }) => found.style !== head.found.style,
    )
    // The last group may be followed by lines of a higher level.
    const alike = takeWhile(next, ({ found }) => found.style === next[0]?.found.style)
    const own = next.filter(({ line }) => line.section === head.line.section)
    const readings = [own, next, alike].map((lines) => lines.filter(({ role }) => role === 'counted'))
    const isHeading = head.line.blocks[0]?.kind === 'heading'
    const hasGroup = isHeading
      ? own.length > 0
      : alike.filter((one) => own.includes(one) && one.entries.length === 0).length > 1
    if (readings.some((parts) => parts.length > 0 && totalOf(parts) === valueOf(head))) head.role = 'subtotal'
    // A sum with its own working includes no other line.
    else if (hasGroup && !/[×x*＊].*[=＝]/u.test(head.found.sum.quote)) leaveOut(head, 'unclear')
  }
}

const isTotal = ({ found, role }: SumAccount): boolean =>
  (found.shape === 'total' || found.shape === 'subtotal') && (role === 'subtotal' || role === 'stated')

/** The sets of counted sums that the total at `index` may cover, the likeliest first. */
function partsOf(
  scope: readonly SumAccount[],
  index: number,
  isPart: (one: SumAccount) => boolean,
): SumAccount[][] {
  const currency = currencyKey(scope[index]?.amount.unit ?? '')
  const counted = (from: number, to?: number): SumAccount[] =>
    scope.slice(from, to).filter((one) => isPart(one) && currencyKey(one.amount.unit) === currency)
  const previous = scope.findLastIndex((one, at) => at < index && isTotal(one))
  const previousTotal = scope.findLastIndex(
    (one, at) => at < index && isTotal(one) && one.found.shape === 'total',
  )
  const next = scope.findIndex((one, at) => at > index && isTotal(one))
  const [above, below] = [counted(previous + 1, index), counted(index + 1, next < 0 ? undefined : next)]
  const inLine = above.filter(({ line }) => line === scope[index]?.line)
  const inSection = above.filter(({ line }) => line.section === scope[index]?.line.section)
  const wide = [counted(previousTotal + 1, index), counted(0)]
  const narrow = [inLine, inSection, above, below]
  const isWide = scope[index]?.found.shape === 'total' && inLine.length === 0
  return (isWide ? [...wide, ...narrow] : [...narrow, ...wide]).filter(({ length }) => length > 0)
}

const isCounted = ({ role }: SumAccount): boolean => role === 'counted'
export const isOwnCost = (one: SumAccount): boolean => isCounted(one) && one.entries.length === 0
/** A cost that a member said repeats a row's budget is still a part of its list's total. */
const isListed = (one: SumAccount): boolean =>
  isCounted(one) || (one.role === 'subtotal' && one.isDecided && one.found.shape === 'plain')

/** Whether the lines just above or below a sum add up to it. A single line does only if it is of another level. */
function addsUpNeighbours(one: SumAccount, scope: readonly SumAccount[]): boolean {
  const at = scope.indexOf(one)
  const sides = [scope.slice(Math.max(0, at - MAX_GROUP), at).reverse(), scope.slice(at + 1, at + MAX_GROUP)]
  return sides.some((side) => {
    let total = 0
    return side.filter(isListed).some((next, index) => {
      total = sum([total, valueOf(next)])
      return total === valueOf(one) && (index > 0 || next.found.style !== one.found.style)
    })
  })
}

/** Finds the lines that a wrong total should add up. One answer stands for a repeat and for a subtotal, which is no such line. */
function lineFinder(scope: readonly SumAccount[], all: readonly SumAccount[]): (one: SumAccount) => boolean {
  const budgets = all.filter((one) => isCounted(one) && one.entries.length > 0)
  const isRepeat = memoizeWeak(
    (one: SumAccount): boolean =>
      budgets.length > 0 &&
      (!addsUpNeighbours(one, scope) ||
        (budgets.some((budget) => valueOf(budget) === valueOf(one)) &&
          scope.every((other) => !isListed(other) || other.found.style === one.found.style))),
  )
  return (one) => isCounted(one) || (isListed(one) && isRepeat(one))
}

const isDismissed = ({ role, isDecided }: SumAccount): boolean => role === 'leftOut' && isDecided
const mayCount = (one: SumAccount): boolean =>
  isCounted(one) ||
  (one.role === 'leftOut' &&
    one.reason === 'unclear' &&
    !one.isDecided &&
    one.entries.length === 0 &&
    one.found.sum.title !== '' &&
    !one.found.whole)

/** More totals in one section are not checked, which keeps the reading linear. */
const MAX_TOTALS = 60

/**
 * A total that covers nothing is left out, and one that its costs do not add up to gets their sum as `parts`. If it
 * agrees once the unclear sums among them are added, those are costs.
 */
export function checkTotals(scope: readonly SumAccount[], all: readonly SumAccount[]): void {
  const totals = [...scope.entries()].filter(([, one]) => isTotal(one))
  const isLine = lineFinder(scope, all)
  for (const [at, [index, account]] of totals.entries()) {
    // A stated budget need not equal its costs, and a member's word needs no check.
    const isChecked = account.role === 'subtotal' && !account.isDecided
    if (at >= MAX_TOTALS) {
      if (isChecked) leaveOut(account, 'unclear')
      continue
    }
    const readings = partsOf(scope, index, isCounted)
    const withRepeats = partsOf(scope, index, isListed)
    if ([...readings, ...withRepeats, all.filter(isCounted)].some((parts) => agrees(account, parts))) continue
    const completed = partsOf(scope, index, mayCount).find(
      (parts) => parts.length > 1 && totalOf(parts) === valueOf(account),
    )
    const [likeliest] = partsOf(scope, index, isLine)
    if (completed) for (const part of completed) part.role = 'counted'
    else if (!isChecked) continue
    else if (likeliest) account.parts = add(amountsOf(likeliest), account.amount.unit)
    // Otherwise it could be counted in place of the lines that a member left out.
    else if (partsOf(scope, index, isDismissed).length > 0) continue
    else if (!all.some((one) => one.role === 'stated' && valueOf(one) === valueOf(account)))
      leaveOut(account, account.found.shape === 'total' ? 'overall' : 'unclear')
  }
}

export function hasAgreeingTotal(scope: readonly SumAccount[]): boolean {
  const costs = scope.filter(isOwnCost)
  return scope.some((one) => isTotal(one) && agrees(one, costs))
}

/**
 * Leaves out what the list's own arithmetic puts in doubt: a last line that equals all those above it, the lines below
 * a total of those above, and several totals of which none covers the rest.
 */
export function doubtByTotals(scope: readonly SumAccount[]): void {
  const costs = scope.filter(isOwnCost)
  // An answer about a total does not decide the lines around it.
  const totals = scope.filter(
    (one) =>
      one.found.shape === 'total' && (one.role === 'subtotal' || (one.isDecided && one.role !== 'counted')),
  )
  const [first, last] = [costs[0], costs.at(-1)]
  if (!first || !last || hasAgreeingTotal(scope)) return
  const [total, second] = totals
  const isUnnumbered = !/[1一a][^ ]*$/u.test(last.found.style) && last.line.blocks[0]?.kind !== 'listItem'
  if (second) for (const one of totals) if (!one.parts && !one.isDecided) leaveOut(one, 'overall')
  if (total && !second && scope.indexOf(first) < scope.indexOf(total))
    for (const one of scope.slice(scope.indexOf(total)))
      if (isOwnCost(one) && !one.isDecided) leaveOut(one, 'unclear')
  if (
    !total &&
    costs.length > 2 &&
    isUnnumbered &&
    !last.isDecided &&
    totalOf(costs.slice(0, -1)) === valueOf(last)
  )
    leaveOut(last, 'overall')
}

/** 上半年各项开支不得突破1.2万元: a limit that was read both as a target and as the budget of no one month's work. */
const isGeneralLimit = ({ amount, goal, entries, found, isDecided }: SumAccount): boolean =>
  amount.comparator === '<=' &&
  goal !== undefined &&
  !isDecided &&
  !found.isLabelled &&
  entries.length > 0 &&
  entries.every((entry) => entry.source === 'prose' && !('task' in entry && entry.months.length === 1))

/** Such a limit may be the plan's budget, so it is not added to the other sums. */
export function doubtLimits(accounts: readonly SumAccount[]): void {
  const spent = accounts.filter((one) => isCounted(one) || one.entries.length > 0)
  for (const one of spent.length > 1 ? spent.filter(isGeneralLimit) : []) {
    one.entries = []
    leaveOut(one, 'overall')
  }
}

/** We plan to spend, We can afford: the words before the sum say who pays, and not what for. */
function namesNoPurpose({ found: { sum }, amount, line }: SumAccount): boolean {
  const title = wholeTitle(sum, line.blocks[0]?.text ?? '')
  return /\bspend$/iu.test(title) || (amount.comparator === '<=' && /^(?:We\b|我[们們]$)/u.test(title))
}

/** 上限：900元 as a line of its own. After another sum, it may be the limit of that one. */
const isLimitLine = ({ found, line }: SumAccount): boolean =>
  line.sums.length === 1 && namesOnlyLimit(toSimplified(found.sum.title))

/** A committee plans to spend most of its limit, and three costs rarely come that close to another one by chance. */
const LIMIT_USED = { share: 0.8, costs: 3 }

/** "Ceiling: no more than £900" has the form of "Repairs: up to £900", so only the other costs can tell them apart. */
function isNearlyUsedBy(one: SumAccount, others: readonly SumAccount[]): boolean {
  const share = totalOf(others) / valueOf(one)
  const isLimit = one.amount.comparator === '<=' || hasLimitOrTotal(toSimplified(one.found.sum.title))
  return isLimit && others.length >= LIMIT_USED.costs && share >= LIMIT_USED.share && share <= 1
}

/** 以上各项花销不超过2200元, 今年一共要花860元: a limit that covers the other costs, or a total that equals them. */
function coversOthers(one: SumAccount, others: readonly SumAccount[]): boolean {
  const { found, amount, line } = one
  const isNamedPrice = /[:：]/u.test(line.blocks[0]?.text.slice(0, found.sum.start) ?? '')
  const isWhole =
    amount.comparator === '<=' || found.isCalledTotal || hasPeriod(toSimplified(found.sum.title))
  return isNearlyUsedBy(one, others) || (!isNamedPrice && isWhole && others.length > 1 && agrees(one, others))
}

/** A total follows at least so many sums, and is at least this share of those that count, since some may be income. */
const LAST_TOTAL = { sums: 3, share: 0.5 }

/** "Outgoings altogether", "That makes £900 in total": a list's last line that names no thing, but a total or much spending. */
function mayAddUp(one: SumAccount, scope: readonly SumAccount[]): boolean {
  const { line, found } = one
  // An undecided line may be an older draft's, which keeps its total.
  if (line.row === undefined || line.sums.length > 1) return false
  if (scope.indexOf(one) < LAST_TOTAL.sums || isNamedCost(found.sum.title)) return false
  const others = scope.filter((other) => other !== one && isOwnCost(other))
  const isLargest =
    others.every((other) => valueOf(other) < valueOf(one)) &&
    valueOf(one) >= LAST_TOTAL.share * totalOf(others)
  const text = line.blocks[0]?.text ?? ''
  return /\btotal\b/iu.test(text) || (isLargest && namesSpending(text))
}

/** A sentence among the costs may be about all of them. It is left for the author, because adding it would double the total. */
export function doubtOverall(scope: readonly SumAccount[]): void {
  const costs = scope.filter(isOwnCost)
  const isOverall = (one: SumAccount): boolean =>
    namesNoPurpose(one) ||
    (one === costs[0] && coversOthers(one, costs.slice(1))) ||
    (one === costs.at(-1) && (coversOthers(one, costs.slice(0, -1)) || mayAddUp(one, scope)))
  for (const one of costs.filter(({ isDecided }) => !isDecided))
    if (isLimitLine(one) || (!one.found.isLabelled && !one.line.isRow && isOverall(one)))
      leaveOut(one, 'overall')
}

/** The sentences around a table of costs mostly repeat or explain its figures. */
export function doubtProseBesideRows(scope: readonly SumAccount[]): void {
  const costs = scope.filter(isOwnCost)
  if (!costs.some(({ line }) => line.isRow)) return
  for (const one of costs) if (!one.line.isRow && !one.isDecided) leaveOut(one, 'unclear')
}

/** The author may yet take such a sum for the budget. */
const isOffered = ({ role, reason, found, line, isDecided }: SumAccount): boolean =>
  role === 'leftOut' &&
  reason === 'overall' &&
  !isDecided &&
  (found.shape !== 'total' || line.topic !== 'budget')

/** Without a sentence that states the budget, the 合计 of the budget section is that, if there is only one candidate. */
export function promoteGrandTotal(accounts: readonly SumAccount[]): void {
  if (accounts.some(({ role }) => role === 'stated')) return
  const costs = accounts.filter(isOwnCost)
  const mayBeGrand = (one: SumAccount): boolean =>
    one.found.shape === 'total'
      ? one.line.topic === 'budget' || (one.line.isRow && agrees(one, costs))
      : one.found.shape === 'subtotal' && !/小[计計]|sub/iu.test(one.found.sum.title) && agrees(one, costs)
  const totals = accounts.filter(
    (one) => !one.isDecided && (one.role === 'subtotal' || one.reason === 'overall') && mayBeGrand(one),
  )
  const covers = ({ line }: SumAccount): boolean =>
    costs.every((cost) => cost.line.scope === line.scope) && (!line.isNested || costs.length > 0)
  const grand =
    new Set(totals.map(valueOf)).size === 1
      ? totals.findLast(covers)
      : totals.findLast((one) => agrees(one, costs))
  if (grand === undefined || accounts.some((one) => isOffered(one) && !totals.includes(one))) return
  for (const one of totals)
    if (valueOf(one) === valueOf(grand)) one.role = one === grand ? 'stated' : 'subtotal'
  // It may agree with only some of the costs.
  const inCurrency = ({ amount }: SumAccount): boolean =>
    currencyKey(amount.unit) === currencyKey(grand.amount.unit)
  const scope = accounts.filter(({ line }) => line.scope === grand.line.scope)
  const isLine = lineFinder(scope, accounts)
  const lines = accounts
    .filter(
      (one) =>
        one.entries.length === 0 && (isCounted(one) || (one.line.scope === grand.line.scope && isLine(one))),
    )
    .filter(inCurrency)
  const listed = accounts.filter((one) => isListed(one) && one.entries.length === 0)
  const readings = [costs.filter(inCurrency), lines, listed, accounts.filter(isCounted)]
  if (lines.length > 0 && !readings.some((parts) => agrees(grand, parts)))
    grand.parts = add(amountsOf(lines), grand.amount.unit)
}
