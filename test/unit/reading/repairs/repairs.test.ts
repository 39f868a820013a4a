import { expect, test } from 'vitest'
import { type SourceLine, splitLines } from '#shared/reading/reader/text/lines.ts'
import { REPAIRS } from '#shared/reading/reader/repairs/repairs.ts'
import { headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

const textOf = (lines: readonly SourceLine[]): string => lines.map(({ lead, text }) => lead + text).join('')

test.each(REPAIRS)(
  '$name is the first repair to change its example, and keeps the text',
  ({ name, apply, example }) => {
    const { lines } = splitLines(example)
    const first = REPAIRS.find(
      (repair) => JSON.stringify(repair.apply(lines, new Map())) !== JSON.stringify(lines),
    )
    expect(first?.name).toBe(name)
    expect(textOf(apply(lines, new Map()))).toBe(textOf(lines))
  },
)

const BULLETED = `- 一、指导思想
- 2026年，柳湾社区工会将服务职工。
- 二、主要任务
- (一)加强维权，促进和谐。
- 走访困难职工。
- 三、工作安排
- 七月份至八月份：办暑期班。
- 九月份：宣传法规。`

test('ignores a bullet that precedes every line, including headings', () => {
  expect(headingsOf(BULLETED)).toEqual([
    '一、指导思想',
    '二、主要任务',
    '(一)加强维权，促进和谐',
    '三、工作安排',
  ])
  expect(itemsOf(BULLETED)).toEqual(['7,8 办暑期班', '9 宣传法规'])
  expect(planOf(BULLETED).period.from).toBe('2026-01')
})

test('splits off the next heading from the end of a paragraph', () =>
  expect(
    headingsOf(
      '工会工作计划\n（一）管好经费。账目每季度公布。（二）办好小报。每期约稿十篇。\n（三）关心病号。及时探望。',
    ),
  ).toEqual(['（一）管好经费', '（二）办好小报', '（三）关心病号']))

test('does not split when that number also has its own line', () =>
  expect(
    headingsOf('工会工作计划\n（一）管好经费。详见办法。（二）所列除外。\n（二）办好小报。每期约稿十篇。'),
  ).toEqual(['（一）管好经费', '（二）办好小报']))
