import { expect, it, onTestFinished, vi } from 'vitest'
import {
  formatVersionDay,
  formatReason,
  formatClockTime,
  formatWriters,
} from '../../../client/features/history/versionLabels.ts'
import type { VersionRow } from '#shared/wire/history.ts'

// The UI language is read from localStorage.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

const row = (overrides: Partial<VersionRow>): VersionRow => ({
  seq: 1,
  kind: 'hourly',
  name: null,
  author: null,
  writers: [],
  at: 0,
  ...overrides,
})

it('formats a version’s day as today, yesterday or a date, with the year if it differs', () => {
  const now = new Date(2026, 0, 1, 0, 30).getTime()
  const dayLabel = (...when: [number, number, number, number]): string =>
    formatVersionDay(new Date(...when).getTime(), now)
  expect(dayLabel(2026, 0, 1, 0)).toBe('今天')
  expect(dayLabel(2025, 11, 31, 23)).toBe('昨天')
  expect(dayLabel(2025, 11, 30, 23)).toBe('2025年12月30日')
})

it('writes five past midnight as 00:05, also in browsers whose 24-hour clock runs from 1 to 24', () => {
  // In older Chrome, `hour12: false` meant that clock in languages that prefer twelve hours.
  const olderChrome = vi.spyOn(Date.prototype, 'toLocaleTimeString').mockImplementation(function (
    this: Date,
    locale,
    options,
  ) {
    const { hour12, ...rest } = options ?? {}
    return new Intl.DateTimeFormat(locale, hour12 === false ? { ...rest, hourCycle: 'h24' } : options).format(
      this,
    )
  })
  onTestFinished(() => olderChrome.mockRestore())
  expect(formatClockTime(new Date(2026, 0, 1, 0, 5).getTime())).toBe('00:05')
})

it('describes why a version was saved and who wrote it, shortening long lists', () => {
  expect(formatReason(row({}))).toBe('自动保存')
  expect(formatReason(row({ kind: 'deletion', author: '李老师' }))).toBe('李老师删除之前')
  expect(formatReason(row({ kind: 'restore', author: null }))).toBe('某位同事还原之前')
  expect(formatWriters(row({}))).toBe('')
  expect(formatWriters(row({ writers: ['甲', '乙'] }))).toBe('撰写：甲、乙')
  expect(formatWriters(row({ writers: ['甲', '乙', '丙', '丁'] }))).toBe('撰写：甲、乙、丙等 4 人')
})

const named = (...writers: string[]): string => formatWriters(row({ writers }))

it('names every program among a version’s writers, and counts only people', () => {
  expect(named('甲', '乙', '丙', '助手 (API)')).toBe('撰写：助手 (API)、甲、乙、丙')
  expect(named('甲', '乙', '丙', '丁', '助手 (API)')).toBe('撰写：助手 (API)、甲、乙、丙等 4 人')
  expect(named('助手 (API)')).toBe('撰写：助手 (API)')
})
