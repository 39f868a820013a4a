import { expect, it, vi } from 'vitest'
import { monthWords } from '../../../client/features/months/messages.ts'

// The UI language is read from localStorage.
vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

it('names a festival’s month in English', () => {
  expect(monthWords.en.festival('newYear', 1, 1)).toBe('New Year’s Day, 1 Jan')
})
