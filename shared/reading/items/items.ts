import type { Amount, Part } from '../../plan/plan.ts'
import { amountIn, amountInCell } from '../phrases/amounts.ts'
import { type Span, trimTrailing } from '../phrases/clauses.ts'
import { clockIn, withoutTimeLine } from '../phrases/clock.ts'
import { type MonthPhrase, monthPhrases } from '../phrases/dates.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { festivalIn, festivalMonth } from '../phrases/festivals.ts'
import { peopleIn } from '../phrases/people.ts'
import { cellInColumn, cellsIn, cellsForColumns, EMPTY_CELL, isSpacedRow, isTimeAfterTask } from './tables.ts'
import { isNarrower, narrowed } from './narrowTimes.ts'
import { recordOf } from './records.ts'
import { type When, whenOf } from '../phrases/when.ts'
import { frequencyIn, type Recurrence } from '../phrases/recurrence.ts'
import type { ColumnRole } from '../../plan/block.ts'

/** A monthly item read in a text; offsets are UTF-16 units of that text. */
export type ItemReading = Span & {
  months: number[]
  part: Part | null
  task: string
  time: string | null
  recurrence: Recurrence | null
  pending: boolean
  owner: string | null
  owners: string[]
  amount: Amount | null
  festival: string | null
}

const PENDING =
  /待定|待批|待[^，,。；;）)]{0,6}(?:通过|批准|确定|确认|落实后)|暂定|另行通知|(?:时间|地点|日期|人选)未定|\bTB[DAC]\b|\btentative(?:ly)?\b|to be (?:decided|confirmed|announced)/iu

/** Whether a text itself says that something is still open. */
export const isPending = (text: string): boolean => PENDING.test(toSimplified(text))

/** A task without the signs around it, and without the label that says that it is one (内容：…). */
export const trimTask = (text: string): string =>
  trimTrailing(
    text.replace(/^[\s、，,：:.．]+|^(?:主要|活动|工作)?内容\s?[：:]\s*(?=\S)/u, ''),
    '。；;，,、.．：:|｜',
  )

type Fields = Omit<ItemReading, 'start' | 'end' | 'months' | 'part' | 'task' | 'recurrence'>

/** What a task's own words say besides month and task. */
function fieldsOf(text: string): Fields {
  return {
    ...peopleIn(text),
    time: clockIn(text),
    pending: isPending(text),
    amount: amountIn(text),
    festival: festivalIn(text),
  }
}

/** What stands over an item: the months and part of its heading, and the columns of its table. */
export type ItemContext = { months: readonly number[]; part: Part | null; columns: readonly ColumnRole[] }

/**
 * The reading of a monthly item's block: the whole block is the item, its month the one that its words begin
 * with, else the heading's, else one that they name, else that of the festival that they are about.
 */
export function itemOf(text: string, over: ItemContext): ItemReading {
  const { task, owner, amount, recurrence, when } = partsOf(text, over)
  const phrases = monthPhrases(task)
  const [phrase] = phrases
  const isSet = phrases.length > 1 && EACH_TIME.test(toSimplified(task))
  const named = isSet ? [...new Set(phrases.flatMap((one) => one.months))] : (phrase?.months ?? [])
  const festival = festivalMonth(task)
  const isOwn = named.length > 0 && (leads(task, phrase) || isNarrower(task, phrases, over.months))
  const months =
    when !== null && (when.months.length > 0 || over.months.length === 0)
      ? [...when.months]
      : isOwn
        ? named
        : over.months.length > 0
          ? [...over.months]
          : named.length > 0
            ? named
            : festival === null
              ? []
              : [festival]
  const fields = fieldsOf(task)
  // Plan the review of early July, in June: that part is July's.
  const own = phrase?.months.some((month) => months.includes(month)) ? phrase.part : null
  return {
    ...fields,
    ...(owner === null ? {} : { owner, owners: [owner] }),
    amount: fields.amount ?? amount,
    pending: isPending(text),
    start: 0,
    end: text.length,
    months,
    part: when?.part ?? own ?? relativePart(task) ?? (isOwn ? null : over.part),
    // What says only when is all that there is of it.
    task: trimTask(withoutLeadingMonth(withoutTimeLine(task))) || trimTask(task) || task.trim(),
    time:
      fields.time ?? phrase?.time ?? (task === text ? null : (monthPhrases(text)[0]?.time ?? clockIn(text))),
    recurrence: frequencyIn(task) ?? recurrence,
  }
}

/** 上旬, 月底: a part of the month that stands over the task. */
const RELATIVE = /^(?:(上旬|月初)|(中旬|月中(?!秋))|(下旬|月底|月末))[，,、：:\s]*/u

/** Toward the end of the month, …: as 月底 is. */
const ENGLISH_RELATIVE =
  /^(?:(?:towards?|at|by|in|before) )?(?:the )?(?:(beginning|start)|(middle)|end) of (?:the |each )?month\b/iu

function relativePart(task: string): Part | null {
  const match = RELATIVE.exec(task) ?? ENGLISH_RELATIVE.exec(task)
  return match === null ? null : match[1] ? 'early' : match[2] ? 'mid' : 'late'
}

/** 3月和9月各一次: one task in each of the times named. */
export const EACH_TIME = /各(?:自|举办|组织|开展|召开|进行|安排)?[一1两二2](?:次|期|场|回)/u

type Cells = Pick<ItemReading, 'task' | 'owner' | 'amount' | 'recurrence'> & { when: When | null }
const NO_CELLS = { owner: null, amount: null, recurrence: null, when: null }

/** What an item's words are: a record's, a row's of a table, or its task alone. */
function partsOf(text: string, over: ItemContext): Cells {
  const record = recordOf(text)
  if (record !== null)
    return { ...NO_CELLS, ...record, recurrence: record.when.recurrence, amount: amountIn(text) }
  return over.columns.length === 0 ? { ...NO_CELLS, task: text } : cellsOf(text, over)
}

/** 全年, 每季度: a cell that says how often is no longer. */
const LONGEST_OFTEN = 4

/** Whether the time of a row is one of its own cells, and does not stand before all of them. */
const standsApart = (text: string, columns: readonly ColumnRole[]): boolean =>
  isTimeAfterTask(columns) || isSpacedRow(text, columns)

/** The cells of a row behind its month; where single spaces part them there are as many as columns, or fewer where the last are empty. */
function rowCells(text: string, columns: readonly ColumnRole[]): string[] {
  const cells = (standsApart(text, columns) ? cellsForColumns(text, columns) : cellsIn(text)).map((cell) =>
    cell.trim(),
  )
  // 植树 / (empty) / 2000: an empty line is a cell where that makes as many as there are behind the month.
  const lines = text.split('\n').map((cell) => cell.trim())
  if (lines.length > cells.length && lines.length === columns.length - columns.indexOf('month') - 1)
    return lines
  const words = cells.length > 1 || columns.length < 3 ? [] : text.trim().split(/[ \u3000]/u)
  return words.length > 1 && words.length < columns.length - columns.indexOf('month') ? words : cells
}

/** What stands in a row whose columns stand under `columns`. */
function cellsOf(text: string, { columns, months }: ItemContext): Cells {
  const cells = rowCells(text, columns)
  // 月份 | 工作: what spaces part there are tasks of one cell.
  if (cells.length < 2 || (columns.length === 2 && !/[|｜\t\n]/u.test(text)))
    return { ...NO_CELLS, task: text }
  if (standsApart(text, columns)) return rowOf(text, columns)
  // The row's own words begin after the month's cell, or with it where that says how often (每季度).
  const month = columns.indexOf('month')
  const last = columns.lastIndexOf('month')
  const [first = ''] = cells
  const isWhole = cells.length === columns.length - month || first.length <= LONGEST_OFTEN
  const often = isWhole ? whenOf(first) : null
  const recurrence = often?.months.length === 0 ? often.recurrence : null
  const after = often?.months.length === 0 ? month : month + 1
  const at = (column: ColumnRole): string | null => {
    const cell = columns.includes(column) ? cells[columns.indexOf(column) - after] : undefined
    return cell === undefined || EMPTY_CELL.test(cell) ? null : cell
  }
  return {
    task: at('task') ?? text,
    owner: at('owner'),
    amount: amountOf(text, at),
    recurrence,
    when: last > month ? narrowed(cells[last - after] ?? '', months) : null,
  }
}

/** What a row says that it costs: in the column for that, else where a remark names it as such (经费约5000元). */
const amountOf = (text: string, at: (column: ColumnRole) => string | null): Amount | null => {
  const cell = at('amount')
  if (cell !== null) return amountInCell(cell)
  const remark = cellsIn(text).find((one) => COST.test(toSimplified(one)))
  return remark === undefined ? null : amountIn(remark)
}
const COST = /经费|预算|费用|budget|cost/iu

/** A row whose time stands behind its task. */
function rowOf(text: string, columns: readonly ColumnRole[]): Cells {
  const at = (column: ColumnRole): string | null => {
    const cell = cellInColumn(text, columns, column)
    return cell === null || EMPTY_CELL.test(cell) ? null : cell
  }
  const when = whenOf(at('month') ?? '')
  return {
    task: at('task') ?? text,
    owner: at('owner'),
    amount: amountOf(text, at),
    recurrence: when?.recurrence ?? null,
    when,
  }
}

/** 今年3月, 拟于3月: words that only lead up to the month. */
const UP_TO =
  /^[【[(（“"]?(?:[今本]年的?)?(?:即|拟|决定|计划|预计|安排(?=在|于)|将|于|在|到|自|从|不迟于)*$|^(?:by|before|on|in|from|until) $/iu

const leads = (text: string, phrase: MonthPhrase | undefined): phrase is MonthPhrase =>
  phrase !== undefined && UP_TO.test(text.slice(0, phrase.start))

/** A line that begins with its month, or with several (3月和下半年9月), is read without them. */
export function withoutLeadingMonth(text: string): string {
  const [phrase] = monthPhrases(text.slice(0, 60))
  if (!leads(text, phrase)) return text.replace(RELATIVE, '')
  const rest = text.slice(phrase.end)
  const next = /^[和与與及、](?:[上下]半年)?/u.exec(rest)?.[0].length ?? 0
  const after = rest.slice(next)
  if (next > 0 && monthPhrases(after.slice(0, 40))[0]?.start === 0) return withoutLeadingMonth(after)
  const task = rest.replace(
    /^(?:[份的起止，,：:、\s】\])）”"]|[（(]?(?:星期|周|週)[一二三四五六日天][)）]?|前后|左右|[期之]?[间間](?![接隔断歇])|[之以]?前(?![往期后台沿]))+/u,
    '',
  )
  // 【12月份庆生会】: the bracket before the month goes with its other half.
  return /^[【[(（]/u.test(text) && !/[【[(（]/u.test(task) ? task.replace(/[】\])）]$/u, '') : task
}
