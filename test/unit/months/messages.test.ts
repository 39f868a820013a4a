import { expect, it, vi } from 'vitest'
import { monthWords } from '../../../client/features/months/messages.ts'

// The UI language is read from localStorage.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

it('formats a recurring item’s expected count in each language', () => {
  expect(monthWords['zh-Hans'].expected('每月', 12, 'year')).toBe('每月 · 全年12次')
  expect(monthWords['zh-Hant'].expected('每週', 26, 'period')).toBe('每週 · 共26次')
  expect(monthWords['zh-Hans'].expected('每周', 4, 'months')).toBe('每周 · 共4次')
  expect(monthWords.en.expected('every month', 12, 'year')).toBe('every month · 12 times in the year')
  expect(monthWords.en.expected('yearly', 1, 'months')).toBe('yearly · once')
})

it('omits a total that only repeats the frequency', () => {
  expect(monthWords['zh-Hans'].expected('学期一次', 1, 'period')).toBe('每学期1次')
  expect(monthWords['zh-Hans'].expected('学期一次', 2, 'year')).toBe('每学期1次 · 全年2次')
})

it('names a festival’s month in English', () => {
  expect(monthWords.en.festival('newYear', 1, 1)).toBe('New Year’s Day, 1 Jan')
})
