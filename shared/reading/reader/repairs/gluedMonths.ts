/**
 * A 月份 | 工作 table copied without separators, so that a month's number runs into its first task's.
 * 11、年会 / 2、总结 / 21、走访 are January's two tasks and February's first.
 */
import { spacedColumns } from '../phrases/columnNames.ts'
import type { SourceLine } from '../text/lines.ts'

/** This many months in order show that the numbers are not a plain list. */
const MIN_MONTHS = 3
const MAX_MONTH_STEP = 3
/** 21、走访, or the bare 7走访 for a month with one task. */
const LEADING_NUMBER = /^(\d{1,3})(?:\s?[、．]|\s?\.(?!\d)|(?=\p{Script=Han}))/u
/** 3名, 5天: a quantity, not a month. */
const QUANTITY = /^\d{1,2}[年月日号天周时点个名次项条场元人家篇]/u

type MonthStart = { index: number; month: number }

/** `isBare`: no mark follows the digits, so they are a month alone and not a month with a task's number. */
type LeadingNumber = { digits: string; isBare: boolean }

function leadingNumber(text: string): LeadingNumber | null {
  const [whole, digits] = LEADING_NUMBER.exec(text) ?? []
  return digits === undefined ? null : { digits, isBare: whole === digits }
}

/** The month that the number would start: 7 in the bare 7, and 2 in 21, which is February's task 1. */
function monthIn({ digits, isBare }: LeadingNumber): number | null {
  if (!isBare && !digits.endsWith('1')) return null
  const month = Number(isBare ? digits : digits.slice(0, -1))
  return month >= 1 && month <= 12 ? month : null
}

/** A bare number is weak evidence: it starts no table, and skips no month. */
function mayFollow(previous: number | undefined, month: number, isBare: boolean): boolean {
  if (previous === undefined) return !isBare
  const step = (month - previous + 12) % 12
  return step >= 1 && step <= (isBare ? 1 : MAX_MONTH_STEP)
}

function gluedMonthStarts(lines: readonly SourceLine[]): MonthStart[] {
  let table: MonthStart[] = []
  const tables = [table]
  /** The number that would continue the current list of tasks. */
  let nextTask: number | null = null
  for (const [index, { text }] of lines.entries()) {
    const number = leadingNumber(text)
    if (number === null) continue
    const { digits, isBare } = number
    if (!isBare && Number(digits) === nextTask) {
      nextTask += 1
      continue
    }
    const month = QUANTITY.test(text) ? null : monthIn(number)
    if (month !== null && mayFollow(table.at(-1)?.month, month, isBare)) {
      table.push({ index, month })
      nextTask = isBare ? null : 2
    } else if (isBare) nextTask = null
    else {
      // Some other list has begun, which ends the table.
      table = []
      tables.push(table)
      nextTask = Number(digits) > 0 ? Number(digits) + 1 : null
    }
  }
  return tables.filter(({ length }) => length >= MIN_MONTHS).flat()
}

/** 月份 活动名称 备注 / 1 游园会 / 2 灯谜 现场: bare numbers in a month column. */
function bareMonthStarts(lines: readonly SourceLine[]): MonthStart[] {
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
export function splitGluedMonths(lines: readonly SourceLine[]): readonly SourceLine[] {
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
