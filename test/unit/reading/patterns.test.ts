import { expect, test } from 'vitest'
import { oneOf, pattern, withFlags, words } from '#shared/reading/reader/text/patterns.ts'

test('words splits on white space and keeps regular expression syntax', () => {
  const list = words`
    力争 新[建增]
    \d+人`
  expect(list).toEqual(['力争', '新[建增]', '\\d+人'])
})

test('oneOf joins words, lists and regular expressions in order', () => {
  expect(oneOf('达到', words`达 超过`, /\d+%/u)).toEqual(/达到|达|超过|\d+%/u)
})

test('pattern groups lists and regular expressions, and inserts strings as they are', () => {
  expect(pattern`^${words`力争 确保`}${/新建|新增/u}?([\d${'一二'}]+)`).toEqual(
    /^(?:力争|确保)(?:新建|新增)?([\d一二]+)/u,
  )
})

test('pattern ignores line breaks and indentation but keeps other spaces', () => {
  expect(pattern`
    led by
    \s(\w+)`).toEqual(/led by\s(\w+)/u)
})

test('withFlags adds flags to the u flag', () => {
  expect(withFlags('gi', /twice/u, words`once`)).toEqual(/twice|once/giu)
})
