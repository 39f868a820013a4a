/** Finds a table's column roles from what its cells hold. The header's wording is only a hint. */
import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { BODY_SUFFIX } from '../values/people.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { whenOf } from '../phrases/when.ts'
import { columnRoleOf, EMPTY_CELL, isDescriptionColumn, isDetailColumn } from '../phrases/columnNames.ts'
import { isAction, soundsLikeWork } from '../items/workWords.ts'

/** A column's header, '' if the table has none, and its own cells with text in the first rows. */
export type ColumnSample = { name: string; cells: readonly Block[] }

/** Memoized, because a table is read again on every keystroke in it. */
export const timeOfCell = memoize(whenOf)

/** All that a time cell consists of. */
const TIME_WORDS =
  /[\d\s\p{P}\p{S}一二三四五六七八九十元年月份日号第周星期季度上中下旬初底末前后之以至到起止完成左右半全每学暑寒假待暂定午晚]|\b(?:[A-Z][a-z]{2,8}|by|before|to|and|of|week)\b|(?<=\d)(?:st|nd|rd|th)/gu
/** 3, 1.2 and 3.50 alone are row numbers or amounts, unless the header names a time. */
const NUMBER = /^[\d一二三四五六七八九十]{1,2}(?:[.、]\d{0,2})?$/u

/** Whether a cell is a date and little else: 3月底前, 第2周 3月8日-13日. */
export const isDateCell = memoize(
  (text): boolean =>
    !NUMBER.test(text.trim()) &&
    (timeOfCell(text)?.months.length ?? 0) > 0 &&
    toSimplified(text).replace(TIME_WORDS, '').length <= 2,
)

export const isFilledCell = ({ text }: Block): boolean => !EMPTY_CELL.test(text.trim())

/** The share of a column's cells that pass a test. */
const shareOfCells = ({ cells }: ColumnSample, test: (text: string) => boolean): number =>
  cells.length === 0 ? 0 : cells.filter(({ text }) => test(text)).length / cells.length

const meanLength = ({ cells }: ColumnSample): number =>
  cells.reduce((sum, { text }) => sum + text.length, 0) / Math.max(1, cells.length)

/** 3.8, 4.15, 6.1: days, unlike the outline numbers 1.1, 1.2, 2.1. */
const holdsDays = ({ name, cells }: ColumnSample): boolean =>
  name === '' &&
  cells.every(({ text }) => /^\d\d?\.\d\d?$/u.test(text) && timeOfCell(text) !== null) &&
  cells.some(({ text }) => /\.\d\d/u.test(text))

/** When somebody was born or joined, which dates no work. */
const isPersonalDate = (name: string): boolean =>
  /出生|生日|入[会职党]|参加工作|退休时间/u.test(toSimplified(name))

/** 04/05/2027, 25/04: two numbers of which either may be the month. */
export const DAY_AND_MONTH = /^(\d\d?)(?:\/|[-.](?=\d\d?[-.]))(\d\d?)(?:[-./](?:20)?\d\d)?$/u

export const isDate = (text: string): boolean => isDateCell(text) || DAY_AND_MONTH.test(text)

const NUMBER_PAIR = /^(\d\d?)\s?[-—–－.．]\s?(\d\d?)$/u

/** 5—1, 5—2, 6—1: most numbers follow the one above or start the next group, so they count sub-items. */
function holdsSerials({ cells }: ColumnSample): boolean {
  const pairs = cells.flatMap(({ text }) => {
    const match = NUMBER_PAIR.exec(text.trim())
    return match ? { group: Number(match[1]), number: Number(match[2]) } : []
  })
  const following = pairs.filter(
    ({ group, number }, at) => group === pairs[at - 1]?.group && number - 1 === pairs[at - 1]?.number,
  )
  const first = pairs.filter(({ number }) => number === 1)
  return following.length > 0 && (following.length + first.length) * 2 > cells.length
}

/** Whether a column that is not named as the time only looks like dates: serial numbers, or 3-5 beside a time column. */
const holdsNumbers = (column: ColumnSample, all: readonly ColumnSample[]): boolean =>
  columnRoleOf(column.name) !== 'month' &&
  (holdsSerials(column) ||
    (shareOfCells(column, (text) => NUMBER_PAIR.test(text)) > 0.5 &&
      all.some(({ name, cells }) => columnRoleOf(name) === 'month' && cells.length > 0)))

/** 子项目 | (empty), above 1—1 | 征集提案: a header that lost its merge names the words after the numbers too. */
export const withSharedNames = (columns: readonly ColumnSample[]): ColumnSample[] =>
  columns.map((column, at) => {
    const left = columns[at - 1]
    const isShared = left && column.name === '' && columnRoleOf(left.name) === 'task' && holdsSerials(left)
    return isShared ? { ...column, name: left.name } : column
  })

const holdsDates = (column: ColumnSample): boolean => shareOfCells(column, isDate) >= 0.5 || holdsDays(column)

/** Under this header, a bare number is a school week. */
export const WEEK_COLUMN = /^\s*(?:[周週]\s*[次别別数數]?|week)\s*$/iu

/** Hold the picnic, 举办棋赛: a phrase with an object, unlike a name such as North Depot or Training. */
const isPhrase = (text: string): boolean => isAction(text) || /^\S+ (?:[a-z]\S* \S|\S+ [a-z])/u.test(text)

/** A column of descriptions says what is done, where no other does. */
const describes = (column: ColumnSample): boolean =>
  isDescriptionColumn(column.name) || shareOfCells(column, isAction) > 0.5

const holdsWork = (column: ColumnSample): boolean =>
  !isDetailColumn(column.name) && shareOfCells(column, soundsLikeWork) >= 0.5

const AMOUNT = /^约?[\d,.]+\s?[万萬千]?元$/u
const ROOM = /(?:会议|教|活动|阅览|办公楼|实验)室$|[场馆厅楼堂园]$/u
const PERSON =
  /^[王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹]\s*\S{1,2}$|(?:老师|主席|主任|校长|委员)$/u

/** Whether a text is only the names of people or departments. */
export const isOwner = (text: string): boolean =>
  toSimplified(text)
    .split(/[\n、，]/u)
    .every((name) => name.length <= 6 && !ROOM.test(name) && (BODY_SUFFIX.test(name) || PERSON.test(name)))

const holdsOwners = (column: ColumnSample): boolean =>
  /^$|部门|处室|科室|单位|分工/u.test(toSimplified(column.name)) &&
  !/配合|协[办助]|参[加与]/u.test(toSimplified(column.name)) &&
  shareOfCells(column, (text) => isOwner(text) && !soundsLikeWork(text)) > 0.5

const isList = (text: string): boolean => typedNumber(text.trim()) !== null || /[\n；;]./u.test(text.trim())
/** A label such as 文体活动 is at most this long. */
const MAX_LABEL = 8
/** 活动名称 is the task, and a later column describes it. */
const NAME = /(?:活动|会议|课程)名称$/u
const CATEGORY = /^(?:工作|活动|重点|本月|月)?(?:项目|主题|类别|重点|板块)$/u

/** 文体活动 | 1.棋赛 2.春游: whether a column only names the group that the tasks of a later one belong to. */
const isGroupOf = (group: ColumnSample, detail: ColumnSample): boolean =>
  CATEGORY.test(toSimplified(group.name)) ||
  (group.cells.length < detail.cells.length && group.cells.some(({ cell }) => (cell?.rows ?? 1) > 1)) ||
  (meanLength(group) <= MAX_LABEL &&
    shareOfCells(group, isList) === 0 &&
    !NAME.test(toSimplified(group.name)) &&
    (shareOfCells(detail, isList) >= 0.5 ||
      (shareOfCells(detail, isAction) >= 0.5 && shareOfCells(group, isAction) === 0)))

const holdsOwnersOrTicks = (column: ColumnSample): boolean =>
  shareOfCells(column, (text) => (isOwner(text) && !soundsLikeWork(text)) || !/\p{L}{2}/u.test(text)) > 0.5

/** 教学工作 | 德育工作, 教务处 | 总务处: each column holds the work of one field or department. */
const isField = (column: ColumnSample): boolean =>
  /^(?!主要|具体|重点|本月)\p{Script=Han}{2,4}(?:工作|活动)$/u.test(toSimplified(column.name)) ||
  (BODY_SUFFIX.test(column.name) && !isDetailColumn(column.name) && !holdsOwnersOrTicks(column))

/** The column that is likeliest to hold tasks by its shape alone: long texts that are not people, owners or places. */
function textColumn(open: readonly ColumnSample[]): ColumnSample[] {
  const rank = (column: ColumnSample): number =>
    isDetailColumn(column.name) && !describes(column) ? 0 : holdsOwners(column) ? 1 : 2 + meanLength(column)
  const texts = open.filter(
    (column) => shareOfCells(column, (text) => /\p{L}{2}/u.test(text) && !PERSON.test(text)) > 0.5,
  )
  return texts.toSorted((a, b) => rank(b) - rank(a)).slice(0, 1)
}

/** Of the columns that could hold tasks, those that do. */
function taskColumns(all: readonly ColumnSample[]): ColumnSample[] {
  const serials = all.slice(0, -1).find(holdsSerials)
  // 民主管理 | 1—1 | 征集提案: a column before the numbers, with fewer cells, names their groups.
  const isGroup = ({ cells }: ColumnSample, at: number): boolean =>
    serials !== undefined && at < all.indexOf(serials) && cells.length < serials.cells.length
  const open = all.filter(
    (column, at) =>
      shareOfCells(column, (text) => NUMBER.test(text)) < 1 && column !== serials && !isGroup(column, at),
  )
  const named = open.filter(({ name }) => columnRoleOf(name) === 'task')
  const fields = open.filter(isField)
  if (fields.length > 1) return [...new Set([...named, ...fields])]
  const filled = named.filter(({ cells }) => cells.length > 0)
  // Beside phrases, single English words are the names of teams or topics.
  const hasPhrases = open.some(
    (column) => (describes(column) || !isDetailColumn(column.name)) && shareOfCells(column, isPhrase) > 0.5,
  )
  const work = open.filter(
    (column) =>
      holdsWork(column) && !(hasPhrases && shareOfCells(column, (text) => /^[a-z]+$/iu.test(text)) >= 0.5),
  )
  const candidates = filled.length > 0 ? filled : named.length > 0 ? named : work
  const task = candidates.find((one, at) => !candidates.slice(at + 1).some((later) => isGroupOf(one, later)))
  return task === undefined ? textColumn(open) : [task]
}

/** The roles of one schedule's columns. `hasMonthRows` says that rows across the table give the months. */
export function rolesOf(columns: readonly ColumnSample[], hasMonthRows: boolean): ColumnRole[] {
  const hints = columns.map(({ name }) => columnRoleOf(name))
  const roles = columns.map((column, at): ColumnRole => {
    const hint = hints[at] ?? 'other'
    const mayBeTime =
      hint === 'task' ||
      (hint !== 'amount' && !/序号|编号|备注/u.test(column.name) && !isPersonalDate(column.name))
    if (column.name === '' && shareOfCells(column, (text) => AMOUNT.test(text)) > 0.5) return 'amount'
    if (mayBeTime && column.cells.length > 0 && holdsDates(column) && !holdsNumbers(column, columns))
      return 'month'
    // People | 40: figures name nobody.
    return hint === 'owner' && shareOfCells(column, (text) => /^\P{L}*\d\P{L}*[人元]?$/u.test(text)) > 0.5
      ? 'other'
      : hint
  })
  if (!hasMonthRows && !roles.includes('month')) {
    const week = columns.findIndex(({ name }) => WEEK_COLUMN.test(name))
    if (week < 0) return roles
    roles[week] = 'month'
  }
  const tasks = taskColumns(columns.filter((_, at) => roles[at] === 'task' || roles[at] === 'other'))
  const owner = roles.includes('owner')
    ? undefined
    : columns.find((column, at) => roles[at] === 'other' && !tasks.includes(column) && holdsOwners(column))
  return columns.map((column, at) => {
    if (tasks.includes(column)) return 'task'
    if (column === owner) return 'owner'
    return roles[at] === 'task' ? 'other' : (roles[at] ?? 'other')
  })
}
