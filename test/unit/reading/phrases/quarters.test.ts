import { describe, expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

describe('a quarter without 度 heads its tasks', () => {
  test.each(['第二季', '第二季：', '第二季（4—6月）'])('%s', (heading) =>
    expect(itemsOf(`某工會工作計畫\n參、工作項目\n${heading}\n1. 辦理羽球賽。\n2. 改選小組長。`)).toEqual([
      '4,5,6 辦理羽球賽',
      '4,5,6 改選小組長',
    ]),
  )
  test('and dates a sentence', () => expect(itemsOf('第三季舉辦攝影展。')).toEqual(['7,8,9 舉辦攝影展']))
})

describe('a quarter label inside a paragraph applies to the tasks after it', () => {
  const expected = ['1,2,3 核对会员名册', '1,2,3 布置展板', '4,5,6 举办棋类赛', '5 检修球馆']
  const text = '一季度：核对会员名册；布置展板。二季度：举办棋类赛；5月检修球馆。'
  test('on a line of its own', () => expect(itemsOf(text)).toEqual(expected))
  test('after a heading', () =>
    expect(itemsOf(`某工会工作要点\n二、实施步骤。${text}\n三、工作要求。加强领导。`)).toEqual(expected))
})

test.each(['4月下旬—5月上旬', '4月下旬至5月上旬：', '四月底～五月初'])(
  '%s heads the tasks below, as a month does',
  (heading) =>
    expect(itemsOf(`某工会工作计划\n三、活动安排\n${heading}\n·书法展\n·拔河赛\n6月\n·插花`)).toEqual([
      '4,5 书法展',
      '4,5 拔河赛',
      '6 插花',
    ]),
)
