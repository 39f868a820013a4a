import { describe, expect, test } from 'vitest'
import type * as Y from 'yjs'
import { blocksToText } from '#shared/documents/export/text.ts'
import type { FieldPlacement } from '#shared/plan/blocks/block.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { asTyped } from '#shared/reading/render/annex.ts'
import { noticePartsByIndex } from '#shared/reading/render/parts.ts'
import { annexedRanges, entriesByBlock } from '#shared/reading/render/printedFields.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { FRONT } from '#shared/text/roots.ts'
import { cell, docOfFile, docOfNodes, headerRow, item, node, row } from '../../fixtures/formattedPlan.ts'

const linesOf = (doc: Y.Doc, placement: FieldPlacement = 'annex'): string[] =>
  blocksToText(renderPlan(doc, placement).document.blocks).replaceAll('\t', '|').split('\n')

const PLAN = `河湾小学工会2027年工作计划
一、主要工作
1、加强理论学习（本项负责人：王芳）。工会委员要善于学习。
2、新建2个职工书屋（负责人：李明；经费：6000元），把书送到一线。
二、月度安排
三月份：
1、庆祝“三八”妇女节（负责人：女工委；经费：100元×40人）
2、召开职工大会（负责人：王芳；经费：800元）
河湾小学工会委员会
2027年1月8日`

const entryDoc = (type: string, ...texts: string[]): Y.Doc =>
  docOfNodes(texts.map((text) => node(type, { number: '', monthHeading: '', months: '3' }, text)))

test('the sentences print without their fields, and the annex lists each entry once', () => {
  expect(linesOf(docOfFile(PLAN)).slice(2)).toEqual([
    '1、加强理论学习。工会委员要善于学习。',
    '2、新建2个职工书屋，把书送到一线。',
    '二、月度安排',
    '三月份：',
    '1、庆祝“三八”妇女节',
    '2、召开职工大会',
    '附件：任务分解表',
    '河湾小学工会委员会',
    '2027年1月8日',
    '附件',
    '任务分解表',
    '序号|内容|时间|负责人|经费（元）|备注',
    '1|加强理论学习||王芳||',
    '2|新建2个职工书屋||李明|6,000|',
    '3|庆祝“三八”妇女节|3月|女工委|4,000|100元×40人',
    '4|召开职工大会|3月|王芳|800|',
    '合计||||10,800|',
  ])
})

test('the rendering names the annex’s blocks, rows and columns, and keeps the typed text', () => {
  const doc = docOfFile(PLAN)
  const released = renderPlan(doc)
  expect(Object.keys(released)).toEqual(['document', 'plan'])
  doc.getMap(FRONT).set('fields', 'annex')
  const rendered = renderPlan(doc)
  expect(asTyped(rendered)).toEqual(released.document)
  expect(rendered.annex?.columns).toEqual(['number', 'title', 'time', 'owners', 'budget', 'notes'])
  expect(rendered.annex?.rows[1]).toEqual({ block: rendered.plan.goals[0]?.block, kind: 'goal', index: 0 })
})

test('a plan without entries, and a summary, have no annex', () => {
  const prose = docOfFile('工作计划\n做好各项工作（见附表）。')
  expect(renderPlan(prose, 'annex')).toEqual(renderPlan(prose))
  const summary = docOfFile(PLAN)
  summary.getMap(FRONT).set('summary', JSON.stringify({ plan: 'a'.repeat(22), kind: 'year-end' }))
  expect(renderPlan(summary, 'annex')).toEqual(renderPlan(summary))
})

describe('[R15] no words are lost from the paper', () => {
  test.each([
    ['monthlyItem', '春游（地点：西湖；负责人：王芳）。', '春游（地点：西湖）。', '1|春游|3月|王芳||'],
    ['monthlyItem', '春游（自愿参加，经费：3千元）', '春游（自愿参加）', '1|春游（自愿参加）|3月||3,000|'],
    ['monthlyItem', '春游，负责人：王芳', '春游，负责人：王芳', '1|春游|3月|王芳||'],
    ['monthlyItem', '春游（负责人：王芳牵头）', '春游（负责人：王芳牵头）', '1|春游|3月|王芳||'],
    [
      'monthlyItem',
      '春游（经费：300元；经费：500元）',
      '春游（经费：500元）',
      '1|春游|3月|||300元，未计入合计',
    ],
    ['monthlyItem', '春游（时间：3月8日；状态：待批）', '春游', '1|春游|3月8日|||待批'],
    [
      'monthlyItem',
      '例会（频次：每周一次；经费：据实列支）',
      '例会',
      '1|例会|3月 每周一次|||据实列支，未计入合计',
    ],
    ['monthlyItem', '春游（状态：—；经费：—）', '春游', '1|春游|3月|||'],
    ['monthlyItem', '春游（经费：300元/人）', '春游', '1|春游|3月|||300元/人，未计入合计'],
    ['monthlyItem', '春游（经费：=400*20）', '春游', '1|春游|3月||8,000|400元×20'],
    [
      'goal',
      '发展新会员（目标：30人；负责人：王芳）',
      '发展新会员（目标：30人）',
      '1|发展新会员|30人||王芳||',
    ],
    ['goal', '新建小家3个（本目标经费：300元）', '新建小家3个', '1|新建小家3个|||300|'],
    ['goal', '王芳负责新建小家3个（负责人：—）', '王芳负责新建小家3个', '1|王芳负责新建小家3个||||'],
    ['goal', '办讲座4场（目标：120人次）', '办讲座4场', '1|办讲座4场|120人次||||'],
  ])('a %s %s prints as %s', (type, text, printed, annexed) => {
    const lines = linesOf(entryDoc(type, text))
    expect([lines[0], lines[5]]).toEqual([printed, annexed])
  })

  test('a bracket stays if a correction has replaced its value, which is in the annex and no note', () => {
    const doc = docOfNodes([
      node('goal', { fixOwners: '{"owners":["陈静"]}' }, '新建小家3个（负责人：王芳）'),
    ])
    const lines = linesOf(doc)
    expect([lines[0], lines[5]]).toEqual(['新建小家3个（负责人：王芳）', '1|新建小家3个||陈静||'])
  })

  test('a bracket outside any entry stays', () => {
    const doc = docOfFile('工作计划\n一、职工服务（负责人：王芳）\n新建小家3个（负责人：王芳）。')
    expect(linesOf(doc).slice(1, 3)).toEqual(['一、职工服务（负责人：王芳）', '新建小家3个。'])
  })
})

const marked = (text: string, type: 'bold' | 'strike') => ({ type: 'text', text, marks: [{ type }] })

test('the remaining runs keep their formats, and struck text does not shift the ranges', () => {
  const content = [marked('拟', 'strike'), marked('新建小家3个（负责', 'bold'), '人：王芳），抓紧落实']
  const doc = docOfNodes([node('goal', {}, ...content)])
  expect(renderPlan(doc, 'annex').document.blocks[0]).toMatchObject({
    runs: [{ text: '拟', strike: true }, { text: '新建小家3个', bold: true }, { text: '，抓紧落实' }],
  })
  const { front, blocks } = blocksOfDoc(doc)
  const entries = entriesByBlock(readPlan(front, blocks))
  expect(blocks.flatMap((block) => annexedRanges(block, entries.get(block.id) ?? []))).toEqual([
    { from: 7, to: 15 },
  ])
})

test('fields leave list items and cells, and a formula in a cell prints as its sum', () => {
  const doc = docOfNodes([
    node(
      'bulletList',
      {},
      item('新建小家3个（负责人：王芳）', node('bulletList', {}, item('入会率达95%（负责人：李明）'))),
    ),
    node(
      'table',
      {},
      headerRow('月份', '工作内容', '经费'),
      row(cell('3月'), cell('春游（负责人：陈静）'), cell('=400*20')),
    ),
  ])
  expect(linesOf(doc).slice(0, 4)).toEqual([
    '• 新建小家3个',
    '  • 入会率达95%',
    '月份|工作内容|经费',
    '3月|春游|8000元（400元×20）',
  ])
})

test('a formula prints as its sum on a line below its entry, and in a column of 万元', () => {
  const doc = docOfNodes([
    node('goal', {}, '新建小家3个'),
    node('paragraph', {}, '负责人：—；经费：=400*20'),
    node(
      'table',
      {},
      headerRow('月份', '工作内容', '经费（万元）'),
      row(cell('3月'), cell('春游'), cell('=0.2*3')),
    ),
  ])
  expect(linesOf(doc, 'inline').slice(1)).toEqual([
    '经费：8000元（400元×20）',
    '月份|工作内容|经费（万元）',
    '3月|春游|6000元',
  ])
})

describe('the figures add up', () => {
  test('a range counts at its top, and the total gives the range', () => {
    const doc = entryDoc('monthlyItem', '春游（经费：2000-3000元）', '植树（经费：500.5元）')
    expect(linesOf(doc).slice(-3)).toEqual([
      '1|春游|3月||3,000|2000-3000元',
      '2|植树|3月||500.50|',
      '合计||||3,500.50|2500.5—3500.5元',
    ])
  })

  test('a rate counts as often as it is paid', () => {
    const doc = docOfFile('2027年工作计划\n召开例会（频次：每月一次；经费：每次50元）。')
    expect(linesOf(doc).slice(-2)).toEqual(['1|召开例会|每月一次||600|每次50元×12', '合计||||600|'])
  })

  test('each currency has its own total, and an English annex is not announced', () => {
    const doc = entryDoc(
      'monthlyItem',
      'Summer barbecue (Owner: Jo; Budget: £1,450).',
      'Twin town visit (Budget: €200).',
    )
    expect(linesOf(doc)).toEqual([
      'Summer barbecue.',
      'Twin town visit.',
      'Annex',
      'Task table',
      'No.|What|When|Owner|Budget|Notes',
      '1|Summer barbecue|March|Jo|£1,450|',
      '2|Twin town visit|March||€200|',
      'Total||||£1,450|',
      'Total||||€200|',
    ])
  })
})

describe('the annex comes after a plan’s own attachments', () => {
  const SIGNATURE = '河湾小学工会委员会\n2027年1月8日'
  test.each([
    [`附件：经费预算表\n${SIGNATURE}`, `附件：1. 经费预算表\n2. 任务分解表\n${SIGNATURE}\n附件2`],
    [
      `附件：1、预算表\n2、名单\n${SIGNATURE}`,
      `附件：1、预算表\n2、名单\n3、任务分解表\n${SIGNATURE}\n附件3`,
    ],
    [
      `附件：预算表\n${SIGNATURE}\n附件\n预算表\n略。`,
      `附件：1. 预算表\n2. 任务分解表\n${SIGNATURE}\n附件1\n预算表\n略。\n附件2`,
    ],
    [
      `${SIGNATURE}\n附件1\n预算表\n略。`,
      `附件：1. 预算表\n2. 任务分解表\n${SIGNATURE}\n附件1\n预算表\n略。\n附件2`,
    ],
    [`附件：3.8活动方案\n${SIGNATURE}`, `附件：1. 3.8活动方案\n2. 任务分解表\n${SIGNATURE}\n附件2`],
    ['附件2：名单\n略。', '附件：2. 名单\n3. 任务分解表\n附件2：名单\n略。\n附件3'],
  ])('%j', (end, printed) => {
    const doc = docOfFile(`工作计划\n新建小家3个。\n${end}`)
    expect(linesOf(doc).slice(2, -3).join('\n')).toBe(printed)
    const parts = noticePartsByIndex(renderPlan(doc, 'annex').document.blocks)
    expect([parts.get(2), parts.get(3)]).toEqual(['numberedNote', 'noteItem'])
  })

  test('a plan that is itself an attachment does not count itself', () => {
    expect(linesOf(docOfFile('附件1\n2027年工作计划\n新建小家3个。')).slice(3, 5)).toEqual([
      '附件：任务分解表',
      '附件',
    ])
  })
})

test.each([
  ['春游（负责人：王芳；经费：=400*20）', '春游（负责人：王芳；经费：8000元（400元×20））'],
  ['春游（经费：3千元）', '春游（经费：3000元）'],
  ['春游（经费：5000元，其中奖品2000元）', '春游（经费：5000元，其中奖品2000元）'],
  ['春游（负责人：—；经费：800元）', '春游（经费：800元）'],
  ['春游（经费：—）。', '春游。'],
  ['春游，经费：100*32', '春游，经费：3200元（100元×32）'],
  ['春游，经费：100元*32人', '春游，经费：100元*32人'],
  ['春游，经费：3千元', '春游，经费：3千元'],
])('in the text, %s prints as %s', (text, printed) => {
  expect(linesOf(entryDoc('monthlyItem', text), 'inline')).toEqual([printed])
})

test('figures in several currencies have separators, and a sign stands before its figure', () => {
  const doc = entryDoc(
    'monthlyItem',
    '春游（经费：23400元）',
    '参访（经费：NT$16000）',
    '购书（经费：$3200）',
  )
  expect(
    linesOf(doc)
      .slice(-6)
      .map((line) => line.split('|')[4]),
  ).toEqual(['23,400元', 'NT$16,000', '$3,200', '23,400元', 'NT$16,000', '$3,200'])
})

test.each([
  ['On 9 March, we will run a quiz.', 'We will run a quiz'],
  ['iPad lessons', 'iPad lessons'],
])('the row of %s is titled %s', (text, title) => {
  expect(linesOf(entryDoc('monthlyItem', text)).at(-1)?.split('|')[1]).toBe(title)
})

const printed = (fields: FieldPlacement | null, ...texts: [above: string, undated: string]): string[] => {
  const doc = docOfNodes([
    node('monthlyItem', { number: '', months: '10', monthHeading: '十月\n' }, '登山'),
    node('monthlyItem', { number: '', months: '10' }, texts[0]),
    node('monthlyItem', { months: '' }, texts[1]),
  ])
  if (fields) doc.getMap(FRONT).set('fields', fields)
  return blocksToText(renderPlan(doc).document.blocks).split('\n').slice(2, -1)
}

describe('the heading of items without a month', () => {
  test.each([
    ['棋赛', '走访职工', ['其他'], ['其他：']],
    ['棋赛', '走访职工（时间：全年）', ['全年'], ['其他：']],
    ['全年', '每周值班一次', [], ['全年：']],
  ])('between %s and %s is %j, and %j without the setting', (above, undated, fitted, released) => {
    expect(printed('inline', above, undated)).toEqual([above, ...fitted])
    expect(printed(null, above, undated)).toEqual([above, ...released])
  })
})
