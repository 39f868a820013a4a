/** Reads the goals and monthly items of one block. */
import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { OwnerAnswer } from '#shared/plan/decisions/owners.ts'
import type { Deadline, Goal, MonthlyItem, Part, SectionKind } from '#shared/plan/plan.ts'
import { withCorrections } from './corrections.ts'
import { eventEntries } from './fields/eventEntries.ts'
import { withNamedOwners } from './fields/namedOwners.ts'
import type { PlacedReadings, Readings } from './fields/placed.ts'
import { withScopedFields } from './fields/scopedFields.ts'
import { isStage } from './front/sections.ts'
import { descendingDoubt } from './goals/doubts.ts'
import { type GoalReading, goalsIn, goalsOfItem, isSlogan } from './goals/goals.ts'
import { goalsInCell, itemInRow, itemsInCell } from './tables/cellItems.ts'
import type { CellContext } from './tables/cells.ts'
import { isSmallCount, withoutGoalDeadlines, withoutTaskObjects } from './items/goalDeadlines.ts'
import { readItemBlock } from './items/itemBlock.ts'
import { itemOf, type ItemReading, withDay } from './items/items.ts'
import { readLineRow } from './tables/lineRows.ts'
import { inheritedItem, itemsInProse } from './items/prose.ts'
import { taskRecordOf } from './items/records.ts'
import type { SchemeEvent } from './items/scheme.ts'
import { asLineRow } from './lineRow.ts'
import { headerColumns, isTotalRow, spacedColumns } from './phrases/columnNames.ts'
import {
  coversText,
  markedGoals,
  markedItem,
  markedSpans,
  entriesReplacedBy,
  withMarked,
  withValuesOf,
} from './marked.ts'
import { amountDoubt } from './phrases/amounts.ts'
import { type Span, maskQuoted } from './text/clauses.ts'
import { deadlineOf } from './phrases/deadlines.ts'
import { peopleIn } from './phrases/people.ts'
import type { Recurrence } from './phrases/recurrence.ts'
import { toSimplified } from './text/toSimplified.ts'
import { unwrap } from './repairs/wrappedLines.ts'
import { isChosenRow, withChoice } from './items/rowOfLine.ts'
import { withSecondDates } from './secondDates.ts'
import type { LiveBlock } from './text/struck.ts'
import { goalLabelsIn, type Twin, twinsAmong } from './twins.ts'
import type { TimeConventions } from './values/time.ts'

/** Everything a block's reading depends on besides the block itself. */
export type BlockContext = TimeConventions & {
  sectionKind: SectionKind
  /** The block describes past work, so its prose holds no goals or tasks. */
  isPast: boolean
  /** The part of the month in the item's month heading. */
  part: Part | null
  /** The days in the item's heading or time cell (3月5日), as an item's `time` gives them. */
  day: string | null
  /** For an item that is a row of a plain-text table: the columns of its header. */
  columns: readonly ColumnRole[]
  /** For a table cell: what its row and column say. */
  cell: CellContext | null
  /** The months of the enclosing stage (宣传发动阶段（3月—4月）). For a heading, those of the time given below it. */
  stageMonths: readonly number[]
  /** The date in the numbered paragraph that this one continues. */
  deadline: Deadline | null
  /** The recurrence of the enclosing list (每周工作：). */
  recurrence: Recurrence | null
  /** The length of a list number that looks like the start of a decimal (2.90%以上). */
  numberLength?: number
  /** The lines below that give the block's fields (负责人：王芳), each after a line break. */
  below: string
  /** For the line that gives the time of a scheme for one event: what the other lines say of that event. */
  event: SchemeEvent | null
  /** A member has rejected one of the block's entries. */
  hasRejection?: boolean
  /** What members have said about the people whom the block names. */
  ownerAnswers?: readonly OwnerAnswer[] | undefined
}

/** The context of a block that stands alone. */
export const NO_BLOCK_CONTEXT: BlockContext = {
  sectionKind: 'other',
  isPast: false,
  part: null,
  day: null,
  columns: [],
  cell: null,
  stageMonths: [],
  deadline: null,
  recurrence: null,
  below: '',
  event: null,
}

/** One block's goals and items. Offsets are relative to the block's text. */
export type BlockReading = {
  goals: Goal[]
  monthly: MonthlyItem[]
  /** Copying dropped a dash from one of its figures, whether or not a member has corrected it. */
  hasLostDash: boolean
  /** The column roles, if the block is the header of a plain-text table. */
  columns: readonly ColumnRole[] | null
  /** Those of `goals` that the plan lists only if a member has kept them. */
  twins?: readonly Twin[]
} & Pick<Readings, 'sumStarts'>

const EMPTY_READING: BlockReading = { goals: [], monthly: [], hasLostDash: false, columns: null }

/** 明年，…, 6月份我们将…: where a report turns to the future. */
const NEXT_YEAR =
  /(?<=^|[。；;])(?:(?:明年|来年|新的一年)里?[，,]|(?:下一步|今后|\d{1,2}月份?)[，,]?(?:我们|我会|工会)?将)/u
/** 届时评出10名, 活动结束后…: refers to a date given earlier. */
const REFERS_TO_EARLIER_DATE =
  /最后|最终|届时|届時|期间|期間|其间|时间段|時間段|时段|時段|(?:活动|评比|比赛|培训)(?:结束)?后/u

function mapStarts(reading: BlockReading, map: (start: number) => number): BlockReading {
  const move = <T extends { start: number }>(one: T): T => ({ ...one, start: map(one.start) })
  const { goals, monthly, sumStarts } = reading
  return {
    ...reading,
    goals: goals.map(move),
    monthly: monthly.map(move),
    ...(sumStarts && { sumStarts: sumStarts.map(map) }),
  }
}

type Entries = PlacedReadings<BlockReading>

const keepsTwins = (block: Block, context: BlockContext): boolean =>
  context.hasRejection === true || goalLabelsIn(block.text).length > 0

const findEntries = (block: Block, context: BlockContext, withTwins: boolean): Entries =>
  eventEntries(block, context) ??
  withScopedFields(block, context, (own) => {
    if (!isChosenRow(own)) return applyMarks(own, context, readText(own, context, withTwins))
    // The row that she chose takes its values from the one that the line's style gives.
    const row = own.kind === 'paragraph' ? undefined : own.kind === 'goal' ? 'goal' : 'task'
    const unmarked = readText({ ...own, row, marks: undefined }, context, withTwins)
    return asLineRow(own, applyMarks(own, context, unmarked), false, context)
  })

/** A row's cell for owners comes before an answer. The writer reads a row's other cells with the same context. */
const answersIn = ({ id }: Block, { cell, ownerAnswers = [] }: BlockContext): OwnerAnswer[] =>
  cell?.owner ? [] : ownerAnswers.filter(({ block }) => block === id)

/** The writer asks again for the entries that the reader has found. */
const readerOf = memoizeWeak((block: Block) =>
  memoizeWeak((context: BlockContext): Entries =>
    withNamedOwners(
      block.text,
      findEntries(withChoice(block), context, keepsTwins(block, context)),
      answersIn(block, context),
    ),
  ),
)

/** A block's reading without corrections, and where each entry has its values. */
export const readEntries = (block: Block, context: BlockContext): Entries => readerOf(block)(context)

/** Offsets in the result refer to the text as written, including struck-out characters. */
export function readBlock(block: LiveBlock, context: BlockContext): BlockReading {
  const corrected = withCorrections(block, readEntries(block, context).readings)
  const reading = withSecondDates(block.text + context.below, corrected, context)
  const asWritten = (start: number): number => block.offsets?.[start] ?? start
  const written = block.offsets ? mapStarts(reading, asWritten) : reading
  const mayHaveTwins = reading.monthly.length > 0 && reading.goals.some(isSmallCount)
  if (!mayHaveTwins || !keepsTwins(block, context)) return written
  const targets = mapStarts(findEntries(withChoice(block), context, false).readings, asWritten).goals
  return { ...written, twins: twinsAmong(written, targets, goalLabelsIn(block.text).map(asWritten)) }
}

/** Marked words replace what the rules read in them. An item block keeps its own item until all of it is marked. */
function applyMarks(block: Block, context: BlockContext, reading: BlockReading): BlockReading {
  if (block.marks === undefined) return reading
  const [goalSpans, itemSpans] = [markedSpans(block, 'goal'), markedSpans(block, 'item')]
  // A goal block shows all its words as its goal, wherever the figure stands.
  const isWholeGoal = block.kind === 'goal' && reading.goals.length === 1 && coversText(block.text, itemSpans)
  const [asItems, asGoals] = [
    isWholeGoal ? reading.goals : entriesReplacedBy(block.text, itemSpans, reading.goals),
    entriesReplacedBy(block.text, goalSpans, reading.monthly),
  ]
  const found = reading.monthly.filter((item) => !asGoals.includes(item))
  const goals = withMarked(
    reading.goals.filter((goal) => !asItems.includes(goal)),
    goalSpans,
    withValuesOf(asGoals, markedGoals(block, goalSpans, asGoals)),
  )
  const takesBudget =
    reading.monthly.length === 1 && itemSpans.length === 1 && coversText(block.text, itemSpans)
  const read = (words: string): ItemReading =>
    context.cell === null
      ? itemOf(words, { months: block.months ?? context.stageMonths, part: context.part })
      : itemInRow(words, context.cell, takesBudget)
  const marked = itemSpans.map((span) => markedItem(block, span, read))
  if (block.kind !== 'monthlyItem')
    return { ...reading, goals, monthly: withMarked(found, itemSpans, marked) }
  if (!coversText(block.text, itemSpans)) return { ...reading, goals, monthly: [...found, ...marked] }
  if (marked.length > 1) return { ...reading, goals, monthly: marked }
  // A marked paragraph that became an item keeps its months.
  const months = marked[0]?.months ?? []
  const monthly = found.map((item) => (item.months.length > 0 ? item : { ...item, months }))
  return { ...reading, goals, monthly }
}

function readText(block: Block, context: BlockContext, withTwins: boolean): BlockReading {
  const { id, text: written } = block
  const future = context.isPast && block.kind === 'paragraph' ? written.search(NEXT_YEAR) : -1
  const from = future < 0 && context.numberLength ? context.numberLength : future
  if (from >= 0) {
    const isPast = context.isPast && future < 0
    const rest = readText(
      { ...block, text: written.slice(from) },
      { ...context, isPast, numberLength: 0 },
      withTwins,
    )
    return mapStarts(rest, (start) => start + from)
  }
  if (written.trim() === '') return EMPTY_READING
  const isItem = block.kind === 'monthlyItem'
  const isGoal = block.kind === 'goal'
  // Line breaks in a cell or a labelled record separate tasks or fields, so they stay.
  const { text, originalOffset } =
    block.kind === 'cell' || taskRecordOf(written) !== null
      ? { text: written, originalOffset: (offset: number) => offset }
      : unwrap(written, isItem && context.columns.length === 0)
  const locate = ({ start, end }: Span): { start: number; quote: string } => ({
    start: originalOffset(start),
    quote: written.slice(originalOffset(start), originalOffset(end - 1) + 1),
  })

  const heading = { months: block.months ?? [], part: context.part }
  const row = context.columns.length > 0 ? readLineRow(block, text, heading, context.columns) : null
  const readings = row?.goals ?? goalReadings(block, text, context)
  const items = isItem
    ? [withDay(row?.item ?? readItemBlock(text, heading), context.day)]
    : proseItems(block, text, context, readings)
  const keepsAll = withTwins || isItem || isGoal || context.cell !== null
  const targets = keepsAll ? readings : withoutTaskObjects(readings, items)
  const inheritsDeadline =
    readings.length > 0 && context.deadline !== null && REFERS_TO_EARLIER_DATE.test(written)
  const goals = targets.map((reading): Goal => {
    const { start, end, doubt, ...fields } = reading
    return {
      block: id,
      ...locate({ start, end }),
      source: isGoal ? 'block' : 'prose',
      ...fields,
      deadline: reading.deadline ?? (inheritsDeadline ? context.deadline : null),
      doubt: doubt ?? descendingDoubt(reading),
      fixed: [],
    }
  })
  if (isGoal && goals.length === 0)
    goals.push({ ...NO_FIGURE, ...deadlineAndOwners(text), block: id, quote: written, metric: written })

  const monthly = items.map((reading): MonthlyItem => {
    const { start, end, ...fields } = reading
    return {
      block: id,
      ...locate({ start, end }),
      source: isItem ? 'block' : 'prose',
      doubt:
        reading.amount === null || reading.words?.budget
          ? null
          : amountDoubt(isItem ? text : text.slice(start, end)),
      expected: null,
      ...fields,
      fixed: [],
    }
  })
  const found = {
    goals,
    monthly,
    hasLostDash: goals.some(
      ({ doubt, unit }) => doubt?.reason === 'glued' || (doubt?.reason === 'joined' && unit === null),
    ),
    columns: block.kind === 'paragraph' ? (headerColumns(written) ?? spacedColumns(written)) : null,
  }
  // The cells of a table in plain text have their own rules.
  if (row !== null) return found
  const isPlaced =
    context.recurrence !== null || context.stageMonths.length > 0 || context.sectionKind === 'goals'
  return asLineRow(block, found, isPlaced, context)
}

/** The sections around the work. */
const FRAMING: ReadonlySet<SectionKind> = new Set(['guiding', 'principles', 'closing'])

function goalReadings(block: Block, text: string, context: BlockContext): ReturnType<typeof goalsIn> {
  if (block.kind === 'monthlyItem')
    return goalsOfItem(text, { month: block.months?.at(-1) ?? null, part: context.part })
  if (context.isPast || context.recurrence !== null) return []
  if (context.cell !== null) return goalsInCell(text, context.cell)
  // 一、新建工会20家。…: a run-in heading can state a goal.
  if (block.kind === 'heading')
    return goalsIn(block.level === 0 ? '' : text).filter(({ value }) => value !== null && value > 0)
  if (block.kind === 'goal') return goalsIn(text, true)
  const { sectionKind } = context
  const goals = goalsIn(text, sectionKind === 'goals', sectionKind === 'budget')
  return FRAMING.has(sectionKind) ? goals.filter((goal) => !isSlogan(text, goal)) : goals
}

const NO_FIGURE = {
  start: 0,
  source: 'block',
  doubt: null,
  comparator: '=',
  value: null,
  valueMax: null,
  unit: null,
  fixed: [],
} as const satisfies Partial<Goal>

/** 6月底前由陈静负责走访职工: what a goal block without a figure can still say. */
const deadlineAndOwners = (text: string): Pick<Goal, 'deadline' | 'owners'> => ({
  deadline: deadlineOf(maskQuoted(toSimplified(text))),
  owners: peopleIn(text).owners,
})

/** A dated heading needs this many other characters to be a task. */
const MIN_HEADING_TASK = 6
/** A longer heading is read like any sentence. */
const MAX_PLAIN_HEADING = 30
/** “五一”期间活动安排（暂定）: introduces a schedule, so it is not a task. */
const INTRODUCES_SCHEDULE = /(?:安排|计划|日程|要点)(?:如下)?(?:[（(][^（）()]*[)）])?\s?[:：]?$/u

function headingItems({ level }: Block, text: string, { stageMonths, part }: BlockContext): ItemReading[] {
  if (stageMonths.length > 0 && !isStage(text)) return [itemOf(text, { months: stageMonths, part })]
  if (level === 0 || isStage(text) || INTRODUCES_SCHEDULE.test(toSimplified(text))) return []
  return itemsInProse(text).filter(
    ({ months, task }) =>
      text.length > MAX_PLAIN_HEADING ||
      ((months.length > 0 || /[一1][次期场]/u.test(task)) && task.length >= MIN_HEADING_TASK),
  )
}

/** The items in any block that is not itself a monthly item. */
function proseItems(
  block: Block,
  text: string,
  context: BlockContext,
  goals: readonly GoalReading[],
): ItemReading[] {
  if (context.isPast) return []
  if (block.kind === 'heading') return headingItems(block, text, context)
  if (context.cell !== null) return itemsInCell(text, context.cell)
  if (/[\t|｜]/u.test(text) && isTotalRow(text)) return []
  const items = itemsInProse(text, context.stageMonths, context.dateOrder, context.firstMonth).map((item) =>
    withDay(item, context.day),
  )
  // A line of a list under 每周工作：.
  if (items.length === 0 && context.recurrence !== null)
    return [{ ...inheritedItem(text, []), recurrence: context.recurrence }]
  // A goal's date is its deadline and not a task.
  return block.kind === 'goal'
    ? items.filter(({ months }) => months.length === 0)
    : withoutGoalDeadlines(text, items, goals)
}
