/** A stored period holds until the words that gave it change, whatever is typed elsewhere (RULES R20). */
import type { Block } from '#shared/plan/blocks/block.ts'
import { isoMonth, monthOf } from '#shared/plan/calendar/days.ts'
import { type MonthRange, parseMonth } from '#shared/plan/calendar/spans.ts'
import { cacheByInputs } from '#shared/plan/lib/memoize.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import type { Month, Period } from '#shared/plan/plan.ts'
import type { StoredPeriod } from '#shared/plan/blocks/storedPeriod.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { yearsInDigits } from '../values/time/years.ts'
import { frontMatterLines } from './front.ts'
import { namedPeriod, periodUnder, stageIn } from './period.ts'
import { explicitPeriod } from './periodOfLine.ts'
import { FIRST_AUTUMN_MONTH, type Schedule } from './schoolYears.ts'

type Text = { title: string | null; blocks: readonly Block[] }
type Stated = MonthRange & { text: string }

const SPRING_TERM = [2, 7]
const AUTUMN_TERM = [9, 1]
const SCHOOL_YEAR = [9, 8]
const SPRING = /[二2下]个?学期|春/u
const TERM = /学期|[春秋](?:季|开学)/u
const SCHOOL = /学年|school|academic/iu
const TWO_YEARS = /\d{4}\s?[-–—~至/]{0,2}\s?\d\d/u
/** A term or a school year may begin and end this many months from its usual ones. */
const LEEWAY = 2
/** The reader looks for a period in the first ten lines, and in the two under a title among them. */
const OPENING_BLOCKS = 12

const plain = (text: string): string => yearsInDigits(toSimplified(narrow(text)))
const inOrder = (months: readonly Month[]): Schedule => ({ months, isOrdered: true, stages: () => [] })
const toPeriod = ({ from, to }: MonthRange, text: string | null): Period => ({
  from: isoMonth(from),
  to: isoMonth(to),
  text,
})
const rangeOf = ({ from, to, text }: Period): Stated | null =>
  from === null || to === null ? null : { from: parseMonth(from), to: parseMonth(to), text: text ?? '' }

/** What a line says without the schedule. A term or a school year has its usual months. */
function statedIn(line: string | null, months?: readonly Month[]): Stated | null {
  const words = plain(namedPeriod(line, [], inOrder(SCHOOL_YEAR)).text ?? '')
  const usual = SPRING.test(words) ? SPRING_TERM : /学期|秋/u.test(words) ? AUTUMN_TERM : SCHOOL_YEAR
  return rangeOf(namedPeriod(line, [], inOrder(months ?? usual)))
}

const cachedHead = cacheByInputs<Stated | null>()

/** The period that the title states, or a line under it that only gives dates. Each pause of typing asks several times. */
const statedInHead = ({ title, blocks }: Text): Stated | null =>
  cachedHead(blocks, [title], () => {
    const under = periodUnder(title, frontMatterLines(blocks), inOrder([]))
    return under === null ? statedIn(title) : rangeOf(under)
  })

const nameOf = (range: MonthRange | null): string =>
  range === null ? '' : `${isoMonth(range.from)}/${isoMonth(range.to)}`

function basisOf(text: Text, lines: readonly string[] = []): string {
  const head = nameOf(statedInHead(text))
  if (lines.length === 0) return head
  const said = lines.map((id) => {
    const line = text.blocks.find((block) => block.id === id)?.text ?? ''
    return [nameOf(statedIn(line)), ...(plain(line).match(/(?:19|20)\d\d/gu) ?? [])].join()
  })
  // A title's half-year takes its year from such a line.
  return [head, /[上下]半年/u.exec(text.title ?? '')?.[0] ?? '', ...said].join(';')
}

/** The blocks that gave a period, unless the head did. Dated stages end with the one that ends last. */
function linesOf({ text: words, to }: Period, text: Text): string[] {
  if (words === null || statedInHead(text)?.text === words) return []
  const hasWords = (block: Block): boolean => plain(block.text).includes(plain(words))
  const opening = text.blocks.slice(0, OPENING_BLOCKS).filter(hasWords)
  const first = opening.length > 0 ? opening : text.blocks.filter(hasWords).slice(0, 1)
  const last = stageIn(words) && text.blocks.find((block) => stageIn(block.text)?.to === to)
  return [...new Set([...first, ...(last ? [last] : [])].map(({ id }) => id))]
}

/** A period as it is stored for this text. */
export function withBasis(period: Period, text: Text, isChosen = false): StoredPeriod {
  const lines = isChosen ? [] : linesOf(period, text)
  return {
    from: period.from,
    to: period.to,
    text: period.text,
    basis: basisOf(text, lines),
    ...(lines.length > 0 && { lines }),
    ...(isChosen && { isChosen }),
  }
}

/** A stored period as the present words leave it. Null if it has no months, or they changed in more than their year. */
export function keptPeriod(stored: StoredPeriod, text: Text): Period | null {
  const { basis, lines, isChosen } = stored
  const period = { from: stored.from, to: stored.to, text: stored.text }
  if (basis === undefined) return period
  const own = rangeOf(period)
  if (own === null) return null
  const head = statedInHead(text)
  if (basis === basisOf(text, lines)) return head && !lines ? { ...period, text: head.text } : period
  if (head === null || lines !== undefined) return isChosen ? period : null
  const [from = '', to = ''] = basis.split('/')
  const shift = head.from - parseMonth(from)
  const isOtherYear = shift % 12 === 0 && head.to - parseMonth(to) === shift
  // A writer who chose the months first may then put the title right.
  const middle = (own.from + own.to) / 2
  if (isChosen && (isOtherYear || basis === '') && head.from <= middle && middle <= head.to) return period
  return isOtherYear ? toPeriod({ from: own.from + shift, to: own.to + shift }, head.text) : null
}

/** 2026年上学期 is in spring in some provinces, and in autumn in others. */
const isOfCalendarYear = (words: string): boolean =>
  !SCHOOL.test(words) && !TWO_YEARS.test(words) && !/[春秋]/u.test(words)

/** The usual months of the school year or term that a title names, for a plan whose schedule does not give them. */
export function usualPeriod(title: string | null): Period | null {
  const stated = statedIn(title)
  if (stated === null) return null
  const words = plain(stated.text)
  const isKnown = (TERM.test(words) || SCHOOL.test(words)) && !isOfCalendarYear(words)
  return isKnown ? toPeriod(stated, stated.text) : null
}

/**
 * The period that new words give. The reader takes a term's months from the schedule, which may be half written,
 * or still that of another term. Such a term gets its usual months.
 */
export function wholePeriod(read: Period, title: string | null, { months: [first] }: Schedule): Period {
  const own = rangeOf(read)
  if (explicitPeriod(plain(read.text ?? '')) !== null) return read
  const stated = statedIn(title) ?? statedIn(read.text)
  if (stated === null || stated.to - stated.from > 11) return read
  const words = plain(stated.text)
  if (!TERM.test(words) && !SCHOOL.test(words)) {
    if (!TWO_YEARS.test(words) || first === 1) return read
    // 2026/27年度 starts with the schedule's first month.
    const from = stated.from - monthOf(stated.from) + (first ?? 0)
    return first ? toPeriod({ from, to: from + 11 }, stated.text) : { ...read, from: null, to: null }
  }
  if (own === null) return read
  const season = monthOf(own.from) < FIRST_AUTUMN_MONTH ? SPRING_TERM : AUTUMN_TERM
  const usual = (isOfCalendarYear(words) && statedIn(stated.text, season)) || stated
  const startsNear = Math.abs(own.from - usual.from) <= LEEWAY
  if (startsNear && Math.abs(own.to - usual.to) <= LEEWAY) return read
  const from = startsNear ? Math.min(own.from, usual.from) : usual.from
  return toPeriod({ from, to: Math.min(usual.to, from + 11) }, read.text)
}
