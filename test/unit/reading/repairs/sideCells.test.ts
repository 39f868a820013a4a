import { expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

const rows = [
  '工作任务\t任务分解\t考核要点',
  '开好职代会\t3月：',
  '1.征集提案；',
  '2.培训代表\t1.提案有答复；',
  '2.代表都参加',
  '5月：召开大会',
  '丰富文体生活\t4月：举办拔河比赛\t秩序良好',
  '9月：举办运动会',
  '关爱职工\t7月：慰问一线职工\t不漏一人',
  '以上安排由各小组落实。',
]

test('in a tab-separated table with multi-line cells, reads only the schedule column', () =>
  expect(itemsOf(rows.join('\n'))).toEqual([
    '3 征集提案',
    '3 培训代表',
    '5 召开大会',
    '4 举办拔河比赛',
    '9 举办运动会',
    '7 慰问一线职工',
  ]))
