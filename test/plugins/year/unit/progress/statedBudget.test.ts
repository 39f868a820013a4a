import { expect, test } from 'vitest'
import { UNRECORDED } from '#shared/upgrade/readings.ts'
import { releasedStated } from '#shared/upgrade/year/versions/amounts.ts'
import { testId } from '../../../../harness/ids.ts'
import { baselineOf } from '../../../../harness/progress.ts'

test.each([
  ['Total budget: £1,200', 1200, 1200],
  ['Total budget: £12k', 12, 12_000],
  ['Total budget: nine hundred pounds', undefined, 900],
  ['Total budget: €1.500', 1.5, undefined],
])('a year closed by an early release keeps what it made of %s', (text, released, current) => {
  const lines = [{ type: 'paragraph' as const, isNumbered: false, block: testId(), section: undefined, text }]
  expect(releasedStated(lines, UNRECORDED)?.value).toBe(released)
  expect(baselineOf(`Work plan 2027\n${text}`).budget ?? undefined).toBe(current)
})
