/** Finds the words that a reading came from, so that they can be marked in the text. */
import { fieldsIn } from '#shared/plan/fields.ts'
import { FIGURE_FIELDS } from '#shared/plan/figureFix.ts'
import type { Amount, Deadline, Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { englishFigures } from '#shared/reading/reader/goals/englishGoals.ts'
import type { Span } from '#shared/reading/reader/phrases/clauses.ts'
import { monthPhrases } from '#shared/reading/reader/phrases/dates.ts'
import { deadlineOf } from '#shared/reading/reader/phrases/deadlines.ts'
import { figuresIn } from '#shared/reading/reader/phrases/figures.ts'
import { toSimplified } from '#shared/reading/reader/phrases/toSimplified.ts'
import type { Chip } from './chips.ts'
import { LABELLED_AS } from './fixRequest.ts'

type Reading = Goal | MonthlyItem

const PART_OF_YEAR =
  /[上下]半年|年[底末终内]|岁末|(?:first|second) half|year[- ]end|end of (?:the|this) year/giu
const PART_OF_MONTH = /[上中下]旬|月[初中底末]/gu
const UNDECIDED = /待定|待批|[暂暫]定|\bTB[ACD]\b|to be (?:decided|confirmed)/giu
const NUMBER = /\d[\d,]*(?:\.\d+)?/gu

const matches = (text: string, pattern: RegExp): Span[] =>
  [...text.matchAll(pattern)].map(({ 0: found, index }) => ({ start: index, end: index + found.length }))

function occurrences(text: string, words: string | null | undefined): Span[] {
  const found: Span[] = []
  if (!words) return found
  for (let start = text.indexOf(words); start >= 0; start = text.indexOf(words, start + words.length))
    found.push({ start, end: start + words.length })
  return found
}

function figures(text: string, { value, valueMax }: Goal | Amount): Span[] {
  const isSame = (one: Pick<Amount, 'value' | 'valueMax'>): boolean =>
    one.value === value && one.valueMax === valueMax
  const found = (/\p{Script=Han}/u.test(text) ? figuresIn(text) : englishFigures(text, true)).filter(isSame)
  if (found.length > 0) return found
  return matches(text, NUMBER).filter(
    ({ start, end }) => +text.slice(start, end).replaceAll(',', '') === value,
  )
}

const monthsIn = (text: string, wanted: readonly (number | null)[]): Span[] =>
  monthPhrases(text).filter(({ months }) => months.some((month) => wanted.includes(month)))

function deadlines(text: string, { month, part }: Deadline): Span[] {
  if (month !== null) return monthsIn(text, [month])
  return matches(text, PART_OF_YEAR).filter(
    ({ start, end }) => deadlineOf(text.slice(start, end))?.part === part,
  )
}

/** The places where the text may say what the chip says. */
function candidates(written: string, reading: Reading, { field, quote }: Chip): Span[] {
  if (quote !== undefined) return occurrences(written, quote)
  const name = field && LABELLED_AS[field]
  const labelled = fieldsIn(written).filter((one) => one.name === name)
  if (labelled.length > 0) return labelled.map(({ from, to }) => ({ start: from, end: to }))
  const text = toSimplified(written)
  if (field === 'amount') return reading.amount ? figures(text, reading.amount) : []
  if ('metric' in reading) {
    if (field === 'deadline') return reading.deadline === null ? [] : deadlines(text, reading.deadline)
    const found = figures(text, reading)
    // 全覆盖 and 不发生事故 have no figure.
    return found.length > 0 ? found : occurrences(written, reading.metric)
  }
  if (field === 'pending') return matches(text, UNDECIDED)
  return [
    ...monthsIn(text, reading.months),
    ...(reading.part === null ? [] : matches(text, PART_OF_MONTH)),
    ...occurrences(written, reading.festival),
  ]
}

function isCorrected({ fixed }: Reading, { field }: Chip): boolean {
  const names: readonly (string | null)[] =
    field === 'figure' ? FIGURE_FIELDS : field === 'months' ? ['months', 'part'] : [field]
  return fixed.some((name) => names.includes(name))
}

/** The chip's own words in its block's text, outside `taken`. A correction or a question has none. */
export function locate(text: string, reading: Reading, chip: Chip, taken: readonly Span[]): Span | null {
  if (chip.why !== undefined || isCorrected(reading, chip)) return null
  const free = candidates(text, reading, chip).filter(
    ({ start, end }) => !taken.some((other) => start < other.end && other.start < end),
  )
  const found = free.find(({ end }) => end > reading.start) ?? free.at(-1)
  return found === undefined ? null : { start: found.start, end: found.end }
}
