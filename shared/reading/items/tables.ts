import { toSimplified } from '../phrases/toSimplified.ts'
import type { ColumnRole } from '../../plan/block.ts'

/** Tables as plain text has them: one row a line, cells between bars or tabs. */

const BAR = /[|｜\t\n]/u
/** What parts two cells; a bar at the end of a line and that line's end are one. */
const SEPARATOR = /[|｜\t\n][ \u3000\r\n]*/gu
/** What parts them in a row without bars, whose columns stand under each other. */
const SPACES = /[ \u3000]{2,}/gu
const separatorIn = (row: string): RegExp => (BAR.test(row) ? SEPARATOR : SPACES)
const hasCells = (row: string): boolean => BAR.test(row) || row.search(SPACES) > 0

/** 3 / 植树 / (empty) / 5月: an empty line between cells is an empty cell, unless all cells stand apart so. */
function cellsOnLines(row: string): string[] {
  const cells = row.split(LINE_ENDS)
  const ends = [...row.matchAll(LINE_ENDS)].map(([end]) => end.split('\n').length - 1)
  const least = Math.min(...ends)
  return cells.flatMap((cell, at) => [
    ...Array.from({ length: at === 0 ? 0 : (ends[at - 1] ?? least) - least }, () => ''),
    cell,
  ])
}
const LINE_ENDS = /[\r\n][ \u3000\r\n]*/gu

/** The cells of a row; the bar that closes it begins none. */
export function cellsIn(row: string): string[] {
  const words = row.trimEnd()
  if (words.includes('\n') && !/[|｜\t]/u.test(words)) return cellsOnLines(words)
  const end = /[|｜]$/u.test(words) ? words.length - 1 : row.length
  return row.slice(0, end).split(separatorIn(row))
}

/** The first of some cells of a row. */
export function firstCell(cells: string, row: string): string {
  const end = cells.search(separatorIn(row))
  return end < 0 ? cells : cells.slice(0, end).trimEnd()
}

const KINDS: readonly [ColumnRole, RegExp][] = [
  [
    'month',
    /^(?:月|月\s?份|(?:拟|计划|预定|预计)?(?:活动|完成|实施|举办|起止|办理|开展|召开|截止|执行|落实)?(?:时\s?间|日期|月份|时限|期限)(?:安排|节点|要求|[(（]月份?[)）])?|months?|(?:(?:target|start|due|end|completion) ){0,2}(?:dates?|deadlines?|timeline)|when|time)$/iu,
  ],
  [
    'task',
    /^jobs?$|要[点项]|(?:旅游|参观|考察|疗休养|游览|研学)(?:地点|线路|路线|目的地)|内容|事项|任务|项目|安排|重点|主题|措施|(?:活动|工作|会议|课程)名称|^(?:主要)?(?:活动|工作)$|tasks?|^dut(?:y|ies)$|activit|actions?|event|what/iu,
  ],
  ['goal', /目标|指标|targets?|goals?|objectives?/iu],
  ['owner', /负责|责任|牵头|承办|主办|owners?|persons?|people|responsible|roles?|lead|who|chair/iu],
  // A typed row does not know its header's unit; the table model does, and removes it before asking.
  ['amount', /^(?!.*(?:[万千]元|来源|渠道|科目)).*(?:经费|预算|金额|费用|budget|cost)/iu],
]

const GROUP = /^\s*(?:工作|活动|重点)?(?:项目|項目|主题|主題|类别|類別)\s*$/u

/** The role that a header cell names, however its characters are spaced (负 责 人). */
export function columnOf(cell: string): ColumnRole {
  const name = toSimplified(cell)
    .trim()
    .replace(/(?<=\p{Script=Han})\s+/gu, '')
  return KINDS.find(([, pattern]) => pattern.test(name))?.[0] ?? 'other'
}

/** What other columns of a schedule are called. */
const OTHER_NAMES =
  /^(?:序号|编号|周次|周数|星期|no\.?|(?:活动|工作|会议|培训|比赛)?(?:(?:参加|参与)(?:范围|对象|人员|人)|对象|人员|地点|场所|形式|要求|类别|类型|级别|规模|天数|人数|名额)|备\s?注|说明|location|venue|notes?|remarks?|place)$/iu

/** Whether a cell's words can be the name of a schedule's column, and nothing else. */
export const isColumnName = (cell: string): boolean =>
  cell.length <= (/\p{Script=Han}/u.test(cell) ? 8 : 24) &&
  !/[。；;，,：:、\d]/u.test(cell) &&
  (columnOf(cell) !== 'other' || OTHER_NAMES.test(toSimplified(cell)))

/** The columns of a schedule's header line (月份 | 工作要点 | 负责人), or null for any other line. */
export function headerColumns(line: string): readonly ColumnRole[] | null {
  if (!hasCells(line) || line.length > 200) return null
  const cells = cellsIn(line)
  return BAR.test(line) || cells.every(isColumnName) ? columnsOf(cells) : null
}

/** 时间 工作内容 责任部门: a header whose columns only a space parts; null for any other line. */
export function spacedColumns(line: string): readonly ColumnRole[] | null {
  const cells = line.length > LONGEST_SPACED ? [] : line.split(/[ \u3000]/u)
  return cells.length >= FEWEST_SPACED && cells.every(isColumnName) ? columnsOf(cells) : null
}
const LONGEST_SPACED = 40
/** 时间 安排 may be one column's name. */
const FEWEST_SPACED = 3

/** The columns of a header's cells; null where there is none for months, or none for tasks. */
export function columnsOf(cells: readonly string[]): readonly ColumnRole[] | null {
  const read = cells.map(columnOf)
  // 项目 | 工作内容: the first only groups what the second says.
  const groups = read.some((column, at) => column === 'task' && !GROUP.test(cells[at] ?? ''))
  const columns = read.map((column, at) => (groups && GROUP.test(cells[at] ?? '') ? 'other' : column))
  const month = columns.indexOf('month')
  return month >= 0 && columns.includes('task') ? columns : null
}

/** What a table says of nobody or nothing. */
export const EMPTY_CELL = /^(?:[/／\\—–-]*|无|無|none|n\/a)$/iu

/** 合计 | 9800: the row that adds up the others. */
export const isTotalRow = (row: string): boolean => /^\s*(?:合|总|小|共)\s*计(?!划)/u.test(toSimplified(row))

/** Whether the time stands behind the task (工作内容 | 完成时限), so that a row has no month of its own before its words. */
export const isTimeAfterTask = (columns: readonly ColumnRole[]): boolean =>
  columns.indexOf('month') > columns.indexOf('task')

const ROW_NUMBER = /^\d{1,2}[\dA-Z.]{0,5}\s*$/u

/** The cells of a row; where single spaces part them there are as many as columns. */
export function cellsForColumns(row: string, columns: readonly ColumnRole[]): string[] {
  const cells = cellsIn(row)
  const words = cells.length > 1 ? [] : row.trim().split(/[ \u3000]/u)
  return words.length === columns.length ? words : cells
}

/** 3 2.24-2.28 体检登记 王某 under 周次 日期 工作内容 负责人: a row that single spaces part, its time behind other cells. */
export const isSpacedRow = (row: string, columns: readonly ColumnRole[]): boolean =>
  columns.indexOf('month') > 0 && cellsIn(row).length === 1 && cellsForColumns(row, columns).length > 1

/** The cell of a column in such a row, whose first cells may be missing. */
export function cellInColumn(row: string, columns: readonly ColumnRole[], column: ColumnRole): string | null {
  const cells = cellsForColumns(row, columns)
  // 1A.1 | Review the rules | June, under Action | Date: the row's own number stands before its task.
  const own = columns[0] === 'task' && ROW_NUMBER.test(cells[0] ?? '') ? 1 : 0
  // Under 序号 a row that begins with its number lacks its last cells.
  const isCounted = columns[0] === 'other' && ROW_NUMBER.test(cells[0] ?? '')
  const missing = isCounted ? 0 : Math.max(0, columns.length - cells.length)
  const at = columns.indexOf(column) + own - missing
  return columns.includes(column) ? (cells[at]?.trim() ?? null) : null
}

/**
 * How many characters of a row stand before its month's cell (`start`) and before the one behind it (`length`). The month may be missing in rows after its
 * first: a row may hold `before` cells (a running number) before the month's.
 */
export function monthCellOf(
  line: string,
  before: number,
  isMonth: (cell: string) => boolean,
): { start: number; length: number; cell: string } | null {
  if (!hasCells(line)) return null
  // Where the cells begin that stand behind the first, the second, … separator.
  const ends = [...line.matchAll(separatorIn(line))]
    .slice(0, before + 1)
    .map((match) => match.index + match[0].length)
  const start = before === 0 ? 0 : (ends[before - 1] ?? 0)
  const length = ends[before] ?? 0
  const cell = (line.slice(start, length).split(separatorIn(line), 1)[0] ?? '').trim()
  return ends.length > before && (cell === '' || isMonth(cell))
    ? { start, length, cell }
    : { start: 0, length: 0, cell: '' }
}
