/** Reads a run of consecutive blocks: tracks the reader's state and gives each block its context. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { tailsIn, withoutScoped } from '#shared/plan/fields/fields.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { type BlockLabel, typedNumber } from '#shared/plan/numbering/numbering.ts'
import type { OwnerAnswers } from '#shared/plan/decisions/owners.ts'
import type { Deadline, Goal, MonthlyItem, Part, Section, SectionKind } from '#shared/plan/plan.ts'
import { fieldLinesBelow } from './fields/readFields.ts'
import {
  announcesReport,
  isFutureHeading,
  isGoalsTitle,
  isPastSection,
  isReportHeading,
  isStage,
  sectionKind,
} from './front/sections.ts'
import type { CellContext } from './tables/cells.ts'
import { dayOfLabel, listDepth, monthsOfList } from './items/datedLists.ts'
import { dottedValue, gluedNumber, LINES_TO_NEXT } from './lines/gluedNumbers.ts'
import { isPeriodLine } from './front/period.ts'
import { eventTime, isPartOfEvent } from './items/eventTime.ts'
import { labelledTime } from './items/records.ts'
import { startsWithListMarker, routineHeadingOf } from './items/routine.ts'
import { SCHEME_BLOCKS, schemeOf } from './items/scheme.ts'
import type { LineRange } from './text/lines.ts'
import { trimTrailing } from './text/clauses.ts'
import type { Conventions } from './phrases/conventions.ts'
import { monthPhrases } from './phrases/dates.ts'
import { englishDate } from './phrases/english.ts'
import { monthHeadingOf } from './phrases/monthHeadings.ts'
import { thirdIn } from './phrases/thirds.ts'
import { daysInCell } from './phrases/when.ts'
import type { readBlock } from './readBlock.ts'
import { NO_COLUMNS, NO_MONTHS, type ReaderState } from './items/readerState.ts'
import type { Twin } from './twins.ts'

/** A plan's blocks and what is derived from all of them together. */
export type PlanText = {
  readonly blocks: readonly Block[]
  /** Each block's rendered number and month heading, by index. */
  readonly labels: readonly BlockLabel[]
  /** Indexes of blocks whose id already occurred. */
  readonly duplicates: ReadonlySet<number>
  readonly cells: ReadonlyMap<Block, CellContext>
  readonly conventions: Conventions
  /** The blocks that review past work before the plan starts. */
  readonly review: LineRange | null
  /** The ids of the blocks in which a member has rejected an entry. */
  readonly rejected: ReadonlySet<string>
  readonly ownerAnswers: OwnerAnswers
}

/**
 * The number of blocks and monthly items in a level-1 section. A run's first entry has no section: it
 * continues the previous run's last.
 */
export type SectionCounts = { section: Section | null; items: number; blocks: number }

/** The reading of consecutive blocks, and the state after the last one. */
export type BlockRun = {
  readonly blocks: readonly Block[]
  readonly title: string | null
  readonly sections: readonly Section[]
  readonly goals: readonly Goal[]
  readonly monthly: readonly MonthlyItem[]
  readonly twins: readonly Twin[]
  readonly counts: readonly SectionCounts[]
  readonly hasLostDash: boolean
  readonly endState: ReaderState
}

type MutableState = { -readonly [Field in keyof ReaderState]: ReaderState[Field] }

/** A document says what it is, and when it was made, within this many blocks. */
const OPENING_BLOCKS = 12
const INTRODUCTION_BLOCKS = 4
/** A line that is only a month, or only the name of the document, is at most this long. */
const MAX_SHORT_LINE = 30

/** 二、目标任务, 目标和措施: a goals section that also holds tasks. */
const NAMES_TASKS = /任务|任務|措施|举措|重点/u
const ACTION_KINDS = new Set<SectionKind>(['measures', 'organisation'])

function sectionOf(block: Block, label: BlockLabel | undefined, kind: SectionKind): Section | null {
  if (block.kind !== 'heading' || block.level === undefined || block.level === 0) return null
  const heading = trimTrailing(`${label?.number ?? ''}${block.text}`, '。.：:')
    .split('\n')
    .map((line) => line.trim())
    .join('')
  return { block: block.id, heading, level: block.level, kind, start: 0 }
}

/** 四月下旬: the part of the month that a month heading gives its items. */
const headingPart = memoize((heading): Part | null => monthPhrases(heading)[0]?.part ?? thirdIn(heading))

/** The 1、 of 1、3.18, which is no month. */
const LIST_NUMBER = /^\s*[（(]?[\d一二三四五六七八九十]{1,2}(?:[、)）]|[.．]\s)\s*/u

/** A month heading left as a paragraph, because web page clutter separates it from its tasks. */
const bareMonthHeading = memoize((text) => {
  const heading = monthHeadingOf(text)
  return heading?.length === text.length ? heading : null
})

/** 宣传发动阶段（3月—4月）: the months of a stage heading; empty for other headings. */
const monthsOfStage = memoize((heading): readonly number[] =>
  isStage(heading)
    ? [...new Set(monthPhrases(withoutScoped(heading)).flatMap(({ months }) => months))]
    : NO_MONTHS,
)

/** The date in a text; null if it has none or several. */
const onlyDate = memoize((text): Deadline | null => {
  const phrases = monthPhrases(withoutScoped(text))
  const [phrase] = phrases
  return phrase === undefined || phrases.length > 1
    ? null
    : { month: phrase.months.at(-1) ?? null, part: phrase.part }
})

/** 1、…至9月下旬… / 最后评出…: unnumbered paragraphs inherit the date of the numbered one they continue. */
const nextDeadline = (deadline: Deadline | null, block: Block): Deadline | null =>
  block.kind !== 'paragraph' ? null : typedNumber(block.text) === null ? deadline : onlyDate(block.text)

/** Updates the state for a heading, and returns the kind of the section that it opens. */
function enterHeading(
  state: MutableState,
  { text, level }: Block,
  inReview: boolean,
  listMonths: readonly number[],
): SectionKind {
  const kind = sectionKind(text)
  state.part = state.day = null
  state.columns = NO_COLUMNS
  if (level === 0) {
    state.hasTitle = true
    state.isReport = isReportHeading(text) || (state.isReport && !isFutureHeading(text))
    state.isPast = state.isReport
    if (isGoalsTitle(text)) state.sectionKind = 'goals'
  } else if (level === 1) {
    state.sectionKind = kind
    state.sectionHasTasks = NAMES_TASKS.test(text)
    state.isPast = isPastSection(text, !state.hasSection) || (state.isReport && !isFutureHeading(text))
  }
  const months = listMonths.length > 0 ? listMonths : monthsOfStage(text)
  if ((level ?? 1) <= state.stageLevel || months.length > 0) {
    state.stageMonths = months
    state.stageDay = listMonths.length > 0 ? dayOfLabel(text) : null
    state.stageLevel = months.length > 0 ? (level ?? 1) : 0
  }
  // （一）服务职工方面 under 工作目标 is a group of goals.
  if (level === 2 && state.sectionKind === 'goals' && ACTION_KINDS.has(kind) && !state.sectionHasTasks)
    return 'goals'
  return (state.isPast || inReview) && kind === 'measures' ? 'other' : kind
}

/** Updates the state for any block but a heading. */
function enterBody(state: MutableState, { kind, text }: Block, index: number): void {
  // 某某总结材料: a web page may name the document before its title.
  if (!state.hasTitle && text.length <= MAX_SHORT_LINE) state.isReport ||= isReportHeading(text)
  // …着重做了以下几方面工作： before the first heading.
  if (index < OPENING_BLOCKS && !state.hasSection && announcesReport(text))
    state.isReport = state.isPast = true
  if (kind === 'paragraph' && text.length <= MAX_SHORT_LINE)
    state.part = (bareMonthHeading(text) ?? state).part
}

/** Updates the state of lists for the first of these blocks, and returns the length of its glued number. */
function enterList(
  state: MutableState,
  [block, ...below]: readonly Block[],
  label: BlockLabel | undefined,
  months: readonly number[],
): number {
  const text = block?.kind === 'paragraph' ? block.text : ''
  const glued = gluedNumber(text, state.lastNumber, below)
  const depth = glued?.level ?? listDepth(text)
  if (text !== '' && months.length > 0) state.list = { months, day: dayOfLabel(text), depth }
  else if (state.list !== null && depth <= state.list.depth) state.list = null
  state.lastNumber =
    dottedValue(label?.number || text) ?? (block?.kind === 'heading' ? null : state.lastNumber)
  return glued?.text.length ?? 0
}

/** Council Meeting July 12, 2014, right under the title: when the plan was made or runs, so not a task. */
const isDateline = (block: Block, index: number, blocks: readonly Block[]): boolean =>
  index < OPENING_BLOCKS &&
  block.kind !== 'heading' &&
  blocks[index - 1]?.level === 0 &&
  (isPeriodLine(block.text) || (!/[:：]/u.test(block.text) && englishDate(block.text) !== null))

/**
 * The heading is the item, so the line that dates it is none. Below a subheading, that line is a row
 * if a member gave it a field.
 */
function datesHeading({ datedLevel, isHeadingDated }: ReaderState, { kind, text }: Block): boolean {
  if (datedLevel === 0 || kind !== 'paragraph' || labelledTime(text) === null) return false
  return isHeadingDated || !tailsIn(text).some(({ isBracketed }) => isBracketed)
}

/** Unnumbered prose under the title, until the first heading. A plan without headings soon comes to its work. */
function isIntroduction(state: ReaderState, { text }: Block, index: number, label?: BlockLabel): boolean {
  const isOpening = !state.hasSection && state.sectionKind === 'other' && index < INTRODUCTION_BLOCKS
  return isOpening && !label?.number && !startsWithListMarker(text)
}

function countBlock(counts: SectionCounts | undefined, { kind }: Block): void {
  if (counts === undefined) return
  counts.blocks += 1
  if (kind === 'monthlyItem') counts.items += 1
}

/** Reads the blocks from index `from` up to, but not including, `to`. */
export function readRun(
  { blocks, labels, duplicates, cells, conventions, review, rejected, ownerAnswers }: PlanText,
  [from, to]: readonly [number, number],
  startState: ReaderState,
  read: typeof readBlock,
): BlockRun {
  const sections: Section[] = []
  const goals: Goal[] = []
  const monthly: MonthlyItem[] = []
  const twins: Twin[] = []
  const counts: SectionCounts[] = [{ section: null, items: 0, blocks: 0 }]
  const state = { ...startState }
  const scheme = from < SCHEME_BLOCKS ? schemeOf(blocks) : null
  let title: string | null = null
  let hasLostDash = false
  for (let index = from; index < to; index++) {
    const [block, label] = [blocks[index], labels[index]]
    if (block === undefined || duplicates.has(index)) continue
    const isHeading = block.kind === 'heading'
    const isParagraph = block.kind === 'paragraph'
    const isItem = block.kind === 'monthlyItem'
    const inReview = review !== null && index >= review.from && index < review.to
    if (index === review?.to) state.isReport = state.isPast = false

    state.deadline = nextDeadline(state.deadline, block)
    const routine = isHeading || isParagraph ? routineHeadingOf(block.text) : null
    // A yearly list holds goals, not recurring items.
    if (routine?.every === 'year') state.recurrence = null
    else
      state.recurrence =
        routine ?? (isParagraph && startsWithListMarker(block.text) ? state.recurrence : null)
    const listMonths = monthsOfList(blocks, index)
    const numberLength = enterList(state, blocks.slice(index, index + 1 + LINES_TO_NEXT), label, listMonths)
    if (isHeading) {
      if (block.level === 0 && !state.hasTitle) title = block.text
      const section = sectionOf(block, label, enterHeading(state, block, inReview, listMonths))
      if (section !== null) sections.push(section)
      state.hasSection ||= section !== null
      if (block.level === 1) counts.push({ section, items: 0, blocks: 0 })
    } else {
      enterBody(state, block, index)
      countBlock(counts.at(-1), block)
    }
    if (label?.monthHeading) {
      state.part = headingPart(label.monthHeading)
      state.day = daysInCell(label.monthHeading.replace(LIST_NUMBER, ''))
    }

    const event = isHeading ? eventTime(blocks, index) : null
    if (isHeading) state.isHeadingDated = event !== null
    if (isHeading && !isPartOfEvent(block, state.datedLevel))
      state.datedLevel = event ? (block.level ?? 0) : 0
    if (state.fieldLines > 0) {
      state.fieldLines -= 1
      continue
    }
    const below = fieldLinesBelow(blocks, index)
    state.fieldLines = below.length
    const listDay = state.list === null ? state.stageDay : state.list.day
    const reading = read(block, {
      event: scheme?.timeLine === block.id ? scheme.event : null,
      below: below.map(({ text }) => `\n${text}`).join(''),
      sectionKind: isIntroduction(state, block, index, label) ? 'guiding' : state.sectionKind,
      cell: block.kind === 'cell' ? (cells.get(block) ?? null) : null,
      isPast:
        !isItem &&
        (isDateline(block, index, blocks) ||
          datesHeading(state, block) ||
          scheme?.otherTimes.has(block.id) === true ||
          listMonths.length > 0 ||
          routine !== null ||
          ((state.isPast || inReview) && block.kind !== 'goal')),
      part: isItem && block.months?.length !== 0 ? state.part : (event?.part ?? null),
      day: isParagraph ? listDay : isItem && block.months?.length !== 0 ? state.day : null,
      columns: isItem ? state.columns : NO_COLUMNS,
      stageMonths: isItem
        ? NO_MONTHS
        : isHeading
          ? (event?.months ?? NO_MONTHS)
          : (state.list?.months ?? state.stageMonths),
      numberLength,
      hasRejection: rejected.has(block.id),
      ownerAnswers: ownerAnswers.get(block.id),
      dateOrder: conventions.dateOrder,
      isEnglish: conventions.isEnglish,
      firstMonth: conventions.firstMonth,
      deadline: isItem ? null : state.deadline,
      recurrence: isItem || routine !== null ? null : state.recurrence,
    })
    if (reading.columns !== null) state.columns = reading.columns
    hasLostDash ||= reading.hasLostDash
    for (const goal of reading.goals) goals.push(goal)
    for (const item of reading.monthly) monthly.push(item)
    if (reading.twins) twins.push(...reading.twins)
  }
  const own = blocks.slice(from, to)
  return { blocks: own, title, sections, goals, monthly, twins, counts, hasLostDash, endState: state }
}
