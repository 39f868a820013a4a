import { expect, test } from 'vitest'
import { openQuestions } from '#shared/questions/questions.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { planOf, tableOf } from '../../harness/operations.ts'

const items = ({ plan }: ReadText): string[] =>
  plan.monthly.map(({ months, title }) => `${months.join()} ${title}`)

const grouped = (empty: string): ReadText =>
  planOf(
    tableOf(
      '月份|工作内容|负责人',
      '3月|组织植树|林芳',
      `${empty}|举办讲座|周明`,
      '5月|举办歌会|林芳',
      `${empty}|组织体检|周明`,
    ),
  )

test('an empty time cell repeats the month of its group, without a question', () => {
  expect(items(grouped(''))).toEqual(['3 组织植树', '3 举办讲座', '5 举办歌会', '5 组织体检'])
  expect([items(grouped('^')), openQuestions(grouped(''))]).toEqual([items(grouped('')), []])
})

test('it does not give the day of another task to a row with its own sum', () => {
  const text = planOf(tableOf('Task|Date|Cost', 'Barn dance|9 October|£90', 'Postage||£20'))
  expect(items(text)).toEqual(['10 Barn dance', ' Postage'])
  const unpriced = planOf(tableOf('Task|Date|Lead', 'Barn dance|9 October|Ann', 'Raffle||Raj'))
  expect(items(unpriced)).toEqual(['10 Barn dance', '10 Raffle'])
})

test('it has the month of a row across the table', () => {
  const text = planOf(tableOf('Task|Date|Lead', 'October||', 'Barn dance|9 October|Ann', 'Postage||Raj'))
  expect(items(text)).toEqual(['10 Barn dance', '10 Postage'])
})
