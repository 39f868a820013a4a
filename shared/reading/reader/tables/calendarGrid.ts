/** A calendar with one row for each week, a column for each weekday, and a column of work. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { isDateCell, timeOfCell, WEEK_COLUMN } from './columnContent.ts'
import { type CellsByColumn, HEADER_SEARCH_ROWS } from './tableLayout.ts'
import { columnRoleOf } from '../phrases/columnNames.ts'

const WEEKDAY =
  /^(?:星期|[周週])?[日天一二三四五六]$|^(?:sun|mon|tue|wed|thu|fri|sat)[a-z]{0,6}$|^[SMTWF][uoehra]?$/iu
const MIN_WEEKDAYS = 5
/** 8, or with its month 3/8. */
const DAY = /^(?:(1[0-2]|0?[1-9])[./])?(\d\d?)(?![\d月])/u

export type CalendarWeek = { months: number[]; tasks: Block[]; owner: Block | undefined }

const weekdays = (row: CellsByColumn | undefined): number[] =>
  [...(row ?? [])].flatMap(([column, { text }]) => (WEEKDAY.test(text.trim()) ? column : []))

/** The weeks of a calendar; empty for any other table. A day without a month follows on from the day before. */
export function calendarWeeks(grid: readonly CellsByColumn[]): CalendarWeek[] {
  const header = grid.slice(0, HEADER_SEARCH_ROWS).findIndex((row) => weekdays(row).length >= MIN_WEEKDAYS)
  const days = weekdays(grid[header])
  const rows = header < 0 ? [] : grid.slice(header + 1)
  const hasDays = rows.some((row) => days.every((column) => DAY.test(row.get(column)?.text ?? '')))
  const others = hasDays ? [...(grid[header] ?? [])].filter(([column]) => !days.includes(column)) : []
  const named = (role: string): number[] =>
    others.flatMap(([column, { text }]) =>
      columnRoleOf(text) === role && !WEEK_COLUMN.test(text) ? column : [],
    )
  const last = others.at(-1)?.[0] ?? -1
  const tasks = named('task').length > 0 ? named('task') : last > Math.max(...days) ? [last] : []
  if (!hasDays || tasks.length === 0) return []
  let [month, lastDay] = [0, 0]
  return rows.map((row) => {
    const stated = named('month').flatMap((column) => timeOfCell(row.get(column)?.text ?? '')?.months ?? [])
    if (month === 0) month = stated[0] ?? 0
    const months = days.flatMap((column) => {
      const text = row.get(column)?.text.trim() ?? ''
      const own = isDateCell(text) ? monthPhrases(text)[0]?.months[0] : undefined
      const [, numbered = own, day = own && /(\d+)\D*$/u.exec(text)?.[1]] = DAY.exec(text) ?? []
      if (!day) return []
      month = Number(numbered ?? (month > 0 && Number(day) < lastDay ? (month % 12) + 1 : month))
      lastDay = Number(day)
      return month || []
    })
    return {
      months: [...new Set(stated.length > 0 ? stated : months)],
      tasks: tasks.flatMap((column) => row.get(column) ?? []),
      owner: row.get(named('owner')[0] ?? -1),
    }
  })
}
