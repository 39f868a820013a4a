import { expect, onTestFinished, test, vi } from 'vitest'
import { formatScreenDate } from '../../../client/i18n/dates.ts'

vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

test.each([
  [['en-GB', 'en-US'], '28 December 2026'],
  [['en-US'], 'December 28, 2026'],
  [['zh-CN'], '28 December 2026'],
])('with the languages %j, an English screen shows %s', (languages, date) => {
  const stub = vi.spyOn(navigator, 'languages', 'get').mockReturnValue(languages)
  onTestFinished(() => stub.mockRestore())
  expect(formatScreenDate('2026-12-28', 'en')).toBe(date)
  expect(formatScreenDate('2026-12-28', 'zh-Hans')).toBe('2026年12月28日')
})
