/**
 * A 月份 | 工作 table copied without separators, so that a month's number runs into its first task's.
 * 11、年会 / 2、总结 / 21、走访 are January's two tasks and February's first.
 */
import { spacedColumns } from '../items/tables.ts'
import type { Line } from '../lines.ts'

/** This many months in order show that the numbers are not a plain list. */
const MIN_MONTHS = 3
const MAX_MONTH_STEP = 3
/** 21、走访, or the bare 7走访 for a month with one task. */
const LEADING_NUMBER = /^(\d{1,3})(?:\s?[、．]|\s?\.(?!\d)|(?=\p{Script=Han}))/u
/** 3名, 5天: a quantity, not a month. */
const QUANTITY = /^\d{1,2}[年月日号天周时点个名次项条场元人家篇]/u

type MonthStart = { index: number; month: number }

/** The month in a line's number, if it can follow the `previous` month (0 at the start); else 0. */
function gluedMonth(number: string, isBare: boolean, previous: number): number {
  if (!isBare && !number.endsWith('1')) return 0
  const month = Number(isBare ? number : number.slice(0, -1))
  if (month < 1 || month > 12) return 0
  if (previous === 0) return isBare ? 0 : month
  const step = (month - previous + 12) % 12
  return step > 0 && step <= (isBare ? 1 : MAX_MONTH_STEP) ? month : 0
}

function gluedMonthStarts(lines: readonly Line[]): MonthStart[] {
  const found: MonthStart[] = []
  let run: MonthStart[] = []
  let lastTask = 0
  const closeRun = (): void => {
    if (run.length >= MIN_MONTHS) found.push(...run)
    run = []
  }
  for (const [index, { text }] of lines.entries()) {
    const match = LEADING_NUMBER.exec(text)
    const number = match?.[1]
    if (match === null || number === undefined) continue
    const isBare = match[0] === number
    if (!isBare && Number(number) === lastTask + 1 && lastTask > 0) {
      lastTask += 1
      continue
    }
    const month = QUANTITY.test(text) ? 0 : gluedMonth(number, isBare, run.at(-1)?.month ?? 0)
    if (month > 0) run.push({ index, month })
    else if (!isBare) closeRun()
    lastTask = month === 0 && !isBare ? Number(number) : isBare ? 0 : 1
  }
  closeRun()
  return found
}

/** 月份 活动名称 备注 / 1 游园会 / 2 灯谜 现场: bare numbers in a month column. */
function bareMonthStarts(lines: readonly Line[]): MonthStart[] {
  const found: MonthStart[] = []
  for (const [index, { text }] of lines.entries()) {
    if (spacedColumns(text)?.[0] !== 'month') continue
    for (let month = 1; month <= 12; month++) {
      const number = /^(\d{1,2}) (?=\p{Script=Han})/u.exec(lines[index + month]?.text ?? '')?.[1]
      if (Number(number) !== month) break
      found.push({ index: index + month, month })
    }
  }
  return found
}

/** Moves each such month onto its own line. */
export function splitGluedMonths(lines: readonly Line[]): readonly Line[] {
  const months = new Map(
    [...gluedMonthStarts(lines), ...bareMonthStarts(lines)].map(({ index, month }) => [index, month]),
  )
  if (months.size === 0) return lines
  return lines.flatMap((line, index) => {
    const month = months.get(index)
    if (month === undefined) return [line]
    const { length } = String(month)
    return [
      { ...line, text: line.text.slice(0, length), month },
      {
        lead: line.text[length] === ' ' ? ' ' : '',
        text: line.text.slice(length).trimStart(),
        sourceLine: -1,
      },
    ]
  })
}
