import { describe, expect, test } from 'vitest'
import { check } from '#shared/plan/check/check.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import type { SumRole } from '#shared/plan/decisions/decision.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { sumDecision, wordsDecision } from '#shared/plan/decisions/parts.ts'
import { listPlaces, placesToCheck } from '#shared/questions/placesToCheck.ts'
import { proofread } from '#shared/reading/proofreading/proofread.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { checkText } from '#shared/questions/checkText.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import type { SumPlace } from '#shared/questions/question.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { testId } from '../../harness/ids.ts'
import { importOf } from '../../harness/importing.ts'

function read(body: string) {
  const { front, blocks } = readSource(`2027年工作计划\n${body}`, testId)
  return { front, blocks, plan: readPlan(front, blocks) }
}
type Read = ReturnType<typeof read>

/** Decides the first sum that is left out. */
function decided({ front, blocks, plan }: Read, role: SumRole): Read {
  const sum = plan.budget?.leftOut[0]
  if (sum === undefined) throw new Error('no sum is left out')
  const judged = { ...front, decisions: decisionsOf([sumDecision(sum, role)]) }
  return { front: judged, blocks, plan: readPlan(judged, blocks) }
}

const bracketed = ({ quote, sum }: SumPlace): string => quote.replace(sum.quote, () => `[${sum.quote}]`)

const asked = (text: Read): string[] =>
  openQuestions(text).map((one) => `${one.kind} ${'sum' in one ? bracketed(one) : one.quote}`)

const places = (text: Read): string[] => {
  const { front, blocks, plan } = text
  const proofs = proofread({ plan, blocks, labels: blockLabels(front, blocks) })
  return listPlaces(placesToCheck(text, check(plan, front, blocks), proofs)).map(({ kind }) => kind)
}

describe('the rows’ questions', () => {
  test('[R11] leave a reading from prose alone, unless its figure is in doubt', () => {
    expect(asked(read('一、措施\n今年力争发展会员20名。每月召开一次座谈会。'))).toEqual([])
    expect(asked(read('一、工作目标\n1、慰问600010000人。\n二、措施\n今年要完成调研35项。'))).toEqual([
      'doubt 慰问600010000人',
      'doubt 今年要完成调研35项',
    ])
  })

  test.each([
    '一、月程安排\n三月份：\n1、春游（经费：500元）\n2、体检（经费：300元/人）',
    '一、月程安排\n| 月份 | 工作内容 | 经费 |\n|---|---|---|\n| 3月 | 春游 | 500元 |\n| 4月 | 体检 | 300元/人 |',
  ])('[R14] take the sum that an entry cannot count out of the list: %j', async (body) => {
    const text = await importOf(`2027年工作计划\n${body}`, 'plan.md')
    const { rows } = taskTableOf(text.plan, text.blocks)
    expect(openQuestions(text)).toMatchObject([
      { kind: 'sum', row: rows.find(({ cells }) => cells.title === '体检')?.key, sum: { quote: '300元/人' } },
    ])
  })
})

test('[R14] a sum in a row’s words is asked about in that row, and any other in the list', () => {
  const text = read('一、工作目标\n1、筹集捐款6000元。\n二、经费来源\n上级补助5000元。')
  const [goal] = taskTableOf(text.plan, text.blocks).rows
  expect(openQuestions(text)).toMatchObject([
    { kind: 'sum', row: goal?.key },
    { kind: 'sum', row: null },
  ])
})

test.each([
  '一、月程安排\n三月：\n1、暑期开办托管班\n2、举办讲座，10月组织登山',
  '一、重点工作\n4月底前购置图书300册。',
  '一、工作安排\n第1周：慰问退休教师\n第3周：举办插花讲座\n第5周：组织登山',
])('a second time, a goal that is also an item and a missing month draw no question: %j', (body) => {
  const text = read(body)
  expect([text.plan.monthly.length > 0, asked(text)]).toEqual([true, []])
})

describe('a sum that no row shows', () => {
  const GOALS = '一、工作目标\n参赛队员每队8人，另有上级补助5000元。'

  test('[R12] has each passage once, in its clause and with its figure', () => {
    expect(asked(read(`${GOALS}\n二、文体活动\n4/9 举办棋赛\n4/20 组织春游，报名费50元`))).toEqual([
      'sum 另有上级补助[5000元]',
      'sum 报名费[50元]',
    ])
  })

  test.each(['counted', 'stated', 'subtotal', 'leftOut'] as const)(
    '[R14] a sum that is decided as %s leaves it',
    (role) => {
      const after = decided(read(GOALS), role)
      expect(asked(after), role).toEqual([])
    },
  )

  test.each([
    ['一、工作目标\n本学期经费控制在5万元以内。', 50_000],
    ['## About\nWe are a small group. The annual budget is £2,400.', 2_400],
  ])('the budget is stated or offered as that, and is then no goal: %j', (body, value) => {
    const text = read(body)
    const { stated } = text.plan.budget ?? {}
    if (!stated) expect(openQuestions(text)).toMatchObject([{ kind: 'sum', sum: { reason: 'overall' } }])
    const { plan } = stated ? text : decided(text, 'stated')
    expect([plan.budget?.stated?.amount.value, plan.goals]).toEqual([value, []])
  })
})

describe('检查', () => {
  test('does not list a month that a member confirmed in an earlier release', () => {
    const text = read('一、月程安排\n三月：\n1、5月中旬举办歌会\n四月：\n1、棋赛')
    const { block, title } = text.plan.monthly[0] ?? expect.unreachable()
    const decision = wordsDecision({ block, quote: title ?? '', metric: 'months 5' })
    const kept = {
      ...text,
      front: checkText({ ...text, front: { ...text.front, decisions: decisionsOf([decision]) } }).front,
    }
    expect([places(text), places(kept)]).toEqual([['month-differs'], []])
  })

  test('counts a doubt, a wrong total and equally masked years once each', () => {
    const body =
      '一、措施\n20xx年办好食堂。\n20xx年修好球场。\n二、月程安排\n三、四月份：\n1、春游\n五月份：\n1、体检\n三、经费预算\n慰问品1200元，器材3000元，合计5000元。'
    expect(places(read(body))).toEqual(['doubt', 'wrong-total', 'masked-year'])
  })

  test('[R14] leads with overspending, and does not ask whether the budget is a goal', () => {
    const body =
      '一、月程安排\n三月份：\n1、春游（经费：53610元）\n2、体检（待定）\n二、经费\n全年总预算5万元。'
    expect(places(read(body))).toEqual(['overspent', 'pending'])
    expect(places(read('一、工作目标\n1、本学期经费控制在5万元以内。'))).toEqual(['sum'])
  })
})
