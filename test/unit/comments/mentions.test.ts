import { expect, test } from 'vitest'
import { mentionQuery, withMentions } from '../../../client/features/comments/mentions.ts'
import { searchNames } from '../../../client/features/comments/searchNames.ts'
import { UserId } from '#shared/plan/ids.ts'
import { newId } from '../../harness/testApp.ts'

const NAMES = ['王强', '王强生', '陳靜', '曾丽', '李文', 'Ann']

test.each([
  ['请@wq', ['王强', '王强生']],
  ["＠chen'j", ['陳靜']],
  ['@zeng', ['曾丽']],
  ['@li', ['李文', '曾丽']],
  ['@生', ['王强生']],
  ['union@wq', null],
  ['@王强 ', null],
])('%s offers %j', (text, expected) => {
  const mention = mentionQuery(text, text.length)
  expect(mention && searchNames(NAMES, mention.query)).toEqual(expected)
})

test('[H8] a program cannot be mentioned', () => {
  const programs = new Map([[UserId.parse('p'.repeat(22)), 'Helper (API)']])
  expect(withMentions('@Helper (API) 请看', programs)).toEqual({ text: '@Helper (API) 请看' })
})

test('only whole names after @ are mentioned', () => {
  const names = new Map(NAMES.map((name) => [UserId.parse(newId()), name]))
  const { mentions } = withMentions('李文说，请@王强生和＠陳靜看看 @Anna', names)
  expect(mentions?.map((id) => names.get(id))).toEqual(['王强生', '陳靜'])
})
