import { expect, test } from 'vitest'
import { headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

const text = `- 一、指导思想
- 2026年，柳湾社区工会将服务职工。
- 二、主要任务
- (一)加强维权，促进和谐。
- 走访困难职工。
- 三、工作安排
- 七月份至八月份：办暑期班。
- 九月份：宣传法规。`

test('a bullet before every line, headings among them', () => {
  expect(headingsOf(text)).toEqual(['一、指导思想', '二、主要任务', '(一)加强维权，促进和谐', '三、工作安排'])
  expect(itemsOf(text)).toEqual(['7,8 办暑期班', '9 宣传法规'])
  expect(planOf(text).period.from).toBe('2026-01')
})
