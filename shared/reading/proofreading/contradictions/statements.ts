/** The values that a text states outside its bracketed fields, whether or not an entry took them. */
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { areGuessedOwners, goalsIn, matchesOf, overlap, quantitiesIn } from '../../reader/entries.ts'
import {
  agentsIn,
  ANY_PREFIX,
  ANY_SUFFIX,
  BUDGET_WORD,
  costsNothing,
  frequencyPhrase,
  MAX_VALUE_LENGTH,
  NOT_A_PERSON,
  NUMERAL,
  parseMoney,
  parseQuantity,
  parseTime,
  peopleIn,
  plainForm,
  type Quantity,
  SEASONS,
  type ProseSum,
  sumsInProse,
  type TimeValue,
  type TimeConventions,
  timesIn,
} from '../../reader/values.ts'
import { clausesOf, pattern, type Span, withFlags } from '../../reader/text.ts'

/** `quote` is its sentence, if that is not the entry's own. */
export type Statement = Span & { words: string; quote?: string } & (
    | { field: 'target'; quantity: Quantity; isGoal: boolean }
    | { field: 'due'; readings: TimeValue[]; isSeason?: boolean }
    | { field: 'frequency'; recurrence: MonthlyItem['recurrence']; count?: number | null }
    | { field: 'owners'; isGuess?: boolean }
    | ({ field: 'budget' } & ProseSum)
  )

const located = (text: string, { start, end }: Span): Span & { words: string } => ({
  start,
  end,
  words: text.slice(start, end),
})

const MAX_BARE_NUMBERS = 40
/** A number with all that a time field could add to it: 5/22, 12号, 12th. */
const DAY = withFlags(
  'gi',
  pattern`(?<![\d/.第])${NUMERAL}(?:/\d\d?(?![\d/])|[日号](?!楼)|(?:st|nd|rd|th)\b)`,
)
/** A number with all that a budget field could add to it: 两千块, 400 quid, 1.2万. */
const FIGURE = withFlags('gi', pattern`(?<![\d/:第])(${ANY_PREFIX})?${NUMERAL}(${ANY_SUFFIX}(?![a-z]))?`)
/** A smaller number without a currency is a count, an hour or a room. */
const MIN_BARE_SUM = 100
const BEFORE_NOUN = /^(?:%|(?!左右|上下|以[内內])\p{Script=Han})/u

/**
 * The matches that the rules of prose left alone. They are too unsure to give an entry its value, but not to stand
 * against one, so the grammar of a field reads them.
 */
function unread(text: string, rule: RegExp, read: readonly Span[]): (Span & { hasCurrency: boolean })[] {
  return Array.from(plainForm(text).matchAll(rule), ({ 0: words, 1: before, 2: after, index: start }) => ({
    start,
    end: start + words.length,
    hasCurrency: Boolean(before ?? after),
  }))
    .filter((span) => read.every((one) => !overlap(one, span)))
    .slice(0, MAX_BARE_NUMBERS)
}

/** 2/10 may be either day, unless the plan shows its order. */
function readingsOf(words: string, conventions: TimeConventions): TimeValue[] {
  const [first, second] = words.split('/')
  const orders = second === undefined ? [] : [`${first}月${second}日`, `${second}月${first}日`]
  const own = parseTime(words, conventions)
  return own ? [own] : orders.flatMap((one) => parseTime(one) ?? [])
}

export function statedTimes(text: string, conventions: TimeConventions): Statement[] {
  const found = timesIn(text, conventions)
  return [
    ...found.map((one) => ({ ...located(text, one), readings: [one.time] })),
    ...unread(text, DAY, found)
      .map((span) => located(text, span))
      .map((one) => ({ ...one, readings: readingsOf(one.words, conventions) })),
  ].flatMap((one) => (one.readings.length === 0 ? [] : { field: 'due', ...one }))
}

/** 比去年多500元 is no budget, and 问卷200份 no sum. `times` are the text's. */
export function statedSums(text: string, times: readonly Span[] = []): Statement[] {
  const found = sumsInProse(text)
  const loose = unread(text, FIGURE, [...found, ...times])
  const counts = loose.length === 0 ? [] : quantitiesIn(text).filter(({ quantity }) => quantity.unit !== null)
  const figures = loose.flatMap(({ hasCurrency, ...span }): ProseSum[] => {
    const { words } = located(text, span)
    const amount = /^20\d\d$/u.test(words) ? null : parseMoney(words)
    const isCount = BEFORE_NOUN.test(text.slice(span.end)) || counts.some((one) => overlap(one, span))
    const isSum = amount !== null && (hasCurrency || (!isCount && amount.value >= MIN_BARE_SUM))
    return isSum ? [{ ...span, amount, role: 'sum' }] : []
  })
  return [...found, ...figures].flatMap((sum) =>
    sum.role === 'difference' ? [] : { field: 'budget', ...sum, ...located(text, sum) },
  )
}

const NAMES_MONEY = withFlags('i', BUDGET_WORD, /收费|花钱|\b(?:charge|fees?)\b/u)
const DENIES = /[不无免没]|\b(?:no|free|without)\b/iu

/** A clause without a figure that denies any cost states a sum too: 免费, 不另支经费, "free of charge". */
export const statedNothing = (text: string): Statement[] =>
  Array.from(text.matchAll(/[^，,；;。.（()）\s][^，,；;。.（()）\n]*/gu)).flatMap(
    ({ 0: clause, index: start }) => {
      const words = clause.trimEnd()
      const plain = plainForm(words)
      const isDenied = NAMES_MONEY.test(plain) && DENIES.test(plain) && plain.search(FIGURE) < 0
      const isFree = costsNothing(words) || costsNothing(/^\p{L}+(?= )/u.exec(words)?.[0] ?? '')
      if (!/\p{L}{2}/u.test(words) || !(isFree || isDenied)) return []
      const amount = { comparator: '=' as const, value: 0, valueMax: null, unit: '' }
      return { field: 'budget', role: 'total', amount, words, start, end: start + words.length }
    },
  )

/** A season gives no entry its months, but stands against an entered time. `read` has 中秋 and names such as 王秋. */
export const statedSeasons = (text: string, read: readonly Span[]): Statement[] =>
  SEASONS.flatMap(([name, months]) =>
    matchesOf(text, name)
      .filter((span) => read.every((one) => !overlap(one, span)))
      .map((span) => ({
        field: 'due' as const,
        readings: readingsOf(months, {}),
        isSeason: true,
        ...located(text, span),
      })),
  )

/** A number that is a word of its own, and no year. */
const BARE_NUMBER = /(?<=^| )(?!20\d\d\b)\d+(?:[.,]\d+)*%?(?=[ ,.;]|$)/gu

/** Up from 48 households to 80: where the rules find no target, any number outside a date may be one. */
function bareNumbers(text: string): (Span & { quantity: Quantity })[] {
  const dates = timesIn(text)
  return Array.from(text.matchAll(BARE_NUMBER))
    .slice(0, MAX_BARE_NUMBERS)
    .flatMap(({ 0: words, index: start }) => {
      const [span, quantity] = [{ start, end: start + words.length }, parseQuantity(words)]
      return quantity === null || dates.some((date) => overlap(date, span)) ? [] : { ...span, quantity }
    })
}

/** Every figure, and the goals that the rules read. */
export function statedFigures(text: string): Statement[] {
  const figures = quantitiesIn(text).map((found) => ({
    ...located(text, found),
    quantity: found.quantity,
    isGoal: false,
  }))
  const read = goalsIn(text, true).map((goal) => ({ ...goal, quantity: goal }))
  const goals = (read.length + figures.length > 0 ? read : bareNumbers(text)).map((found) => ({
    ...located(text, found),
    quantity: found.quantity,
    isGoal: true,
  }))
  return [...figures, ...goals].map((found) => ({ field: 'target', ...found }))
}

const NUMBERS = /\d+(?:\.\d+)?/gu

/** 14日内 beside 7日内: the value's words with other numbers, unless the text also has them as they are. */
export function wordsLike(text: string, value: string): string[] {
  const parts = value.split(NUMBERS)
  if (parts.length < 2 || parts.join('').trim() === '' || value.length > MAX_VALUE_LENGTH) return []
  const shape = parts.map((part) => RegExp.escape(part)).join(NUMBERS.source)
  const found: string[] = text.match(new RegExp(`(?<![\\d.])${shape}`, 'gu')) ?? []
  return found.includes(value) ? [] : found
}

/** Each clause is read whole, because its words may divide a frequency: 每月召开三次例会. */
export const statedFrequencies = (text: string): Statement[] =>
  clausesOf(text, 'comma').flatMap(({ start, end }): Statement | Statement[] => {
    const clause = text.slice(start, end)
    const found = frequencyPhrase(clause)
    // 全年12次 says how often in all.
    if (found === null)
      return quantitiesIn(clause)
        .filter(({ quantity }) => quantity.unit === '次' || quantity.unit === 'times')
        .map(({ quantity, ...span }) => ({
          field: 'frequency',
          recurrence: null,
          count: quantity.value,
          ...located(text, { start: start + span.start, end: start + span.end }),
        }))
    const at = start + Math.max(0, clause.indexOf(found.text))
    return {
      field: 'frequency',
      recurrence: found.recurrence,
      ...located(text, { start: at, end: at + found.text.length }),
    }
  })

export const nameAt = (words: string, start: number): Statement => ({
  field: 'owners',
  words,
  start,
  end: start + words.length,
})

/** The names that the rules read as owners, known or not: 由王芳负责. */
export const statedOwners = (text: string): Statement[] =>
  clausesOf(text, 'sentence').flatMap(({ start, end }) => {
    const sentence = text.slice(start, end)
    const { owners } = peopleIn(sentence)
    const isGuess = areGuessedOwners(sentence, owners)
    return owners.map((name) => ({ ...nameAt(name, start + Math.max(0, sentence.indexOf(name))), isGuess }))
  })

/** "By Easter" says when. Sarah Hall is a name. */
const isDeadline = (words: string): boolean => !words.includes(' ') && NOT_A_PERSON.test(words)

/** "12 helpers by Diwali" may say when, and "3 talks by Sunita" who. */
const followsCount = (text: string, { start, end }: Span): boolean =>
  /\d (?:[a-z]+ )?[a-z]+s by \S+$/u.test(text.slice(Math.max(0, start - MAX_VALUE_LENGTH), end))

/** The agents that are no known name and no time, both of which are in `read`. */
export const statedAgents = (text: string, read: readonly Span[]): Statement[] =>
  agentsIn(text).flatMap((span) =>
    isDeadline(text.slice(span.start, span.end)) || read.some((one) => overlap(one, span))
      ? []
      : { field: 'owners', isGuess: followsCount(text, span), ...located(text, span) },
  )
