import { expect, test } from 'vitest'
import { whenOf } from '#shared/reading/reader/phrases/when.ts'

test.each([
  ['三', [3]],
  ['7-8', [7, 8]],
  ['3.8', [3]],
  ['9/1-9/5', [9]],
  ['2026.3.5', [3]],
  ['第一季度', [1, 2, 3]],
  ['全年', []],
])('the month cell %s gives %j', (cell, months) => expect(whenOf(cell)?.months).toEqual(months))
