/** A plan that names only 港幣 also calls it $, 元 or 蚊, or writes a bare figure. */
import type { Amount, Plan } from '#shared/plan/plan.ts'

/** With `soleCurrency`, totals count bare sums in that currency. The entries keep the units that were read. */
export type PricedPlan = Plan & { soleCurrency?: string }

/** The currencies that are called $ at home. Those with `isYuan` are also called 元 in Traditional Chinese. */
const DOLLARS = [
  { sign: 'HK$', names: /HK ?\$|\bHKD|港[币幣]|港元(?![旦宵朗])/u, isYuan: true },
  { sign: 'NT$', names: /NT ?\$|\b(?:TWD|NTD)|[台臺][币幣]/u, isYuan: true },
  { sign: 'MOP', names: /\bMOP|澳[门門](?:[币幣]|元(?![旦宵]))/u, isYuan: true },
  { sign: 'S$', names: /\bS\$|\bSGD|新加坡[币幣元]/u, isYuan: false },
  { sign: 'A$', names: /\bAU?\$|\bAUD(?![A-Z])/u, isYuan: false },
  { sign: 'NZ$', names: /NZ\$|\bNZD/u, isYuan: false },
]
/** The reader gives these the unit 元 or $, so only the words show that a second currency is named. */
const OTHER_CURRENCY = /人民[币幣]|\b(?:RMB|CNY|USD)|[¥￥]|US ?\$|美[元金]/u
const BARE_UNIT = /^(?:|[$元]|dollars?)$/u

/** Returns `plan` itself unless its `blocks` name one such currency and no other. */
export function withSoleCurrency<T extends Plan>(
  plan: T,
  blocks: readonly { text: string }[],
): T & PricedPlan {
  const entries = [...plan.monthly, ...plan.goals]
  // A paper with an annex lacks the words of bracketed budgets.
  const text = [
    ...blocks.map((block) => block.text),
    ...entries.map(({ words }) => words?.budget ?? ''),
  ].join('\n')
  const [named, second] = DOLLARS.filter(({ names }) => names.test(text))
  if (named === undefined || second || OTHER_CURRENCY.test(text)) return plan
  const units = entries.flatMap(({ amount }) => amount?.unit ?? [])
  const own = units.filter((unit) => !BARE_UNIT.test(unit))
  const isRenminbi = units.includes('元') && !(named.isYuan && plan.lang === 'zh-Hant')
  if (isRenminbi || !own.every((unit) => named.names.test(unit))) return plan
  return { ...plan, soleCurrency: own[0] ?? named.sign }
}

export function inSoleCurrency(amount: Amount, { soleCurrency: unit }: PricedPlan): Amount {
  if (unit === undefined) return amount
  const isSame = DOLLARS.some(({ names }) => names.test(unit) && names.test(amount.unit))
  return isSame || BARE_UNIT.test(amount.unit) ? { ...amount, unit } : amount
}
