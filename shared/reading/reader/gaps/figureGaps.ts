/** Looks for figures that gave no goal: any in a goals section, and sums of money elsewhere. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { understood } from '../fields/readFields.ts'
import { SPENDING } from '../goals/englishGoals.ts'
import { isBudget } from '../goals/money.ts'
import { amountIn } from '../phrases/amounts.ts'
import { PRESENT } from '../goals/baselines.ts'
import { splitClauses } from '../goals/goals.ts'
import { markerLength } from '../items/proseTask.ts'
import { oneOf, pattern, withFlags } from '../text/patterns.ts'
import { maskQuoted, type Span } from '../text/clauses.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { NUMBER_IN_WORDS } from '../values/englishNumbers.ts'
import { figuresIn } from '../values/figures.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { type Found, isOpen, isQuoted, type Passage, passageOf } from './gap.ts'

/** Years, dates, times and ordinals. */
const NO_QUANTITY =
  /(?:19|20)[\dxX×]{2}(?:\s?[-—–/.]\s?\d{1,4})*|[\d\s、—–~～至-]{1,12}[月日号]|\d\d?[:：]\d\d|第\s?\d+/gu
/** How things stand, or stood. */
const STATE = oneOf(/现有|原有|目前|去年|上年|已|共有|基础上|^年底?为/u, pattern`^${PRESENT}\b`)
/** A small number in words is usually a figure of speech: 一个中心, 三项职责. */
const MIN_IN_WORDS = 10

/** 进入前三, 破百, 过半, 翻一番: a numeral that ends its clause counts no noun, so it is a level to reach. Not 统一. */
const FINAL_NUMERAL = /(?:[二两三四五六七八九十百千万半]|第一|一(?=.))[名位成倍番]?$/u

const ENGLISH_QUANTITY = withFlags(
  'i',
  pattern`(?!one\b)${NUMBER_IN_WORDS}|\b(?:(?:hundred|thousand|million|dozen)s?|double|halve|(?:half|third|quarter) of)\b`,
)

const clausesWithFigures = memoizeWeak(({ text }: Block): Span[] => {
  // A labelled field was read, although no quote covers it.
  const masked = understood('goal', text).fields.reduce(
    (rest, { from, to }) => rest.slice(0, from) + '＊'.repeat(to - from) + rest.slice(to),
    maskQuoted(toSimplified(narrow(text))),
  )
  return splitClauses(masked).flatMap((span) => {
    const start = span.start + markerLength(masked.slice(span.start, span.end))
    const words = masked.slice(start, span.end)
    const [date] = monthPhrases(words)
    const clause = (date ? words.slice(0, date.start) + words.slice(date.end) : words).replace(
      NO_QUANTITY,
      '',
    )
    const hasFigure =
      (/\d/u.test(clause) && /[\p{L}%]/u.test(clause)) ||
      ENGLISH_QUANTITY.test(clause) ||
      FINAL_NUMERAL.test(clause) ||
      figuresIn(clause).some(({ value, unit }) => value >= MIN_IN_WORDS && unit !== null)
    return hasFigure && !STATE.test(clause) ? { start, end: span.end } : []
  })
})

export function unreadFigures(blocks: readonly Block[], found: Found): Passage[] {
  const lines = blocks.filter(({ kind }) => kind !== 'heading' && kind !== 'monthlyItem')
  return lines.flatMap((block) => {
    // A goal block in which no figure was found quotes all of its text.
    const goals = found.goals
      .get(block.id)
      ?.filter(({ value, comparator }) => value !== null || comparator === 'all')
    const readings = [...(goals ?? []), ...(found.items.get(block.id) ?? [])]
    const budgets = (found.goals.get(block.id) ?? []).flatMap(({ words }) => words?.budget ?? [])
    return clausesWithFigures(block)
      .map((span) => passageOf(block, span))
      .filter((passage) => isOpen(block, passage, found) && !isQuoted(readings, passage))
      .filter(({ words }) => !budgets.some((budget) => words.endsWith(budget)))
  })
}

/** A line this short states one thing. */
const MAX_STATEMENT = 100
/** 奖品：500元, 培训费500元, 每人50元: an entry of a budget, or a rate. */
const PRICE = /[:：/／每]|人均|[费品奖金]约?\d|\b(?:per|each|a head)\b/u

const statesSum = memoizeWeak(({ kind, text }: Block): boolean => {
  if (kind !== 'paragraph' || text.length > MAX_STATEMENT || amountIn(text) === null) return false
  const words = toSimplified(text.slice(markerLength(text)))
  const before = words.slice(0, Math.max(0, words.search(/[\d\p{Sc}]/u)))
  // A name with a sum is no statement.
  const isSentence = /\p{Script=Han}{6}|(?:[a-z]+ ){3}/u.test(before) && !/[，,]/u.test(before)
  return isSentence && !PRICE.test(words) && !SPENDING.test(before) && !isBudget(words)
})

/** End the year with £900 in hand: a sum that is not spending, in a line that gave no data. */
export const unreadSums = (blocks: readonly Block[], found: Found): Passage[] =>
  unreadFigures(
    blocks.filter((block) => !found.items.has(block.id) && statesSum(block)),
    found,
  )
