/** Looks in a goals section for figures that gave no goal. */
import type { Block } from '#shared/plan/block.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { narrow } from '#shared/plan/numerals.ts'
import { understood } from '../fields/readFields.ts'
import { markerLength } from '../items/proseTask.ts'
import { oneOf, pattern, withFlags } from '../patterns.ts'
import { clausesOf, maskQuoted, type Span } from '../phrases/clauses.ts'
import { englishMonths } from '../phrases/english.ts'
import { NUMBER_IN_WORDS } from '../phrases/englishNumbers.ts'
import { figuresIn } from '../phrases/figures.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { type Found, isOpen, isQuoted, type Passage, passageOf } from './gap.ts'

/** Years, dates, times and ordinals. */
const NO_QUANTITY =
  /(?:19|20)[\dxX×]{2}(?:\s?[-—–/.]\s?\d{1,4})*|[\d\s、—–~～至-]{1,12}[月日号]|\d\d?[:：]\d\d|第\s?\d+/gu
/** How things stand, or stood. */
const STATE = oneOf(/现有|原有|目前|去年|上年|已|共有|基础上/u)
/** A small number in words is usually a figure of speech: 一个中心, 三项职责. */
const MIN_IN_WORDS = 10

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
  return clausesOf(masked, 'comma').flatMap((span) => {
    const start = span.start + markerLength(masked.slice(span.start, span.end))
    const words = masked.slice(start, span.end)
    const [date] = englishMonths(words)
    const clause = (date ? words.slice(0, date.start) + words.slice(date.end) : words).replace(
      NO_QUANTITY,
      '',
    )
    const hasFigure =
      (/\d/u.test(clause) && /[\p{L}%]/u.test(clause)) ||
      ENGLISH_QUANTITY.test(clause) ||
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
    return clausesWithFigures(block)
      .map((span) => passageOf(block, span))
      .filter((passage) => isOpen(block, passage, found) && !isQuoted(readings, passage))
  })
}
