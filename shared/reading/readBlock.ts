import type { Block } from '../plan/block.ts'
import { parseFix } from '../plan/fix.ts'
import type { Deadline, Goal, MonthlyItem, Part, SectionKind } from '../plan/plan.ts'
import { amountDoubt } from './phrases/amounts.ts'
import { unbroken } from './copies/brokenLines.ts'
import { type CellOver, itemsInCell } from './items/cells.ts'
import { correctGoals, correctItem } from './corrections.ts'
import { descendingDoubt } from './goals/doubts.ts'
import { type Span, maskQuoted } from './phrases/clauses.ts'
import { deadlineOf } from './phrases/deadlines.ts'
import { toSimplified } from './phrases/toSimplified.ts'
import { goalsIn, goalsOfItem } from './goals/goals.ts'
import type { Column } from './items/column.ts'
import { itemOf, type ItemReading } from './items/items.ts'
import { ownItemOf } from './items/ownItem.ts'
import { peopleIn } from './phrases/people.ts'
import { itemsInProse } from './items/prose.ts'
import { recordOf } from './items/records.ts'
import type { Recurrence } from './phrases/recurrence.ts'
import { markLength } from './items/proseTask.ts'
import { isStage } from './front/sections.ts'
import type { LiveBlock } from './struck.ts'
import { headerColumns, spacedColumns } from './items/tables.ts'

/** What a block's reading depends on besides the block. */
export type Context = {
  kind: SectionKind
  /** The section tells what was done: its prose undertakes nothing. */
  isPast: boolean
  part: Part | null
  /** Of the table line above, for items that are its rows. */
  columns: readonly Column[]
  /** For table cells: what their row and column say. */
  cell: CellOver | null
  /** The months of the stage that the block stands in (宣传发动阶段（3月—4月）), or for a heading those that stand below it. */
  stage: readonly number[]
  /** The time of the numbered paragraph that this one goes on from. */
  until: Deadline | null
  /** How often the list is due that the block is a line of. */
  often: Recurrence | null
}

/** One block's goals and items, with offsets from the block's first word. */
export type BlockReading = {
  goals: Goal[]
  monthly: MonthlyItem[]
  /** A figure of it lost a dash in copying, whether a member put it right or not. */
  isDamaged: boolean
  /** What the columns of the rows below hold, when the block is a table's header line. */
  columns: readonly Column[] | null
}

/** 明年，我们将于4月…: where a report turns to what comes next. */
const NEXT_YEAR = /(?<=^|[。；;])(?:明年|来年|新的一年)里?[，,]/u

function mapStarts(reading: BlockReading, map: (start: number) => number): BlockReading {
  const move = <T extends { start: number }>(one: T): T => ({ ...one, start: map(one.start) })
  return { ...reading, goals: reading.goals.map(move), monthly: reading.monthly.map(move) }
}

/** One block's goals and items in its context. */
export function readBlock(block: LiveBlock, context: Context): BlockReading {
  const reading = readText(block, context)
  return block.offsets ? mapStarts(reading, (start) => block.offsets?.[start] ?? 0) : reading
}

function readText(block: Block, context: Context): BlockReading {
  const { id, text } = block
  const ahead = context.isPast && block.kind === 'paragraph' ? text.search(NEXT_YEAR) : -1
  if (ahead >= 0) {
    const rest = readText({ ...block, text: text.slice(ahead) }, { ...context, isPast: false })
    return mapStarts(rest, (start) => start + ahead)
  }
  // A goal or item that was only just begun says nothing yet.
  if (text.trim() === '') return NOTHING
  const { words, at } =
    block.kind === 'cell' || recordOf(text) !== null
      ? { words: text, at: (place: number) => place }
      : unbroken(text, block.kind === 'monthlyItem' && context.columns.length === 0)
  const placeOf = ({ start, end }: Span): { start: number; quote: string } => ({
    start: at(start),
    quote: text.slice(at(start), at(end - 1) + 1),
  })
  const fix = parseFix(block.fix)
  const isItem = block.kind === 'monthlyItem'
  const isGoal = block.kind === 'goal'
  const readings = isItem
    ? goalsOfItem(words, context.columns, { month: block.months?.at(-1) ?? null, part: context.part })
    : context.isPast || context.often !== null || context.cell?.isTask === false
      ? []
      : block.kind === 'heading'
        ? // 一、新建工会20家。…: a heading that runs into its text.
          goalsIn(block.level === 0 ? '' : words).filter(({ value }) => value !== null && value > 0)
        : goalsIn(
            words,
            isGoal || (context.kind === 'goals' && context.cell === null),
            context.kind === 'budget' && !isGoal,
          )
  const until = readings.length > 0 && context.until !== null && THEN.test(text) ? context.until : null
  const goals = readings.map((reading): Goal => {
    const { start, end, doubt, ...fields } = reading
    return {
      block: id,
      ...placeOf({ start, end }),
      source: isGoal ? 'block' : 'prose',
      ...fields,
      deadline: reading.deadline ?? until,
      doubt: doubt ?? descendingDoubt(reading),
      fixed: [],
    }
  })
  if (isGoal && goals.length === 0)
    goals.push({ ...UNREAD_GOAL, ...unfiguredGoal(words), block: id, quote: text, metric: text })

  const items = isItem
    ? [ownItemOf(words, { months: block.months ?? [], part: context.part, columns: context.columns })]
    : proseItems(block, words, context)
  const monthly = items.map((reading): MonthlyItem => {
    const { start, end, ...fields } = reading
    const item: MonthlyItem = {
      block: id,
      ...placeOf({ start, end }),
      source: isItem ? 'block' : 'prose',
      doubt: isItem && reading.amount !== null ? amountDoubt(words) : null,
      expected: null,
      ...fields,
      fixed: [],
    }
    return isItem ? correctItem(item, fix) : item
  })
  return {
    goals: isGoal ? correctGoals(goals, fix) : goals,
    monthly,
    isDamaged: goals.some(
      ({ doubt, unit }) => doubt?.reason === 'glued' || (doubt?.reason === 'joined' && unit === null),
    ),
    columns: block.kind === 'paragraph' ? (headerColumns(text) ?? spacedColumns(text)) : null,
  }
}

/** Words that speak of the time that was named before. */
const THEN = /最后|最终|届时|届時|期间|期間|其间|时间段|時間段|时段|時段|(?:活动|评比|比赛|培训)(?:结束)?后/u

const NOTHING: BlockReading = { goals: [], monthly: [], isDamaged: false, columns: null }

const UNREAD_GOAL = {
  start: 0,
  source: 'block',
  doubt: null,
  comparator: '=',
  value: null,
  valueMax: null,
  unit: null,
  fixed: [],
} as const satisfies Partial<Goal>

/** By when and whose a goal is that gives no figure (6月底前由陈静负责走访职工). */
const unfiguredGoal = (words: string): Pick<Goal, 'deadline' | 'owners'> => ({
  deadline: deadlineOf(maskQuoted(toSimplified(words))),
  owners: peopleIn(words).owners,
})

/** A heading that has a date and says less is none of a task. */
const MIN_TASK = 6
/** What is longer is a sentence, and says what is to be done as any other does. */
const LONGEST_NAME = 30

/** “五一”期间活动安排（暂定）: what stands below, and no task. */
const NAMES_SCHEDULE = /(?:安排|计划|日程|要点)(?:如下)?(?:[（(][^（）()]*[)）])?\s?[:：]?$/u

/** A line of a list that is due every so often. */
function routineItem(words: string, often: Recurrence): ItemReading {
  const start = markLength(words)
  const item = itemOf(words.slice(start), { months: [], part: null, columns: [] })
  return { ...item, recurrence: often, start, end: words.length }
}

const proseItems = (block: Block, words: string, context: Context): ItemReading[] => {
  if (context.isPast) return []
  if (block.kind === 'heading' && context.stage.length > 0 && !isStage(words))
    return [itemOf(words, { months: context.stage, part: null, columns: [] })]
  if (block.kind === 'heading')
    return block.level === 0 || isStage(words) || NAMES_SCHEDULE.test(toSimplified(words))
      ? []
      : itemsInProse(words).filter(
          ({ months, task }) =>
            words.length > LONGEST_NAME ||
            ((months.length > 0 || /[一1][次期场]/u.test(task)) && task.length >= MIN_TASK),
        )
  if (context.cell !== null) return itemsInCell(words, context.cell)
  const items = itemsInProse(words, context.stage)
  if (items.length === 0 && context.often !== null) return [routineItem(words, context.often)]
  // The date of a goal among goals is by when it is reached.
  return block.kind === 'goal' && context.kind === 'goals'
    ? items.filter(({ months }) => months.length === 0)
    : items
}
