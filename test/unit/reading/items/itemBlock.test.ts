import { expect, test } from 'vitest'
import type { Block } from '#shared/plan/blocks/block.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { testId } from '../../../harness/ids.ts'

const HALF = '做好校务公开，保障知情权。今年上半年，将开展民主评议学校领导干部工作。'

test.each([
  ['a half-year', HALF],
  ['a month in a later sentence', '关心职工生活，办好实事。5月底前完成女职工体检。'],
  ['a frequency', '加强学习，提高素质。每月组织一次政治学习。'],
])('[R11] a task found in prose keeps its time when converted into an item: %s', (_name, text) => {
  const { front, blocks } = readSource(`一、工作\n${text}`, testId)
  const timesOf = (lines: readonly Block[]) =>
    readPlan(front, lines).monthly.map(({ months, part, recurrence }) => ({ months, part, recurrence }))
  const found = timesOf(blocks)
  expect(found).toHaveLength(1)
  const converted = blocks.map((block): Block =>
    block.kind === 'paragraph' ? { ...block, kind: 'monthlyItem', number: '' } : block,
  )
  expect(timesOf(converted)).toEqual(found)
})
