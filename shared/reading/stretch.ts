import type { Block } from '../plan/block.ts'
import { type BlockLabel, typedNumber } from '../plan/numbering.ts'
import type { Deadline, Goal, MonthlyItem, Part, Section, SectionKind } from '../plan/plan.ts'
import { memoize } from '../plan/memoize.ts'
import { type Before, NO_COLUMNS, NO_MONTHS } from './before.ts'
import type { CellOver } from './items/cells.ts'
import { trimTrailing } from './phrases/clauses.ts'
import { monthHeadingOf, monthPhrases } from './phrases/dates.ts'
import { thirdIn } from './phrases/thirds.ts'
import { englishDate } from './phrases/english.ts'
import type { readBlock } from './readBlock.ts'
import { labelledMonths } from './items/records.ts'
import { isListed, routineOf } from './items/routine.ts'
import {
  announcesReport,
  isFutureHeading,
  isReportHeading,
  isStage,
  isPastHeading,
  isEventHeading,
  sectionKind,
  isReportAndPlan,
} from './front/sections.ts'

const bare = (heading: string): string => trimTrailing(heading, '。.：:')

function sectionOf(block: Block, draw: BlockLabel | undefined, kind: SectionKind): Section | null {
  if (block.kind !== 'heading' || block.level === undefined || block.level === 0) return null
  const heading = bare(`${draw?.number ?? ''}${block.text}`)
    .split('\n')
    .map((line) => line.trim())
    .join('')
  return { block: block.id, heading, level: block.level, kind, start: 0 }
}

/** The part that a month heading says for all its items (四月下旬). */
const headingPart = memoize((heading): Part | null => monthPhrases(heading)[0]?.part ?? thirdIn(heading))
/** A line of a month alone is no longer. */
const LONGEST_MONTH = 30
/** The month of a line that is its heading and nothing else: a line of a web page parts it from its tasks. */
const monthAlone = memoize((words) => {
  const heading = monthHeadingOf(words)
  return heading?.length === words.length ? heading : null
})

/** The months that a stage's heading names (宣传发动阶段（3月—4月）); none for any other heading. */
const stageMonths = memoize((heading): readonly number[] =>
  isStage(heading) ? [...new Set(monthPhrases(heading).flatMap(({ months }) => months))] : NO_MONTHS,
)

/** 二、举办趣味运动会 / 活动时间：4月12日: the months of an event that a heading names. */
const monthsBelow = ({ text }: Block, next: Block | undefined): readonly number[] =>
  next?.kind === 'paragraph' && next.text.length <= LONGEST_TIME && isEventHeading(text)
    ? labelledMonths(next.text)
    : NO_MONTHS
const LONGEST_TIME = 40

/** By when a numbered paragraph says that it is done: its only month; null for none or several. */
const onlyMonth = memoize((words): Deadline | null => {
  const phrases = monthPhrases(words)
  const [phrase] = phrases
  return phrase === undefined || phrases.length > 1
    ? null
    : { month: phrase.months.at(-1) ?? null, part: phrase.part }
})

/** The time of the numbered paragraph that an unnumbered one goes on from (1、…至9月下旬… / 最后评出…). */
const untilAfter = (until: Deadline | null, block: Block): Deadline | null =>
  block.kind !== 'paragraph' ? null : typedNumber(block.text) === null ? until : onlyMonth(block.text)

/** What is known of a text beside its blocks, by their places: how each is drawn, and which repeat one before them. */
export type Text = {
  readonly blocks: readonly Block[]
  readonly draws: readonly BlockLabel[]
  readonly twins: ReadonlySet<number>
  readonly cells: ReadonlyMap<Block, CellOver>
}

/**
 * A section of the first level with how many blocks, and how many monthly items, stand under it.
 * The first of a stretch has none: it goes on from the stretch before.
 */
export type Under = { section: Section | null; items: number; blocks: number }

/** Where a text says what it is. */
const FIRST_BLOCKS = 12
/** What is done: below the aims it is part of them. */
const DEEDS = new Set<SectionKind>(['measures', 'organisation'])
/** 二、目标任务, 目标和措施: what stands below is work as well. */
const TASKS = /任务|任務|措施|举措|重点/u
/** Parts that only a plan has. */
const PLANS = new Set<SectionKind>(['guiding', 'principles', 'goals', 'schedule'])
/** A line that is no paragraph of text yet. */
const SHORT_LINE = 30
const isText = ({ kind }: Block): boolean => kind === 'paragraph' || kind === 'heading'
function count(under: Under | undefined, { kind }: Block): void {
  if (under === undefined) return
  under.blocks += 1
  if (kind === 'monthlyItem') under.items += 1
}

/** What some blocks in a row give, and what they say of the context of the next. */
export type Stretch = {
  readonly blocks: readonly Block[]
  readonly title: string | null
  readonly sections: readonly Section[]
  readonly goals: readonly Goal[]
  readonly monthly: readonly MonthlyItem[]
  readonly under: readonly Under[]
  readonly isDamaged: boolean
  readonly after: Before
}

/** Reads the blocks of the places from `from` up to `to`. */
export function readStretch(
  { blocks, draws, twins, cells }: Text,
  [from, to]: readonly [number, number],
  before: Before,
  read: typeof readBlock,
): Stretch {
  const sections: Section[] = []
  const goals: Goal[] = []
  const monthly: MonthlyItem[] = []
  const under: Under[] = [{ section: null, items: 0, blocks: 0 }]
  const state = { ...before }
  let title: string | null = null
  let isDamaged = false
  for (let index = from; index < to; index++) {
    const [block, draw] = [blocks[index], draws[index]]
    // Twins are counted once.
    if (block === undefined || twins.has(index)) continue
    state.until = untilAfter(state.until, block)
    // Council Meeting July 12, 2014, under the title: where the plan was made.
    let isDateline = false
    const routine = isText(block) ? routineOf(block.text) : null
    // What is due once a year is no item, but goals set by the year.
    if (routine?.every === 'year') state.often = null
    else state.often = routine ?? (block.kind === 'paragraph' && isListed(block.text) ? state.often : null)
    if (block.kind === 'heading') {
      state.part = null
      state.columns = NO_COLUMNS
      if (block.level === 0) {
        if (!state.hasTitle) title = block.text
        state.hasTitle = true
        state.isReport = isReportHeading(block.text) || (state.isReport && !isFutureHeading(block.text))
        state.isPast = state.isReport
        state.tellsFirst = isReportAndPlan(block.text)
      } else if (block.level === 1) {
        state.kind = sectionKind(block.text)
        state.isWork = TASKS.test(block.text)
        // 二、总体要求和主要指标, behind what was done: what is to come begins.
        const isPlan = PLANS.has(state.kind) && !isPastHeading(block.text)
        state.tellsFirst &&=
          !isFutureHeading(block.text) && (state.hasSection ? !isPlan : isPastHeading(block.text))
        state.isPast =
          isReportHeading(block.text) || state.tellsFirst || (state.isReport && !isFutureHeading(block.text))
      }
      const level = block.level ?? 1
      const months = stageMonths(block.text)
      if (level <= state.stageLevel || months.length > 0) {
        state.stage = months
        state.stageLevel = months.length > 0 ? level : 0
      }
      const own = sectionKind(block.text)
      // （一）服务职工方面, under 工作目标: some of them.
      const isAim = block.level === 2 && state.kind === 'goals' && DEEDS.has(own) && !state.isWork
      const shown = isAim ? 'goals' : own
      const section = sectionOf(block, draw, state.isPast && shown === 'measures' ? 'other' : shown)
      if (section !== null) sections.push(section)
      state.hasSection ||= section !== null
      if (block.level === 1) under.push({ section, items: 0, blocks: 0 })
    } else {
      // A page may say what it is before its title (某某总结材料).
      if (!state.hasTitle && block.text.length <= SHORT_LINE) state.isReport ||= isReportHeading(block.text)
      // …着重做了以下几方面工作：before the first heading.
      if (index < FIRST_BLOCKS && !state.hasSection && announcesReport(block.text))
        state.isReport = state.isPast = true
      isDateline =
        index < FIRST_BLOCKS &&
        blocks[index - 1]?.level === 0 &&
        !/[:：]/u.test(block.text) &&
        englishDate(block.text) !== null
      count(under.at(-1), block)
      if (block.kind === 'paragraph' && block.text.length <= LONGEST_MONTH)
        state.part = (monthAlone(block.text) ?? state).part
    }
    if (draw?.monthHeading) state.part = headingPart(draw.monthHeading)
    const isItem = block.kind === 'monthlyItem'
    const cell = block.kind === 'cell' ? (cells.get(block) ?? null) : null
    const next = index + 1 < to ? blocks[index + 1] : undefined
    const reading = read(block, {
      kind: state.kind,
      cell,
      isPast: !isItem && (isDateline || routine !== null || (state.isPast && block.kind !== 'goal')),
      part: isItem && block.months?.length !== 0 ? state.part : null,
      columns: isItem ? state.columns : NO_COLUMNS,
      stage: isItem ? NO_MONTHS : block.kind === 'heading' ? monthsBelow(block, next) : state.stage,
      until: isItem ? null : state.until,
      often: isItem || routine !== null ? null : state.often,
    })
    if (reading.columns !== null) state.columns = reading.columns
    isDamaged ||= reading.isDamaged
    for (const goal of reading.goals) goals.push(goal)
    for (const item of reading.monthly) monthly.push(item)
  }
  return { blocks: blocks.slice(from, to), title, sections, goals, monthly, under, isDamaged, after: state }
}
