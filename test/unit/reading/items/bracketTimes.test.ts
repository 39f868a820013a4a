import { describe, expect, test } from 'vitest'
import { itemsInProse } from '#shared/reading/reader/items/prose.ts'
import { itemsOf, planOf } from '../../../harness/reading.ts'

describe('dates and owners in brackets', () => {
  test.each([
    ['开展优秀提案评选活动。（六月份）。', ['6 开展优秀提案评选活动']],
    [
      '表彰优秀教师（2026/9/26）。看望退休教师（115/9/23前）',
      ['9 表彰优秀教师（2026/9/26）', '9 看望退休教师（115/9/23前）'],
    ],
    ['举办“五四”单身青工联谊。（4月底）', ['4 late 举办“五四”单身青工联谊']],
    ['完成三分之一（1/3）', []],
    ['5月27日前将职工子女（2016年6月1日之后出生）名单上报', ['5 将职工子女（2016年6月1日之后出生）名单上报']],
  ])('%s', (text, expected) => expect(itemsOf(text)).toEqual(expected))
  test('keeps a task that cites a document number in brackets', () =>
    expect(itemsOf('1.2026年全体职工的体检工作将于5月20日前完成（要求详见校工字〔2026〕3号文件）。')).toEqual(
      ['5 2026年全体职工的体检工作将于5月20日前完成'],
    ))
  test('reads the owner from brackets after the sentence', () => {
    const items = itemsInProse('3月底前各分会自查。（责任人：各分会主席）')
    expect(items.map(({ owner }) => owner)).toEqual(['各分会主席'])
  })
  test('does not take pinyin in brackets for a document number', () =>
    expect(itemsOf('2、歌詠活動。四月份組織合唱,激發(fā)職工熱情。')).toEqual(['4 組織合唱']))
  test('reads a month and 待定 from brackets after the task', () => {
    const [item] = planOf('3.教职工家庭日。（6月，时间待定）').monthly
    expect([item?.months, item?.task, item?.pending]).toEqual([[6], '教职工家庭日', true])
  })
  test('narrows a quarter to the month in brackets', () =>
    expect(itemsOf('一、月程安排\n四季度：\n1、职工运动会（暂定11月）\n2、总结（含12月会议的记录）')).toEqual(
      ['11 职工运动会（暂定11月）', '10,11,12 总结（含12月会议的记录）'],
    ))
})

test('reads an owner and a deadline from one pair of brackets', () => {
  const [item] = planOf('三、措施\n1.修订实施细则。（责任人：许平；完成时间：2月底前）').monthly
  expect(item).toMatchObject({ task: '修订实施细则', months: [2], owner: '许平' })
  expect(itemsOf('三、措施\n2.组织消防演练（责任人：丁海；完成时间：6月、11月）。')).toHaveLength(1)
})
