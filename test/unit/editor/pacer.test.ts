import type { Editor } from '@tiptap/core'
import { expect, onTestFinished, test, vi } from 'vitest'
import { pacerOf } from '../../../client/editor/readings/pacer.ts'

test('work follows the first pause, then waits for typing to stop or for its interval to end', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(10_000)
  onTestFinished(() => now.mockRestore())
  const pacer = pacerOf({} as Editor)
  const delayAt = (ms: number) => {
    now.mockReturnValue(10_000 + ms)
    return pacer.delay()
  }
  expect(delayAt(0)).toBe(300)
  pacer.ran()
  expect([600, 9_400, 9_900, 16_000].map(delayAt)).toEqual([1_000, 600, 300, 300])
})

test('work on one editor waits for the same interval, and delays no other editor', () => {
  const [editor, other] = [{} as Editor, {} as Editor]
  pacerOf(editor).ran()
  expect([pacerOf(editor).delay(), pacerOf(other).delay()]).toEqual([1_000, 300])
})
