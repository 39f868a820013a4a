import { describe, expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

describe('month numbers joined to the first task’s number', () => {
  const text = `月份 活动要点
11、走访退休教师
2、年度总结
21、合唱排练
2、 迎新会
3组织春游
41、拔河赛`
  test('separates the months', () =>
    expect(itemsOf(text)).toEqual([
      '1 走访退休教师',
      '1 年度总结',
      '2 合唱排练',
      '2 迎新会',
      '3 组织春游',
      '4 拔河赛',
    ]))
  test('may start in any month', () =>
    expect(itemsOf('91、开学典礼\n2、教师节座谈\n101、运动会\n111、观摩\n121、总结').at(-1)).toBe('12 总结'))
  test.each([
    ['a long list', Array.from({ length: 41 }, (_, at) => `${at + 1}、走访职工`).join('\n')],
    ['two months', '11、走访退休教师\n2、年度总结\n21、合唱排练'],
    ['figures', '11、走访\n2、总结\n3名教师\n21、排练\n5天培训'],
  ])('finds no months in %s', (_, list) => expect(itemsOf(list)).toEqual([]))
})
