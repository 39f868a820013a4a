import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { WRONG_WORDS } from '#shared/reading/proofreading/lists/wrongWords.ts'
import { proofread } from '#shared/reading/proofreading/proofread.ts'
import { proofMessage } from '#shared/reading/proofreading/words.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { isIgnored, setIgnored } from '#shared/text/ignoredFindings.ts'
import { docOfFile } from '../../fixtures/formattedPlan.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { testId } from '../../harness/ids.ts'
import { faultsOf, proofsOf } from '../../harness/proofreading.ts'
import { planOf } from '../../harness/reading.ts'

const TRADITIONAL = '青禾中學工會2027年工作計畫與實施辦法'

describe('words and marks', () => {
  test.each([
    ['组织开展开展健步走。', 'doubled 开展开展>开展'],
    ['丰富职工的的生活。', 'doubled 的的>的'],
    ['认真办好好职工夜校，做好好人好事登记，好好总结。', 'doubled 好好>好'],
    ['按时报名，。', 'doubled ，。>。'],
    ['建立建全档案，再建立建全制度。', 'wrong-word 建立建全>建立健全 建立建全>建立健全'],
    ['请各组再接再励。', 'wrong-word 再接再励>再接再厉'],
    ['建好“职工小家。', 'unpaired “'],
    ['建好“职工小家“和书屋。', 'unpaired “>”'],
    ['学习工会法》。', 'unpaired 》'],
    ['举办讲座（两场。', 'unpaired （'],
    ['xx学校工会承办。', 'placeholder xx学校'],
    ['参加人数____人。', 'placeholder ____'],
    ['地点在（待补充）。', 'placeholder （待补充）'],
  ])('are checked: %s', (text, fault) => expect(faultsOf(text)).toEqual([fault]))

  test.each([
    '大家研究研究，一步一步落实，实实在在办事。',
    '为了了解情况，由职工代表代表大家发言，以此为目的的活动照常。',
    '创建全国文明单位，按排名发奖，提高机关健身热情。',
    '要求：a）按时；b）保质。',
    '他说：“第一段，\n第二段。”',
    '服装备有XXL号，开展3x3篮球赛和X光检查。',
    '主席签字：________',
    '20xx年开展活动。',
  ])('are accepted: %s', (text) => expect(faultsOf(text)).toEqual([]))

  test('are corrected in the plan’s own script', () => {
    expect(faultsOf('請各組再接再勵，應地制宜，開展開展競賽。', TRADITIONAL)).toEqual([
      'wrong-word 再接再勵>再接再厲',
      'wrong-word 應地制宜>因地制宜',
      'doubled 開展開展>開展',
    ])
  })

  test('are not checked once they are struck out', () => {
    const marks = [{ name: 'strike', from: 0, to: 4 }] as const
    const blocks = [{ id: testId(), kind: 'paragraph', text: '建立建全建立健全档案。', marks }] as const
    expect(proofread({ plan: planOf(SCHOOL_YEAR), blocks, labels: [] })).toEqual([])
  })

  test('no correction is itself listed as wrong', () => {
    const corrections = WRONG_WORDS.map((entry) => entry.split(/[>!]/u)[1])
    expect(faultsOf(corrections.join('，'))).toEqual([])
  })
})

describe('the forms of GB/T 15834 and 15835', () => {
  test.each([
    ['依据青工发[2026]5号和青工办（2025）12号文件。', 'document-number [2026]>〔2026〕 （2025）>〔2025〕'],
    ['投入5-10万元，增长15～30%。', 'range-unit 5-10万>5万～10万 15～30%>15%～30%'],
    ['在7-8月培训2-4名骨干。', 'range-dash ->— ->～'],
    ['自二0二七年起施行。', 'date-form 二0二七>二〇二七'],
    ['有书法、摄影...', 'ellipsis ...>……'],
    ['学习《工会法》、《劳动法》。', 'list-comma 、>'],
    ['按时报名,准时参加.', 'half-width ,>， .>。'],
  ])('give one finding for the plan: %s', (text, fault) => expect(faultsOf(text)).toEqual([fault]))

  test('include the numbers before headings', () => {
    const [finding] = proofsOf('一、任务\n（一）、学习\n认真学习。\n（二）、活动\n积极参加。')
    expect(finding && proofMessage(finding, 'zh-Hans')).toBe('序号“（一）、”应写作“（一）”（共 2 处）')
  })

  test.each([
    '依据青工发〔2026〕5号文件，投入5万～10万元。',
    '投入8000～1万元，电话010-5550123，时间4:20-5:00，比分3-1。',
    '《办法》（2024）继续执行，详见www.example.org/a.html。',
  ])('are accepted: %s', (text) => expect(faultsOf(text)).toEqual([]))
})

describe('congresses, five-year plans and laws', () => {
  test.each([
    ['贯彻党的十九大和十九届六中全会精神。', 'past-congress 党的十九大 十九届六中全会'],
    ['落实中国工会十七大部署。', 'past-congress 中国工会十七大'],
    ['建功“十四五”。', 'past-five-year-plan 十四五'],
    ['宣传《中华人民共和国婚姻法》。', 'repealed-law 《中华人民共和国婚姻法》'],
    ['宣传《妇女权益保护法》。', 'misnamed-law 《妇女权益保护法》'],
  ])('are asked about, and never rewritten: %s', (text, fault) => expect(faultsOf(text)).toEqual([fault]))

  test.each([
    '贯彻党的二十大和中国工会十八大精神，建功“十五五”。',
    '贯彻党的十九大和二十一大精神。',
    '党的十八大以来，工会不断发展。',
    '贯彻党的十九大、二十大精神。',
    '落实省工会十四大精神和市委十六届三中全会精神。',
    '总结“十四五”经验，学习《劳动合同法》。',
  ])('are accepted: %s', (text) => expect(faultsOf(text)).toEqual([]))

  test('are judged by the plan’s own year', () => {
    const text = '贯彻党的十九大精神，建功“十三五”，宣传《婚姻法》。'
    expect(faultsOf(text, '工会2019年工作计划')).toEqual([])
    expect(faultsOf(text, '工会2023年工作计划')).toHaveLength(3)
    expect(faultsOf('貫徹黨的十九大精神。', TRADITIONAL)).toEqual(['past-congress 黨的十九大'])
  })
})

test('a finding keeps its key when other text changes, and ignoring it syncs without changing the fingerprint', () => {
  const [key = ''] = proofsOf('组织开展开展健步走。').map((finding) => finding.key)
  expect(proofsOf('新加的一句。组织开展开展健步走。')[0]?.key).toBe(key)
  const doc = docOfFile(SCHOOL_YEAR)
  const { fingerprint } = freeze(doc)
  setIgnored(doc, [key], true)
  const other = new Y.Doc()
  Y.applyUpdate(other, Y.encodeStateAsUpdate(doc))
  expect([isIgnored(other, key), freeze(other).fingerprint]).toEqual([true, fingerprint])
})

describe('a repeated sentence', () => {
  const sentence = '每季度召开一次职工代表座谈会'

  test('is found in its second section, whatever its number', () => {
    const plan = `一、民主管理\n1、${sentence}。\n二、自身建设\n加强学习。${sentence}；`
    expect(faultsOf(plan)).toEqual([`repeated-sentence ${sentence}`])
  })

  test.each([
    `三月份：\n1.${sentence}。\n四月份：\n1.${sentence}。`,
    '一、甲\n责任部门：校工会办公室和各个分会。\n二、乙\n责任部门：校工会办公室和各个分会。',
    '一、甲\n完成上级交办的其他工作。\n二、乙\n完成上级交办的其他工作。',
  ])('is no fault in %s', (plan) => expect(faultsOf(plan)).toEqual([]))
})
