/** Plain-text tables: one row per line, with cells separated by bars, tabs or spaces. */
import type { ColumnRole } from '#shared/plan/blocks/block.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { datesIn } from './dates.ts'
import { monthHeadingOf } from './monthHeadings.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { whenOf } from './when.ts'

const BAR = /[|｜\t\n]/u
/** A bar at the end of a line and the line break count as one separator. */
const BAR_SEPARATOR = /[|｜\t\n][ \u3000\r\n]*/gu
/** In a row without bars, whose columns are aligned with spaces. */
const SPACE_SEPARATOR = /[ \u3000]{2,}/gu
const LINE_BREAKS = /[\r\n][ \u3000\r\n]*/gu
const separatorIn = (row: string): RegExp => (BAR.test(row) ? BAR_SEPARATOR : SPACE_SEPARATOR)
const hasCells = (row: string): boolean => BAR.test(row) || row.search(SPACE_SEPARATOR) > 0

/** 3 / 植树 / (blank) / 5月: a blank line is an empty cell, unless all cells have one between them. */
function cellsOnLines(row: string): string[] {
  const cells = row.split(LINE_BREAKS)
  const gaps = [...row.matchAll(LINE_BREAKS)].map(([breaks]) => breaks.split('\n').length - 1)
  const smallest = Math.min(...gaps)
  return cells.flatMap((cell, at) => [
    ...Array.from({ length: at === 0 ? 0 : (gaps[at - 1] ?? smallest) - smallest }, () => ''),
    cell,
  ])
}

/** The cells of a row. A closing bar does not start another. */
export function cellsIn(row: string): string[] {
  const text = row.trimEnd()
  if (text.includes('\n') && !/[|｜\t]/u.test(text)) return cellsOnLines(text)
  const end = /[|｜]$/u.test(text) ? text.length - 1 : row.length
  return row.slice(0, end).split(separatorIn(row))
}

/** The first cell of `cells`, which is a part of `row`. */
export function firstCell(cells: string, row: string): string {
  const end = cells.search(separatorIn(row))
  return end < 0 ? cells : cells.slice(0, end).trimEnd()
}

const TIME_QUALIFIERS = words`活动 完成 实施 举办 起止 办理 开展 召开 截止 执行 落实`
const TIME_NAMES = [
  /月|月\s?份/u,
  // 计划完成时间节点
  pattern`(?:拟|计划|预定|预计)?${TIME_QUALIFIERS}?(?:时\s?间|日期|月份|时限|期限)(?:安排|节点|要求|[(（]月份?[)）])?`,
  /(?!出生|生日|入[会职党]|退休|发布|更新|填[表报]|制表)\p{Script=Han}{2}(?:时间|日期)/u,
  /months?|(?:(?:target|start|due|end|completion) ){0,2}(?:dates?|deadlines?|time(?:line|scale| ?frame))/u,
  /(?:by )?when|time|timing|due(?: by)?|quarter|frequency|how often/u,
]
const TASK_NAMES = [
  words`^jobs?$ 要[点项]`,
  // In a table of trips, the destination is the task.
  /(?:旅游|参观|考察|疗休养|游览|研学)(?:地点|线路|路线|目的地)/u,
  words`内容 事项 任务 项目 安排 重点 主题 措施 (?:活动|工作|会议|课程)名称 ^(?:主要)?(?:活动|工作)$`,
  words`tasks? ^dut(?:y|ies)$ activit actions? event what`,
]

/** Who pays for the work or checks it does not do it, and "needed by" heads a time. */
const OTHER_AGENTS = words`
  approv authori[sz] sign check review verif monitor audit fund financ sponsor paid propos request suggest rais
  need requir expect complet finish achiev due start attend affect budget cost amount date`
/** Carried out by, Action taken by, 经办人: a header that names who does the work. */
const AGENT_NAMES = [
  pattern`(?!.*\b${OTHER_AGENTS})(?:[a-z]+ ){0,3}(?:[a-z]+ed|led|done|run|held|[a-z]*taken|given|made)(?: out)? by`,
  /assigned to|assignees?|in charge|organi[sz]ers?|by whom/u,
  /(?:执行|经办|实施|落实|办理)(?:人|者|部门|科室|单位)/u,
]

/** The first match gives a header cell's role. */
const ROLE_PATTERNS: readonly [ColumnRole, RegExp][] = [
  ['month', withFlags('i', pattern`^${TIME_NAMES}$`)],
  // 项目负责人, Event team: the last word says what the column holds.
  ['owner', /^(?:项目|任务|(?:action|task|event|activity) )(?:负责人|责任人|小?组|owner|lead|team|by)$/iu],
  ['owner', withFlags('i', pattern`^${AGENT_NAMES}$`)],
  ['task', withFlags('i', TASK_NAMES)],
  ['goal', /目标|指标|targets?|goals?|objectives?/iu],
  ['owner', /负责|责任|牵头|承办|主办|owners?|persons?|people|responsible|roles?|lead|who|chair/iu],
  // A typed row does not know its header's unit; the table model does, and removes it before asking.
  ['amount', /^(?!.*(?:[万千]元|来源|渠道|科目)).*(?:经费|预算|金额|费用|budget|cost|amount|^\p{Sc}$)/iu],
]

/** A header without the spaces that spread it over its cell (负 责 人). */
export const withoutPadding = (cell: string): string => cell.trim().replace(/(?<=\p{Script=Han})\s+/gu, '')

/** The role that a header cell names. */
export const columnRoleOf = memoize((cell): ColumnRole => {
  const name = withoutPadding(toSimplified(cell))
  return ROLE_PATTERNS.find(([, regex]) => regex.test(name))?.[0] ?? 'other'
})

const EVENT_DETAILS = words`
  (?:参加|参与)(?:范围|对象|人员|人) 对象 人员 地点 场所 形式 要求 类别 类型 级别 规模 天数 人数 名额`
const DESCRIPTION_NAMES = words`说明 items? names? description`
const DESCRIPTION_COLUMN = withFlags('i', pattern`^${DESCRIPTION_NAMES}$`)
const OTHER_NAMES = [
  words`序号 编号 周次 周数 星期 no\.?`,
  pattern`(?:活动|工作|会议|培训|比赛)?${EVENT_DETAILS}`,
  words`备\s?注 location venue notes? remarks? place where status progress comments? category ref #`,
  DESCRIPTION_NAMES,
]
/** Schedule columns that have no role. */
const OTHER_COLUMN = withFlags('i', pattern`^${OTHER_NAMES}$`)

/** Whether a header names a column that is known to hold no tasks. */
export const isDetailColumn = (cell: string): boolean => OTHER_COLUMN.test(withoutPadding(toSimplified(cell)))

/** Whether a header names a column that holds the tasks only if no other does. */
export const isDescriptionColumn = (cell: string): boolean =>
  DESCRIPTION_COLUMN.test(withoutPadding(toSimplified(cell)))

/** Whether a cell is only the name of a schedule column. */
export function isColumnName(cell: string): boolean {
  // Only a name that is spread evenly (主 要 工 作) is one: 时间 内容 is two.
  const name = /^(?:\p{Script=Han}[ \u3000]+)+\p{Script=Han}$/u.test(cell) ? withoutPadding(cell) : cell
  return (
    name.length <= (/\p{Script=Han}/u.test(name) ? 8 : 24) &&
    !/[。；;，,：:、\d]/u.test(name) &&
    (columnRoleOf(name) !== 'other' || isDetailColumn(name))
  )
}

/** 月份 | 工作要点 | 负责人: the columns of a schedule's header line; null for other lines. */
export function headerColumns(line: string): readonly ColumnRole[] | null {
  if (!hasCells(line) || line.length > 200) return null
  const cells = cellsIn(line)
  return BAR.test(line) || cells.every(isColumnName) ? columnsOf(cells) : null
}

const MAX_SPACED_HEADER = 40
/** Two words, such as 时间 安排, may be one name. */
const MIN_SPACED_COLUMNS = 3

/** 时间 工作内容 责任部门: the columns of a header separated by single spaces; null for other lines. */
export function spacedColumns(line: string): readonly ColumnRole[] | null {
  const cells = line.length > MAX_SPACED_HEADER ? [] : line.split(/[ \u3000]/u)
  return cells.length >= MIN_SPACED_COLUMNS && cells.every(isColumnName) ? columnsOf(cells) : null
}

const CATEGORY_COLUMN = /^\s*(?:工作|活动|重点)?(?:项目|項目|主题|主題|类别|類別)\s*$/u

/** The roles of header cells; null unless there is a month column and a task column. */
export function columnsOf(cells: readonly string[]): readonly ColumnRole[] | null {
  const roles = cells.map(columnRoleOf)
  // 项目 | 工作内容: beside a real task column, 项目 is only a category.
  const hasTaskColumn = roles.some((role, at) => role === 'task' && !CATEGORY_COLUMN.test(cells[at] ?? ''))
  const columns = roles.map((role, at) =>
    hasTaskColumn && CATEGORY_COLUMN.test(cells[at] ?? '') ? 'other' : role,
  )
  return columns.includes('month') && columns.includes('task') ? columns : null
}

export const EMPTY_CELL = /^(?:[/／\\—–-]*|无|無|none|n\/a)$/iu

const TOTAL = /[合总小共]\s*计(?!划)/u
const TOTAL_CELL = [
  pattern`[\d\p{Script=Han}]{1,8}${TOTAL}`,
  /(?:grand |sub-?)?totals?(?: (?:budget|costs?|spend|expenditure))?/u,
]
const TOTAL_ROW = withFlags('i', pattern`^\s*(?:${TOTAL}|${TOTAL_CELL}[:：]? *(?:$|[\t|｜]))`)

/** 合计 | 9800, 上半年小计, Total: a row, or its cell. */
export const isTotalRow = (row: string): boolean => TOTAL_ROW.test(toSimplified(row))

/** 工作内容 | 完成时限 */
export const isTimeAfterTask = (columns: readonly ColumnRole[]): boolean =>
  columns.indexOf('month') > columns.indexOf('task')

const ROW_NUMBER = /^\d{1,2}[\dA-Z.]{0,5}\s*$/u

/** Like `cellsIn`, but also splits at single spaces if that gives one cell per column. */
function cellsForColumns(row: string, columns: readonly ColumnRole[]): string[] {
  const cells = cellsIn(row)
  const spaced = cells.length > 1 ? [] : row.trim().split(/[ \u3000]/u)
  return spaced.length === columns.length ? spaced : (cellsAroundTime(spaced, columns) ?? cells)
}

/** 2 春游 4月中旬 南湖: in a row with too few or too many words, the time shows where its task ends. */
function cellsAroundTime(pieces: readonly string[], columns: readonly ColumnRole[]): string[] | null {
  const month = columns.indexOf('month')
  if (month < 1 || columns[month - 1] !== 'task') return null
  const time = pieces.findIndex((piece, at) => at >= month && datesIn(piece)[0]?.start === 0)
  if (time < 0) return null
  const known = [...pieces.slice(0, month - 1), pieces.slice(month - 1, time).join(' '), pieces[time] ?? '']
  // It is not known which of the later words belongs to which column.
  return columns.map((_, at) => known[at] ?? '')
}

/** Whether an item's text holds its time cell, which is otherwise its month heading: 3 2.24-2.28 体检登记 王某. */
export const includesTimeCell = (row: string, columns: readonly ColumnRole[]): boolean =>
  isTimeAfterTask(columns) ||
  (columns.indexOf('month') > 0 && cellsIn(row).length === 1 && cellsForColumns(row, columns).length > 1)

/** A row's cells, one for each column. A short row is taken to lack its first cells. */
export function alignedCells(row: string, columns: readonly ColumnRole[]): string[] {
  const cells = cellsForColumns(row, columns)
  const isNumbered = ROW_NUMBER.test(cells[0] ?? '')
  // 1A.1 | Review the rules | June, under Action | Date: the row's number has no column.
  const extra = columns[0] === 'task' && isNumbered ? 1 : 0
  // Under 序号, a short row that has its number lacks its last cells instead.
  const missing = columns[0] === 'other' && isNumbered ? 0 : Math.max(0, columns.length - cells.length)
  return columns.map((_, at) => cells[at + extra - missing]?.trim() ?? '')
}

/** 部门 | 1月 | 2月: a header whose columns, but for the first, are months. */
export function isMonthHeaderRow(line: string): boolean {
  const cells = line.length > 200 ? [] : cellsIn(line.trim()).flatMap((cell) => cell.trim() || [])
  const areMonths = cells.map((cell) => monthHeadingOf(cell)?.length === cell.length)
  return areMonths.filter(Boolean).length > 1 && !areMonths.includes(false, 1)
}

/**
 * A row's month cell, expected at index `column`; `end` is where the next cell starts. It is empty, at offset 0,
 * in a row that omits it. Null if the line has no cells.
 */
export function monthCellOf(
  line: string,
  column: number,
): { start: number; end: number; text: string } | null {
  if (!hasCells(line)) return null
  const separatorEnds = [...line.matchAll(separatorIn(line))]
    .slice(0, column + 1)
    .map((match) => match.index + match[0].length)
  const start = column === 0 ? 0 : (separatorEnds[column - 1] ?? 0)
  const end = separatorEnds[column] ?? 0
  const text = (line.slice(start, end).split(separatorIn(line), 1)[0] ?? '').trim()
  return separatorEnds.length > column && (text === '' || whenOf(text) !== null)
    ? { start, end, text }
    : { start: 0, end: 0, text: '' }
}
