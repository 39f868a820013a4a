import { expect, test } from 'vitest'
import { planOf } from '../../../harness/reading.ts'

const rowsOf = (table: string): string[] =>
  planOf(`2026年工会工作计划\n一、活动安排\n${table}\n二、要求\n认真落实。`).monthly.map(
    ({ months, task, owner, recurrence }) =>
      [months.join() || '–', task, owner, recurrence?.every].filter((word) => word != null).join(' | '),
  )

test('reads blank lines as empty cells', () =>
  expect(
    rowsOf(
      '周次\n日期\n内容\n负责人\n备注\n第1周\n9.1-9.6\n碰头会\n郑某\n\n第3周\n9.14-9.18\n卡拉OK赛\n\n礼堂\n\n\n敬老活动\n何某\n\n第8周\n10.19-10.23\n秋游\n何某\n自愿参加\n第12周\n11.16-11.20\n提案征集\n郑某\n\n',
    ),
  ).toEqual([
    '9 | 碰头会 | 郑某',
    '9 | 卡拉OK赛',
    '9 | 敬老活动 | 何某',
    '10 | 秋游 | 何某',
    '11 | 提案征集 | 郑某',
  ]))

test('reads blank lines as empty cells when the time column is last', () =>
  expect(
    rowsOf(
      '序号\n任务\n责任人\n完成时限\n1\n换届选举\n郑某\n3月底\n2\n电工培训\n\n5月中旬\n3\n走访病员\n何某\n每季度\n4\n图书角扩建\n\n待定\n5\n技能比武\n郑某\n9月\n注：人选可换。',
    ),
  ).toEqual([
    '3 | 换届选举 | 郑某',
    '5 | 电工培训',
    '– | 走访病员 | 何某 | quarter',
    '– | 图书角扩建',
    '9 | 技能比武 | 郑某',
  ]))
