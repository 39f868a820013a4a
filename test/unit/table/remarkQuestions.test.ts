import { expect, test } from 'vitest'
import { REMARK_SIGNS, remarkSign } from '#shared/reading/reader/items/remarks.ts'
import { decisionsOf } from '#shared/reading/table/decisions.ts'
import { linesIn, rowsIn, textOf, written } from '../../harness/operations.ts'

const asked = (text: ReturnType<typeof textOf>): string[] =>
  decisionsOf(text).flatMap(({ kind, quote }) => (kind === 'remark' ? quote : []))
const planOf = (body: string) =>
  textOf(
    /\p{Script=Han}/u.test(body)
      ? `2027年工会工作计划\n一、每月安排\n${body}`
      : `Club plan 2027\nCalendar\n${body}`,
  )

test.each(REMARK_SIGNS)('the sign "$name" is the first to match its example', ({ name, example }) => {
  expect(remarkSign(example)).toBe(name)
})

test.each([
  'There will be no walks in July.',
  'Please pay your dues by 30 April.',
  'May\nThe hall is closed',
  '8月：大家可以在家休息',
  '9月\n待定',
])('[R12] a row that reads like a remark asks, and dropping it keeps its words: %s', (body) => {
  const text = planOf(body)
  expect(asked(text)).toHaveLength(1)
  const dropped = written(text, ...rowsIn(text).map((entry) => ({ type: 'drop' as const, entry })))
  expect([rowsIn(dropped), asked(dropped), linesIn(dropped)]).toEqual([[], [], linesIn(text)])
})

test.each([
  'The regatta is on 3 July.',
  'May\nCheck that the hall is free',
  'May\nThank-you lunch',
  'May\nThe hall is closed (Owner: Ann)',
  '5月：太极拳表演',
  '5月：请律师讲课',
])('[R12] a task draws no such question: %s', (body) => {
  const text = planOf(body)
  expect([rowsIn(text).length, asked(text)]).toEqual([1, []])
})
