import { describe, expect, test } from 'vitest'
import { clutterIn } from '#shared/reading/inputs/clutter.ts'
import { readParts } from '#shared/writing/import/readParts.ts'
import { documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { testId } from '../../../harness/ids.ts'
import { headingsOf, itemsOf } from '../../../harness/reading.ts'

const metadata = [
  '年度工作计划.docx',
  '已阅读3页,还剩2页未读 继续免费阅读',
  '约 12页',
  '大小:18.5KB',
  '2026-01-05 发布于浙江',
  '版权说明:本文档由用户提供并上传',
  '收藏 分享赚钱',
  '文档简介',
]
const oneLinePlan =
  '2026年工会工作计划一、工作目标2026年工会将服务全体职工,让大家安心工作。二、背景与形势分析当前,职工对文体生活的需求不断提高,工会的服务还跟不上这些需求。三、重点活动安排1.技能培训1-2月:调查职工的培训需求。3月:确定培训课程。4月:组织技能比武。2.关爱职工1月:走访困难职工。5月:组织职工体检。四、工作要求各小组按时报送材料,认真完成任务,让活动办得有声有色、人人满意。'

describe('a page from a document-sharing site', () => {
  test.each(metadata)('treats metadata as clutter: %s', (line) => expect(clutterIn(line)).toEqual([0]))
  test('restores the plan’s line breaks despite the short lines around it', () => {
    const [read] = readParts(documentOf([...metadata, oneLinePlan].join('\n')), testId, false).parts
    expect(read?.plan.title).toBe('2026年工会工作计划')
    expect(read?.plan.sections.map(({ heading, kind }) => `${heading} ${kind}`)).toEqual([
      '一、工作目标 goals',
      '二、背景与形势分析 other',
      '三、重点活动安排 schedule',
      '四、工作要求 other',
    ])
    expect(read?.plan.goals).toEqual([])
  })
})

describe('numbered labels above groups of months', () => {
  test('are not tasks of the previous month', () => {
    const expected = [
      '1,2 调查职工的培训需求',
      '3 确定培训课程',
      '4 组织技能比武',
      '1 走访困难职工',
      '5 组织职工体检',
    ]
    expect(itemsOf(oneLinePlan)).toEqual(expected)
    expect(
      itemsOf(
        '1.技能培训\n1-2月:调查职工的培训需求\n3月:确定培训课程\n4月:组织技能比武\n2.关爱职工\n1月:走访困难职工\n5月:组织职工体检',
      ),
    ).toEqual(expected)
  })
  test('are tasks when one list continues across months', () =>
    expect(itemsOf('活动安排：\n3月\n1、登山比赛\n4月\n2、拔河比赛\n5月\n3、歌咏比赛')).toEqual([
      '3 登山比赛',
      '4 拔河比赛',
      '5 歌咏比赛',
    ]))
})

test('accepts an excerpt’s only heading when a list follows it', () =>
  expect(
    headingsOf(
      `2026年工会工作计划 一、工作任务 1. 加强学习 ${'坚持每月学习，不断提高职工的素质。'.repeat(8)} 2. 关心职工 走访困难职工。 第1 页共 3页`,
    ),
  ).toEqual(['一、工作任务']))
