/** The values that a text states outside its bracketed fields, whether or not an entry took them. */
import type { MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { matchesOf, overlap } from '../../reader/fields/spans.ts'
import { goalsIn } from '../../reader/goals/goals.ts'
import { quantitiesIn } from '../../reader/goals/quantities.ts'
import { peopleIn } from '../../reader/phrases/people.ts'
import { frequencyPhrase } from '../../reader/phrases/recurrence.ts'
import { timesIn } from '../../reader/phrases/times.ts'
import { clausesOf, type Span } from '../../reader/text/clauses.ts'
import { parseMoney, type Sum, sumsIn } from '../../reader/values/money.ts'
import { costsNothing } from '../../reader/values/open.ts'
import { parseQuantity, type Quantity } from '../../reader/values/quantity.ts'
import { parseTime, type Time, type TimeConventions } from '../../reader/values/time.ts'

export type Statement = Span & { words: string } & (
    | { field: 'target'; quantity: Quantity; isGoal: boolean }
    | { field: 'due'; time: Time }
    | { field: 'frequency'; recurrence: MonthlyItem['recurrence'] }
    | { field: 'owners' }
    | ({ field: 'budget' } & Sum)
  )

const located = (text: string, { start, end }: Span): Span & { words: string } => ({
  start,
  end,
  words: text.slice(start, end),
})

const MAX_BARE_NUMBERS = 40
/** 5/22 and 1.2万 are too unsure to give an entry its value, but not to stand against one. */
const SHORT_DATE = /(?<![\d/])\d{1,2}\/\d{1,2}(?![\d/])/gu
const SCALED_FIGURE = /(?<![\d.])\d+(?:\.\d+)?[万萬千](?![\d\p{Script=Han}])/gu

const matchesBeside = (text: string, pattern: RegExp, found: readonly Span[]): (Span & { words: string })[] =>
  matchesOf(text, pattern)
    .slice(0, MAX_BARE_NUMBERS)
    .flatMap((span) => (found.some((one) => overlap(one, span)) ? [] : located(text, span)))

export function statedTimes(text: string, conventions: TimeConventions): Statement[] {
  const found = timesIn(text, conventions)
  const short = matchesBeside(text, SHORT_DATE, found).flatMap((span) => {
    const time = parseTime(span.words, conventions)
    return time ? { ...span, time } : []
  })
  return [...found, ...short].map((one) => ({ field: 'due', time: one.time, ...located(text, one) }))
}

/** 比去年多500元 is no budget. */
export function statedSums(text: string): Statement[] {
  const found = sumsIn(text)
  const scaled = matchesBeside(text, SCALED_FIGURE, found).flatMap((span): Sum[] => {
    const amount = parseMoney(span.words)
    return amount ? [{ ...span, amount, role: 'sum' }] : []
  })
  return [...found, ...scaled].flatMap((sum) =>
    sum.role === 'difference' ? [] : { field: 'budget', ...sum, ...located(text, sum) },
  )
}

/** A clause such as "no cost" or 免费 states a sum too. */
export const statedNothing = (text: string): Statement[] =>
  Array.from(text.matchAll(/[^，,；;。.（()）\s][^，,；;。.（()）\n]*/gu)).flatMap(
    ({ 0: clause, index: start }) => {
      const words = clause.trimEnd()
      if (!/\p{L}{2}/u.test(words) || !costsNothing(words)) return []
      const amount = { comparator: '=' as const, value: 0, valueMax: null, unit: '' }
      return { field: 'budget', role: 'total', amount, words, start, end: start + words.length }
    },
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

/** Each clause is read whole, because its words may divide a frequency: 每月召开三次例会. */
export const statedFrequencies = (text: string): Statement[] =>
  clausesOf(text, 'comma').flatMap(({ start, end }) => {
    const clause = text.slice(start, end)
    const found = frequencyPhrase(clause)
    if (found === null) return []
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
    return peopleIn(sentence).owners.map((name) => nameAt(name, start + Math.max(0, sentence.indexOf(name))))
  })

const LATIN = /[\p{Script=Latin}\d]/u
/** Whether an offset lies inside a word of a script that separates its words. */
const isInWord = (text: string, at: number): boolean =>
  LATIN.test(text.charAt(at - 1)) && LATIN.test(text.charAt(at))

/** The Dev of Dev Patel. */
const GIVEN_NAME = /^\p{Lu}\p{Ll}{2,}(?= \p{Lu}\S+$)/u

/** Finds the members and the plan's present and former owners in a text. The plan's own body, such as 工会, is named throughout it. */
export function nameFinder(
  plan: Plan,
  members: readonly string[],
  former: readonly string[],
): (text: string) => Statement[] {
  const heading = `${plan.title ?? ''} ${plan.organisation ?? ''}`
  const owners = [...plan.goals, ...plan.monthly].flatMap((entry) => entry.owners).concat(former)
  const givenNames = members.flatMap((name) => GIVEN_NAME.exec(name)?.[0] ?? [])
  const names = new Set([...members, ...givenNames, ...owners.filter((name) => !heading.includes(name))])
  const lengths = new Map<string, Set<number>>()
  for (const name of names)
    if (name.length >= 2)
      lengths.set(name.charAt(0), (lengths.get(name.charAt(0)) ?? new Set()).add(name.length))
  return (text) => {
    const found: Statement[] = []
    for (let at = 0; at < text.length; at++) {
      const candidates = lengths.get(text.charAt(at))
      if (candidates === undefined || isInWord(text, at)) continue
      const fitting = [...candidates].filter(
        (length) => names.has(text.slice(at, at + length)) && !isInWord(text, at + length),
      )
      if (fitting.length === 0) continue
      const name = text.slice(at, at + Math.max(...fitting))
      found.push(nameAt(name, at))
      at += name.length - 1
    }
    return found
  }
}
