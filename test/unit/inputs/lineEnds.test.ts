import { expect, it } from 'vitest'
import { readParts } from '#shared/writing/import/readParts.ts'
import { documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { testId } from '../../harness/ids.ts'

const TEXT = '杏林医院工会工作计划\n一、工作安排\n三月份：\n1、庆“三八”活动\n2、调整工会小组\n四月份：\n春游'
const planOf = (text: string) => readParts(documentOf(text), testId, false).parts[0]?.plan

it.each([
  ['a carriage return, as on old Macs', '\r'],
  ['a vertical tab, as Word copies a line break', '\v'],
  ['a line separator, as web pages have it', '\u2028'],
])('[R1] reads lines that end with %s', (_, end) => {
  const plan = planOf(TEXT.replaceAll('\n', end))
  expect(plan?.sections.map(({ heading }) => heading)).toEqual(['一、工作安排'])
  expect(plan?.monthly.map(({ months, task }) => [months[0], task])).toEqual([
    [3, '庆“三八”活动'],
    [3, '调整工会小组'],
    [4, '春游'],
  ])
})
