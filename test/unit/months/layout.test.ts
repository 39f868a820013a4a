import { describe, expect, it } from 'vitest'
import { BlockId } from '#shared/plan/ids.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { festivalDays } from '../../../client/features/months/festivalDays.ts'
import { lunarDates } from '#shared/plan/calendar/lunar.ts'
import { termOf } from '#shared/plan/calendar/term.ts'

const item = (task: string, months: number[], overrides: Partial<MonthlyItem> = {}): MonthlyItem => ({
  block: BlockId.parse(`b-${months.join('-')}`),
  quote: task,
  start: 0,
  source: 'block',
  doubt: null,
  fixed: [],
  months,
  part: null,
  task,
  time: null,
  recurrence: null,
  expected: null,
  pending: false,
  owner: null,
  owners: [],
  amount: null,
  festival: null,
  ...overrides,
})
const period = (from: string | null, to: string | null) => ({ from, to, text: null })
const termLabels = (from: string | null, to: string | null, items: MonthlyItem[] = []): string[] =>
  termOf(period(from, to), items).map(({ year, month }) => (year === null ? `${month}` : `${year}-${month}`))
const calendarYear = Array.from({ length: 12 }, (_, index) => `${index + 1}`)

const lunar = (year: number): string[] =>
  lunarDates(year).map(({ festival, month, day }) => `${festival} ${month}-${day}`)

describe('a plan’s months', () => {
  it('are the twelve of a calendar year', () => {
    expect(termLabels('2026-01', '2026-12')).toEqual(calendarYear.map((month) => `2026-${month}`))
  })
  it('span New Year in a school year, each with its own year', () => {
    expect(termLabels('2026-09', '2027-02')).toEqual([
      '2026-9',
      '2026-10',
      '2026-11',
      '2026-12',
      '2027-1',
      '2027-2',
    ])
  })
  it('are twelve without a year where the plan names none', () => {
    expect(termLabels(null, null)).toEqual(calendarYear)
  })
  it('follow a schedule that spans New Year, even without a year', () => {
    const items = [9, 10, 12, 1, 3].map((month) => item('工作', [month]))
    expect(termLabels(null, null, items).slice(0, 5)).toEqual(['9', '10', '11', '12', '1'])
  })
  it('stay in calendar order when the schedule is unordered', () => {
    expect(
      termLabels(
        null,
        null,
        [3, 1, 5, 2].map((month) => item('工作', [month])),
      ),
    ).toEqual(calendarYear)
  })
  it('are twelve without a year for a multi-year plan', () => {
    expect(termLabels('2026-01', '2028-12')).toEqual(calendarYear)
  })
})

describe('festivals', () => {
  it('have the right lunar dates in 2026', () => {
    expect(lunar(2026)).toEqual([
      'spring 2-17',
      'lantern 3-3',
      'dragonBoat 6-19',
      'midAutumn 9-25',
      'doubleNinth 10-18',
    ])
  })
  it('are right where a new moon falls near midnight (2027, 2030)', () => {
    expect([lunar(2027)[0], lunar(2030)[0]]).toEqual(['spring 2-6', 'spring 2-3'])
  })
  it('are not guessed beyond the table', () => {
    expect(lunarDates(2200)).toEqual([])
  })
  it('are listed by day within a month, lunar ones only if the year is known', () => {
    expect(festivalDays({ month: 9, year: 2026 })).toEqual([
      { festival: 'teachers', day: 10 },
      { festival: 'midAutumn', day: 25 },
    ])
    expect(festivalDays({ month: 9, year: null })).toEqual([{ festival: 'teachers', day: 10 }])
    expect(festivalDays({ month: 9, year: 2025 })).toEqual([{ festival: 'teachers', day: 10 }])
  })
})
