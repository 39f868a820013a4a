import { lapsedCorrections } from '#shared/upgrade/text/corrections/corrections.ts'
import type { Block, Front } from '../blocks/block.ts'
import { namedDays } from '../calendar/namedDays.ts'
import type { FieldName } from '../fields/fields.ts'
import { type Correction, unpackCorrections } from '../decisions/correction.ts'
import type { BlockId } from '../ids.ts'
import { lunarMonths } from '../calendar/lunar.ts'
import { maskedYearIn } from './maskedYear.ts'
import { type BlockLabel, blockLabels, standardNumber, typedNumber } from '../numbering/numbering.ts'
import { monthsOfPeriod } from '../calendar/occurrences.ts'
import { misnumbered } from '../numbering/misnumbered.ts'
import type { Goal, Plan } from '../plan.ts'
import { itemWithYear, staleYearIn } from './staleYears.ts'
import type { QuotedPart } from '../decisions/parts.ts'

/**
 * What a careful chair would find in a plan (RULES R6: it never blocks writing). The sentences are in
 * checkWords.ts; a finding says only what and where.
 */
export type Finding = { block: BlockId; quote: string } & (
  | { kind: 'no-title' }
  | { kind: 'no-period' }
  | { kind: 'no-months' }
  | { kind: 'year-in-text' }
  | { kind: 'masked-year' }
  | { kind: 'stale-year' }
  | { kind: 'carried-over'; key: string; text: string; replacement?: string | undefined }
  | { kind: 'doubt' }
  /** The text `stated` other words than the `value` of a field. See shared/reading/proofreading/contradictions. */
  | { kind: 'contradiction'; field: FieldName; stated: string[]; value: string; judged: QuotedPart }
  | { kind: 'fix-lapsed'; correction: Correction }
  /** Only in the last look. */
  | { kind: 'fix-unsaid' }
  | { kind: 'month-outside'; months: number[] }
  | { kind: 'festival-month'; festival: string; month: number; right: number }
  | { kind: 'month-differs'; placed: number[]; worded: number[] }
  | { kind: 'figure-differs'; other: string; otherBlock: BlockId }
  /** In a summary: a sentence to read beside these reports. See shared/plugins/year/summary/reportFindings.ts. */
  | { kind: 'to-confirm'; key: string; figure: string | null; reported: string[] }
  /** In a summary: the reports since its draft, and the stamps that mark them as dealt with. */
  | { kind: 'reported-later'; lines: readonly string[]; stamps: Record<string, string> }
  /** In a summary: the work of its plan that nobody has reported on, and where to do so. */
  | { kind: 'unreported'; titles: readonly string[]; href: string; endsReporting: boolean }
  | { kind: 'goal-no-deadline' }
  | { kind: 'goal-no-owner' }
  | { kind: 'days-unread' }
  | { kind: 'pending' }
  | { kind: 'twin' }
  | { kind: 'number-differs'; drawn: string }
)
export type FindingKind = Finding['kind']

const findingIf = (isFound: boolean, finding: Finding): Finding[] => (isFound ? [finding] : [])

/** Festivals with a fixed month, by the words that name them; the lunar ones move with the year (lunar.ts). */
const FESTIVAL_MONTH: Readonly<Record<string, number>> = {
  元旦: 1,
  三八: 3,
  五一: 5,
  五四: 5,
  六一: 6,
  七一: 7,
  八一: 8,
  教师节: 9,
  教師節: 9,
  国庆: 10,
  國慶: 10,
}

/** These fall on the first of a month, so work for them may be in the month before. */
const ON_THE_FIRST = new Set(['元旦', '五一', '六一', '七一', '八一', '国庆', '國慶'])
const PREPARES = /筹备|籌備|筹划|籌劃|准备|準備|策划|策劃|布置|佈置|迎/u

const follows = (month: number, next: number): boolean => (month % 12) + 1 === next

/** Whether a solar festival's work fits this month: its own, or the one before for preparations. */
const isNear = (month: number, festival: string, right: number, quote: string): boolean =>
  month === right || (follows(month, right) && (ON_THE_FIRST.has(festival) || PREPARES.test(quote)))

/** The same for a lunar festival. Visits are made before and after it, so adjacent months fit too. */
const isNearLunar = (month: number, right: number): boolean =>
  month === right || follows(month, right) || follows(right, month)

/** The month that a festival's work misses; null if the work is in the right month, or that is unknown. */
function missedMonth(plan: Plan, { festival, months, quote }: Plan['monthly'][number]): number | null {
  const [month] = months
  if (festival === null || month === undefined || months.length > 1) return null
  const fixed = FESTIVAL_MONTH[festival]
  if (fixed !== undefined) return isNear(month, festival, fixed, quote) ? null : fixed
  const [right] = lunarMonths(festival, plan.period)
  return right === undefined || isNearLunar(month, right) ? null : right
}

/** Findings about a missing title or period. An empty plan has no findings. */
function headFindings(plan: Plan, blocks: readonly Block[]): Finding[] {
  const [first] = blocks
  const quote = blocks.find(({ text }) => text.trim() !== '')?.text
  if (first === undefined || quote === undefined) return []
  const place = { block: first.id, quote }
  // A masked year is a finding of its own, and filling it in gives the period.
  const lacksPeriod = plan.period.from === null && blocks.every(({ text }) => maskedYearIn(text) === null)
  // A school year or a term takes its months from the schedule. Only recurring items miss them.
  const hasYear = /\d{3}|[〇零一二三四五六七八九]{3}/u.test(plan.period.text ?? '')
  const dated = lacksPeriod && !hasYear ? itemWithYear(plan, blocks) : null
  return [
    ...findingIf((plan.title ?? '').trim() === '', { kind: 'no-title', ...place }),
    ...findingIf(lacksPeriod && !hasYear, { kind: 'no-period', ...place }),
    ...findingIf(lacksPeriod && hasYear && plan.monthly.length > 0, { kind: 'no-months', ...place }),
    ...(dated ? [{ kind: 'year-in-text' as const, block: dated.block, quote: dated.quote }] : []),
  ]
}

/** Goals are checked per block, because the figures of one sentence share a deadline and an owner. */
function goalFindings({ goals }: Plan): Finding[] {
  const byBlock = Map.groupBy(goals, ({ block }) => block)
  return goals.flatMap((goal): Finding[] => {
    const { block, quote, doubt, source } = goal
    const all = byBlock.get(block) ?? []
    const isFirst = source === 'block' && all[0] === goal
    const lacksDeadline = isFirst && all.every(({ deadline, words }) => deadline === null && !words?.due)
    const lacksOwner = isFirst && all.every(({ owners, words }) => owners.length === 0 && !words?.owners)
    return [
      ...findingIf(doubt !== null, { kind: 'doubt', block, quote }),
      ...findingIf(lacksDeadline, { kind: 'goal-no-deadline', block, quote }),
      ...findingIf(lacksOwner, { kind: 'goal-no-owner', block, quote }),
    ]
  })
}

/** 经费：待定 is a complete answer for one field. Only a status says that the work itself is undecided. */
const isAnswered = ({ words = {}, fixed }: Plan['monthly'][number]): boolean =>
  !fixed.includes('pending') && !words.status && /待定|\bTB[CD]\b/u.test(Object.values(words).join())

function itemFindings(plan: Plan): Finding[] {
  const period = monthsOfPeriod(plan.period)
  return plan.monthly.flatMap((item): Finding[] => {
    const { block, quote, doubt, months, pending, festival } = item
    const outside = period === null ? [] : months.filter((month) => !period.includes(month))
    const [month] = months
    const right = missedMonth(plan, item)
    return [
      ...findingIf(doubt !== null, { kind: 'doubt', block, quote }),
      ...findingIf(outside.length > 0, { kind: 'month-outside', block, quote, months: outside }),
      ...(right !== null && festival !== null && month !== undefined
        ? [{ kind: 'festival-month' as const, block, quote, festival, month, right }]
        : []),
      ...findingIf(namedDays(item) === 'unread', { kind: 'days-unread', block, quote }),
      ...findingIf(pending && !isAnswered(item), { kind: 'pending', block, quote }),
    ]
  })
}

/** Items that are listed under one month but whose text starts with another. */
function placedElsewhere(plan: Plan, blocks: readonly Block[]): Finding[] {
  const placed = new Map(
    blocks.flatMap(({ id, months }) => (months === undefined ? [] : [[id, [...months]] as const])),
  )
  return plan.monthly.flatMap(({ block, quote, source, months, fixed }): Finding[] => {
    const under = placed.get(block) ?? []
    const isElsewhere =
      source === 'block' &&
      !fixed.includes('months') &&
      under.length > 0 &&
      months.length > 0 &&
      months.every((month) => !under.includes(month))
    return isElsewhere ? [{ kind: 'month-differs', block, quote, placed: [...under], worded: months }] : []
  })
}

/** A shorter name is too vague to show that two goals are about the same thing. */
const SAME_METRIC = 4

/** Goals that give two figures for one thing. The finding is at the later one, and quotes the earlier. */
function differingFigures({ goals }: Plan): Finding[] {
  const first = new Map<string, Goal>()
  return goals.flatMap((goal): Finding[] => {
    const { metric, unit, value, comparator, block, quote } = goal
    if (value === null || comparator !== '=' || metric.length < SAME_METRIC) return []
    const key = `${metric.replace(/\s/gu, '')} ${unit ?? ''}`
    const before = first.get(key)
    if (before === undefined) first.set(key, goal)
    return before === undefined || before.value === value
      ? []
      : [{ kind: 'figure-differs', block, quote, other: before.quote, otherBlock: before.block }]
  })
}

/** Blocks with a masked year (20xx年), each counted once. */
const maskedYears = (blocks: readonly Block[]): Finding[] =>
  blocks.flatMap(({ id, text }) =>
    findingIf(maskedYearIn(text) !== null, { kind: 'masked-year', block: id, quote: text }),
  )

const staleYears = ({ period }: Plan, blocks: readonly Block[]): Finding[] =>
  blocks.flatMap(({ id, text, level, monthHeading }): Finding[] => {
    const quote = level === 0 ? null : staleYearIn((monthHeading ?? '') + text, period)
    return quote === null ? [] : [{ kind: 'stale-year', block: id, quote }]
  })

const listFindings = (front: Front, blocks: readonly Block[]): Finding[] =>
  misnumbered(front, blocks).map(({ block, due }) => ({
    kind: 'number-differs',
    block: block.id,
    quote: (block.number ?? '') + block.text,
    drawn: due,
  }))

/** 第二篇 numbers the plans of a collection, and the sections start again below it. */
const isPartHeading = ({ kind, number }: Block): boolean => kind === 'heading' && /篇/u.test(number ?? '')

/** Each heading's expected number. One that follows a numbered paragraph (一、…。 二、…) keeps its own. */
function automaticLabels(front: Front, blocks: readonly Block[]): BlockLabel[] {
  const parts: Block[][] = [[]]
  const typed = new Map<number, number>()
  // Where the plan has no style for a level, as in English, its first numbered heading gives one.
  const unstyled = new Set(front.numbering.flatMap((style, index) => (style === '' ? index + 1 : [])))
  for (const block of blocks) {
    const isHeading = block.kind === 'heading'
    const number = typedNumber(
      isHeading ? (block.number ?? '') : block.kind === 'paragraph' ? block.text : '',
    )
    const follows = number !== null && typed.get(number.level) === number.value - 1
    if (number !== null && isHeading) typed.delete(number.level)
    else if (number !== null) typed.set(number.level, number.value)
    const setsStyle = isHeading && number !== null && unstyled.delete(block.level ?? 1)
    const isAutomatic = isHeading && block.number !== '' && !follows && !setsStyle && !isPartHeading(block)
    parts.at(-1)?.push(isAutomatic ? { ...block, number: null } : block)
    if (isPartHeading(block)) parts.push([])
  }
  return parts.flatMap((part) => blockLabels(front, part))
}

/** Imported numbers that are out of sequence, and duplicate blocks. */
function blockFindings(front: Front, blocks: readonly Block[]): Finding[] {
  const automatic = automaticLabels(front, blocks)
  const seen = new Set<BlockId>()
  return blocks.flatMap((block, index): Finding[] => {
    const { id, text, number } = block
    const twin = seen.has(id)
    seen.add(id)
    const asked = automatic[index]?.number ?? ''
    const differs =
      block.kind === 'heading' &&
      typeof number === 'string' &&
      typedNumber(number) !== null &&
      !asked.includes('篇') &&
      standardNumber(number).trim() !== standardNumber(asked).trim()
    return [
      ...findingIf(twin, { kind: 'twin', block: id, quote: text }),
      ...findingIf(differs, { kind: 'number-differs', block: id, quote: `${number}${text}`, drawn: asked }),
    ]
  })
}

/** Corrections whose words are gone (RULES R9). A duplicated block is reported once. */
function lapsedFindings({ goals, monthly }: Plan, blocks: readonly Block[]): Finding[] {
  const corrected = new Map(blocks.filter(({ fix }) => fix).map((block) => [block.id, block]))
  return [...corrected.values()].flatMap(({ id, kind, text, fix }) => {
    const rows = [...(kind === 'goal' ? goals : monthly)].filter(
      (one) => one.block === id && one.source === 'block',
    )
    return lapsedCorrections(unpackCorrections(fix), rows).map((correction): Finding => ({
      kind: 'fix-lapsed',
      block: id,
      quote: text,
      correction,
    }))
  })
}

/** All findings of a plan: in the order of the text within goals, months and blocks. */
export const check = (plan: Plan, front: Front, blocks: readonly Block[]): Finding[] => [
  ...headFindings(plan, blocks),
  ...maskedYears(blocks),
  ...(front.summary ? [] : staleYears(plan, blocks)),
  ...lapsedFindings(plan, blocks),
  ...blockFindings(front, blocks),
  ...listFindings(front, blocks),
  ...itemFindings(plan),
  ...placedElsewhere(plan, blocks),
  ...goalFindings(plan),
  ...differingFigures(plan),
]
