/** The budget of a sentence or a cell, by the grammar in values/money.ts and values/proseSums.ts. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { langOfBlocks } from '#shared/plan/blocks/lang.ts'
import { cacheByInputs, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Amount, Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { NAMES_BUDGET } from '../values/budgetWords.ts'
import { parseMoney } from '../values/money.ts'
import { moneyIn, type ProseSum, sumsInProse } from '../values/proseSums.ts'
import { partialDoubt } from '../values/englishNumbers.ts'
import { gluedDoubt } from '../values/figures.ts'
import { withWorking } from '../values/working.ts'
import { spendingDoubt } from './spending.ts'

export const amountIn = (text: string): Amount | null => moneyIn(text)[0]?.amount ?? null

const currencyOfBlock = memoizeWeak(({ text }: Pick<Block, 'text'>) => amountIn(text)?.unit)

/** The currency of a bare figure: 元 in a Chinese plan, and in an English one that of its first amount, or ''. */
export function currencyOf(blocks: readonly Pick<Block, 'text'>[]): string {
  if (langOfBlocks(blocks) !== 'en') return '元'
  const first = blocks.find(currencyOfBlock)
  return (first && currencyOfBlock(first)) ?? ''
}

const cachedPriced = cacheByInputs<Goal | MonthlyItem>()

/** Gives an entry's bare figure the plan's currency. The same entry and currency give the same object. */
export function withCurrency<T extends Goal | MonthlyItem>(entry: T, unit: string): T {
  const { amount } = entry
  if (amount?.unit !== '' || unit === '') return entry
  return cachedPriced(entry, [unit], () => ({ ...entry, amount: { ...amount, unit } })) as T
}

/** The amount in a cell under 预算 or 经费（万元）. A bare figure is in the column's `unit`, and a bare 0 is a blank. */
export const amountInCell = (cell: string, unit = '元'): Amount | null =>
  /^[0.]+$/u.test(cell) ? null : parseMoney(cell, unit)

/** What a spreadsheet shows for a formula that failed, or a column that is too narrow: #DIV/0!, #N/A, Err:502, ####. */
export const isSpreadsheetError = (cell: string): boolean =>
  /^(?:#[\p{L}_/\d]{2,16}[!?！？]|#[A-Z][A-Z_/]{2,16}|Err:\d{3}|#+)$/u.test(cell)

const ENDS_IN_BUDGET = withFlags('i', pattern`${NAMES_BUDGET}$`)
/** A doubt quotes at most this many sums. */
const MAX_QUOTED = 4

/** Several sums are accounted for if they read as one value: 每人200元，共8000元. */
function secondSumDoubt(text: string, { value }: Amount): MonthlyItem['doubt'] {
  const sums = sumsInProse(text)
  if (sums.length < 2) return null
  const end = sums.at(-1)?.end ?? 0
  const closing = /^(?:[)）]| (?:in )?total)/u.exec(text.slice(end))?.[0] ?? ''
  const stretch = text.slice(sums[0]?.start, end)
  const lead =
    sums[0]?.role === 'total' || ENDS_IN_BUDGET.test(toSimplified(text.slice(0, sums[0]?.start))) ? '共' : ''
  if ([stretch, stretch + closing].some((one) => parseMoney(lead + one)?.value === value)) return null
  return {
    reason: 'two-sums',
    readings: sums.slice(0, MAX_QUOTED).map((sum) => text.slice(sum.start, sum.end)),
  }
}

/** The possible readings of a sum that may have lost its dash: 600010000元. */
export function lostDashDoubt(sum: string): MonthlyItem['doubt'] {
  const doubt = gluedDoubt(/\d+/u.exec(sum)?.[0] ?? '')
  return doubt !== null && doubt.readings.length > 1 ? doubt : null
}

/** Why a sum's figure may be wrong: it lost its dash, was partly read (€1.500), or is one of several. */
export function figureDoubt(text: string, sum: ProseSum): MonthlyItem['doubt'] {
  const written = text.slice(sum.start, sum.end)
  const figure = /\d[\d,.]*/u.exec(written)?.[0] ?? ''
  // The grammar can also start inside a number: 12,50 euros.
  const isInside = /\d[,/]$/u.test(text.slice(0, sum.start))
  const rest = isInside ? text.slice(sum.start - 1) : /\d$/u.test(written) ? text.slice(sum.end) : ''
  const partial = /\p{Script=Han}/u.test(text) ? null : partialDoubt(figure, rest)
  // 100元×约40人 is a product that the grammar stopped in.
  if (/[×*＊]$/u.test(text.slice(0, sum.start).trimEnd()) || /^ ?[×*＊]/u.test(text.slice(sum.end)))
    return { reason: 'partial', readings: [figure] }
  return lostDashDoubt(written) ?? partial ?? secondSumDoubt(text, sum.amount)
}

/** /4筒/月, 每筒: a rate that the grammar stopped at. In 300元/场地200元 the slash only parts two costs. */
const UNREAD_RATE = /^(?: ?[/／] ?\d|[/／每](?!\p{L}{2,8}[:： ]{0,2}\p{Sc}?\d)\p{L})/u

/** The "issue" of "£60 an issue". The grammar knows only some nouns, and gains none because it also reads adopted plans. */
export const unlistedRate = (text: string, { end, role }: ProseSum): string | undefined =>
  role === 'sum' ? /^ an? ([a-z]+)/u.exec(text.slice(end, end + 24))?.[1] : undefined

/** Whether a value goes on beyond the words that were read: 150元/2次/月, 每筒200元, 5 400元, CHF 2'400. */
export function isCutShort(text: string, { start, end, role }: ProseSum): boolean {
  const [before, quote] = [text.slice(Math.max(0, start - 5), start), text.slice(start, end)]
  const after = text.slice(end, end + 16)
  const isPrice = role === 'sum' && !/[×xX*＊=＝]/u.test(quote)
  return (
    UNREAD_RATE.test(after) ||
    (isPrice && /每\d{0,3}\p{Script=Han}$/u.test(before)) ||
    (/(?<![\da-z./-])\d{1,3}[ '’]$/iu.test(before) && /^\d{3}(?!\d)/u.test(quote)) ||
    (/(?<![\d,.])\d{1,3}$/u.test(quote) && /^[ '’]\d{3}(?!\d)/u.test(after))
  )
}

/** Why a person should look at the amount of a sentence: its figure may be wrong, or may not be the work's budget. */
export function amountDoubt(text: string): MonthlyItem['doubt'] {
  const [sum] = moneyIn(text)
  if (sum === undefined) return null
  // This is no part of `figureDoubt`, which also reads the totals of adopted plans.
  const cut =
    isCutShort(text, sum) || unlistedRate(text, sum)
      ? { reason: 'partial', readings: [String(sum.amount.value)] }
      : null
  // 门票：30张×60元=1800元: the words that govern a result stand before its working.
  const worked = withWorking(text, sumsInProse(text)).find(
    ({ result }) => result?.end === sum.end && !result.expected,
  )
  return figureDoubt(text, sum) ?? cut ?? (spendingDoubt(text, worked ?? sum) && spendingDoubt(text, sum))
}
