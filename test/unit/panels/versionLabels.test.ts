import { expect, it, vi } from 'vitest'
import { dayWords, whyWords, writerWords } from '../../../client/features/history/versionWords.ts'
import type { VersionRow } from '../../../shared/wire/history.ts'

// The UI language is read from localStorage.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

const row = (more: Partial<VersionRow>): VersionRow => ({
  seq: 1,
  kind: 'hourly',
  name: null,
  author: null,
  writers: [],
  at: 0,
  ...more,
})

it('formats a version’s day as today, yesterday or a date, with the year if it differs', () => {
  const now = new Date(2026, 0, 1, 0, 30).getTime()
  const at = (...when: [number, number, number, number]): string => dayWords(new Date(...when).getTime(), now)
  expect(at(2026, 0, 1, 0)).toBe('今天')
  expect(at(2025, 11, 31, 23)).toBe('昨天')
  expect(at(2025, 11, 30, 23)).toBe('2025年12月30日')
})

it('describes why a version was saved and who wrote it, shortening long lists', () => {
  expect(whyWords(row({}))).toBe('自动保存')
  expect(whyWords(row({ kind: 'deletion', author: '李老师' }))).toBe('李老师大段删除之前')
  expect(whyWords(row({ kind: 'restore', author: null }))).toBe('某位同事还原之前')
  expect(writerWords(row({}))).toBe('')
  expect(writerWords(row({ writers: ['甲', '乙'] }))).toBe('撰写：甲、乙')
  expect(writerWords(row({ writers: ['甲', '乙', '丙', '丁'] }))).toBe('撰写：甲、乙、丙等 4 人')
})
