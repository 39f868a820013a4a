import { describe, expect, test } from 'vitest'
import { importOf } from '../../harness/importing.ts'
import { goalsOf, itemsOf, planOf } from '../../harness/reading.ts'

const TITLE = '云岭林场工会2028年工作计划\n'

describe('a heading that ends in 总结 or 报告', () => {
  test.each(['一、写好半年总结', '一、慰问\n二、年终总结', '一、慰问\n二、信息报告'])(
    '%j heads planned work',
    (headings) => expect(itemsOf(`${TITLE}${headings}\n1.6月份起草提纲。`)).toEqual(['6 起草提纲']),
  )
  test.each(['一、工作总结', '一、慰问\n二、去年工作总结'])('%j heads past work', (headings) =>
    expect(itemsOf(`${TITLE}${headings}\n1.6月份起草提纲。`)).toEqual([]),
  )
})

test.each([
  ['组织护林员体检。定于5月下旬进行。', ['5 late 组织护林员体检']],
  ['1.翻修职工浴室。该项工作要在9月前完成。', ['9 翻修职工浴室']],
  ['办好书屋。5月举办棋赛。', ['5 举办棋赛']],
])('a sentence that only says when dates the one before: %s', (text, items) =>
  expect(itemsOf(TITLE + text)).toEqual(items),
)

test('rows copied one cell to a line keep their own months, although cells are missing', async () => {
  const cells =
    '序号 巡查内容 巡查时间 范围 次数 1 防火道 另行安排 全场 2次 2 苗圃 4月 1次 3 宿舍 4 库房 9月-10月 1次 5 食堂 12月 1次'
  const { items } = await importOf(TITLE + cells.replaceAll(' ', '\n'))
  expect(items).toEqual(['防火道', '4 苗圃', '宿舍', '9,10 库房', '12 食堂'])
})

const calendar = (...rows: string[]) =>
  importOf(TITLE + ['周 周一 周二 周三 周四 周五 主要工作', ...rows].join('\n').replaceAll(' ', '\t'))

describe('a calendar of weeks', () => {
  test('takes the month from its days, or from a task’s own date', async () => {
    const { items, questions } = await calendar(
      '1 9月18日 19 20 21 22 棋赛',
      '2 28 29 30 1 2 10.1升旗',
      '3 5 6 7 8 9 体检',
    )
    expect([items, questions]).toEqual([['9 棋赛', '10 升旗', '10 体检'], []])
  })
})

const periodOf = (...months: string[]) =>
  planOf(TITLE + months.map((month) => `${month}月份：棋赛`).join('\n')).period

describe('the period', () => {
  test.each(['（2028年8月28日—2029年1月19日）', '起止时间：2028年8月—1月'])(
    '%s under the title is it',
    (line) =>
      expect(
        planOf(`云岭小学2028—2029学年第一学期计划\n${line}\n10月：棋赛\n11月：体检`).period,
      ).toMatchObject({
        from: '2028-08',
        to: '2029-01',
      }),
  )
  test('of a schedule from 二月 to 一月 ends in the next January', () =>
    expect(periodOf('二', '四', '七', '十', '十二', '一')).toMatchObject({ from: '2028-02', to: '2029-01' }))
  test('of one that opens in December, or is in no order, is the year', () => {
    expect(periodOf('十二', '一', '三', '五', '九').from).toBe('2028-01')
    expect(periodOf('四', '九', '三', '十', '一').from).toBe('2028-01')
  })
})

test.each(['新建驿站的分布如图3所示', '培训安排见表2所列'])('%s is no goal', (text) =>
  expect(goalsOf(text)).toEqual([]),
)
