/** Reads the tasks and goals in one cell of a schedule. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import type { FieldWords } from '#shared/plan/plan.ts'
import { type GoalReading, goalsIn } from '../goals/goals.ts'
import { amountInCell, isSpreadsheetError } from '../phrases/amounts.ts'
import { datesIn } from '../phrases/dates.ts'
import { isDetailLine } from '../phrases/details.ts'
import { ownersInCell } from '../phrases/people.ts'
import { leadingWhen } from '../phrases/when.ts'
import { moneyIn } from '../values/proseSums.ts'
import { isAllYear } from '../values/time.ts'
import type { CellContext } from './cells.ts'
import { ownersStand } from './rowOwners.ts'
import { itemOf, type ItemReading, trimTask, withDay } from '../items/items.ts'
import { markerLength } from '../items/proseTask.ts'
import { splitAtSpaces, splitTasks, taskNumber } from '../items/schedule.ts'
import { EMPTY_CELL } from '../phrases/columnNames.ts'

/** A line that ends like this goes on in the next. */
const OPEN_END = /(?:[，,、]|以及|(?<![参參])[与與]|\b(?:and|or|of|the|for|to|with|in|at))\s*$/u
/** No task starts with a conjunction, or with closing punctuation. */
const OPEN_START =
  /^(?:[并並](?![购購])|以?及(?![时時早])|和(?![谐諧])|同[时時]|[或且的，、）)&]|(?:And|With|Plus) )/u
/** （含家属）, or words in lower case below a capitalised line. */
const continues = (above: string, line: string): boolean =>
  line !== '' &&
  markerLength(line) === 0 &&
  (OPEN_END.test(above.slice(-12)) ||
    OPEN_START.test(line) ||
    /^[（(][^（()）]*[）)]$/u.test(line) ||
    (/^[a-z]{2}/u.test(line) && /^\P{Ll}*\p{Lu}/u.test(above.slice(0, 8))))

/** A cell's lines. One that gives a detail (地点：礼堂), or goes on with a sentence, stays with the line above. */
function linesOf(text: string): string[] {
  const lines: string[] = []
  for (const line of text.split('\n')) {
    const [above = '', own] = [lines.at(-1), line.trim()]
    const isPart =
      lines.length > 0 &&
      (isDetailLine(own) || (continues(above, own) && tasksOnLine(above).length === 1 && !leadingWhen(own)))
    lines.push(isPart ? `${lines.pop()}\n${line}` : line)
  }
  return lines
}

function tasksOnLine(line: string): string[] {
  if (line.trim() === '') return []
  if (line.includes('\n')) return [line]
  return typedNumber(line) === null ? splitAtSpaces(line).flatMap(splitTasks) : splitTasks(line)
}

/** A cell's price per head has never been an `amount`, so programs that add up a table's amounts stay right. */
const PER_HEAD = /[人位名户戶]|person|head|member/iu

/** A task's own sum stands, in doubt if its budget cell has another. A price per head gives way to the cell. */
function budgetOfRow(task: string, budget: string, unit: string): Partial<ItemReading> {
  const [[own], amount] = [moneyIn(task), amountInCell(budget, unit)]
  if (own === undefined && isSpreadsheetError(budget))
    return { words: { budget }, doubt: { reason: 'partial', readings: [budget] } }
  if (own === undefined || (amount !== null && (own.amount.per || own.amount.value === amount.value)))
    return { amount: PER_HEAD.test(amount?.per ?? '') ? null : amount, words: { budget } }
  if (amount === null ? !/[1-9]/u.test(budget) : amount.per) return {}
  return { doubt: { reason: 'two-sums', readings: [task.slice(own.start, own.end), budget] } }
}

/** The words of a row's time, unless its task has a time of its own. */
function timeWords(item: ItemReading, { words, months, recurrence }: CellContext): FieldWords {
  if (words === '') return {}
  if (recurrence !== null && months.length === 0) return item.recurrence === null ? { frequency: words } : {}
  return item.months.join() === months.join() && datesIn(item.time ?? '').length === 0 ? { due: words } : {}
}

/** Reads words as one item, with what their row says. Only one task of a cell `takesBudget` from the row. */
export function itemInRow(
  text: string,
  row: CellContext,
  takesBudget = false,
  isOneOfSeveral = false,
): ItemReading {
  const item = itemOf(text, { months: row.months, part: row.part })
  const budget = takesBudget && !EMPTY_CELL.test(row.amount ?? '') ? row.amount : null
  const paid = budget ? budgetOfRow(text, budget, row.unit) : {}
  const words = { ...timeWords(item, row), ...item.words, ...paid.words }
  const takesRowOwner =
    item.owner === null ? row.owner !== null : !ownersStand(text, item.owners, row, isOneOfSeveral)
  return {
    ...withDay(item, row.day),
    recurrence: item.words?.frequency ? null : (item.recurrence ?? row.recurrence),
    pending: item.pending || row.pending,
    ...paid,
    ...(Object.keys(words).length > 0 && { words }),
    ...(takesRowOwner && ownersInCell(row.owner ?? '')),
  }
}

const LEADING_DAY = /^(1[0-2]|[1-9])[./](3[01]|[12]\d|[1-9])日?[\s:：]*(?=\p{Script=Han}|“)/u

/** The tasks in a cell. Each has the time of its row, or of the last month heading within the cell. */
export function itemsInCell(cellText: string, context: CellContext): ItemReading[] {
  if (context.holds !== 'tasks') return []
  const tasks: { text: string; row: CellContext; start: number }[] = []
  let row = context
  let lineStart = 0
  for (const line of linesOf(cellText)) {
    const heading = leadingWhen(line) ?? (isAllYear(line.trim()) ? leadingWhen(`${line}：`) : null)
    if (heading !== null)
      row = { ...context, ...heading.when, day: null, words: line.replace(/[：:].*/su, '').trim() }
    const rest = line.slice(heading?.length ?? 0)
    let offset = lineStart + line.length - rest.length
    for (const task of tasksOnLine(rest)) {
      const [date = '', month, day] = (row.isWeek && LEADING_DAY.exec(task.trimStart())) || []
      const isDay = date !== '' && (row.months.length === 0 || row.months.includes(Number(month)))
      const skip = (isDay ? date : taskNumber(task.trimStart(), row.months)).length
      const text = task.trimStart().slice(skip).trimEnd()
      const start = offset + (task.length - task.trimStart().length) + skip
      offset += task.length
      if (trimTask(text).length >= 2)
        tasks.push({
          text,
          start,
          row: isDay ? { ...row, months: [Number(month)], day: `${month}月${day}日`, words: '' } : row,
        })
    }
    lineStart += line.length + 1
  }
  // Lines without numbers, times or sums may be one task, so the first counts the row's budget for all of them.
  const mayBeOne = tasks.every(
    ({ text, row: own, start }) =>
      own === context &&
      /(?:^|\n) *$/u.test(cellText.slice(Math.max(0, start - 8), start)) &&
      moneyIn(text).length === 0,
  )
  return tasks.map(({ text, row: own, start }, at) => ({
    ...itemInRow(text, own, tasks.length === 1 || (at === 0 && mayBeOne), tasks.length > 1),
    start,
    end: start + text.length,
  }))
}

/** A small count in words describes its task (三项评语); a target is written in digits, or has a bound. */
const isTarget = (text: string, { start, end, comparator, unit }: GoalReading): boolean =>
  comparator !== '=' || unit === '%' || /[\d０-９十百千万]/u.test(text.slice(start, end))

/** The goals in a goal column, due when their row is, and the targets that a task states. */
export function goalsInCell(text: string, row: CellContext): GoalReading[] {
  const { holds, months, part, owner, words } = row
  if (holds === 'details') return []
  const goals = goalsIn(text, holds === 'goals').map((goal, _, all) =>
    ownersStand(text, goal.owners, row, all.length > 1)
      ? goal
      : { ...goal, owners: ownersInCell(owner ?? '').owners },
  )
  if (holds === 'tasks') return goals.filter((goal) => isTarget(text, goal))
  const month = months.at(-1)
  return goals.map((goal) => ({
    ...goal,
    deadline: goal.deadline ?? (month === undefined ? null : { month, part }),
    ...(goal.deadline === null && month !== undefined && words !== '' && { words: { due: words } }),
    owners: goal.owners.length > 0 || owner === null ? goal.owners : ownersInCell(owner).owners,
  }))
}
