import { describe, expect, test } from 'vitest'
import { goalsIn } from '#shared/reading/reader/goals/goals.ts'
import { itemsOf, planOf } from '../../../harness/reading.ts'

const deadlinesOf = (text: string) => goalsIn(text).map(({ value, deadline }) => [value, deadline])

describe('deadline and owners', () => {
  test.each([
    ['6月底前新建书屋2个', { month: 6, part: 'late' }],
    ['上半年组织一次互查', { month: null, part: 'first-half' }],
    ['年内发展会员20名', { month: null, part: 'year-end' }],
    ['三年内建成小家3个', null],
    ['全年走访40户', null],
    ['7—8月雨季前完成12栋楼防水', { month: 7, part: null }],
    ['新发展会员20名，年底前完成', { month: null, part: 'year-end' }],
    ['9月底，由于人手不足，招募志愿者10名', { month: 9, part: 'late' }],
  ])('%s', (text, deadline) => expect(goalsIn(text)[0]?.deadline).toEqual(deadline))

  test.each([
    ['新发展会员20名，由李老师负责，6月底前完成', ['李老师']],
    ['新建书屋2个（负责人：李强，时限：6月）', ['李强']],
    ['走访40户，责任部门：女工委、宣传组', ['女工委', '宣传组']],
    ['以财务科为牵头单位筹集资金6万元', ['财务科']],
    ['走访慰问困难职工30人次，王芳、张强牵头，12月底前完成', ['王芳', '张强']],
    ['走访慰问困难职工30人次，认真负责，12月底前完成', []],
    ['发展会员20名', []],
  ])('%s', (text, owners) => expect(goalsIn(text)[0]?.owners).toEqual(owners))
})

test('reads a deadline that follows its goal', () =>
  expect(planOf('机关组建工会要达到100%，在7月份前组建完毕。').goals[0]?.deadline).toEqual({
    month: 7,
    part: null,
  }))

test('a leading deadline applies across semicolons', () =>
  expect(
    goalsIn('到2026年末，新建工会5家；发展会员80名；10月底前培训干部20人。力争走访40户。').map(
      ({ deadline }) => deadline,
    ),
  ).toEqual([
    { month: null, part: 'year-end' },
    { month: null, part: 'year-end' },
    { month: 10, part: 'late' },
    null,
  ]))

test.each([
  ['我们将在评比时间段内检查，最后评选出十个优秀寝室。', { month: 9, part: 'late' }],
  ['另外评选出十个优秀寝室。', null],
])(
  'a continuation of a numbered paragraph inherits its time only if it refers to it: %s',
  (text, deadline) => {
    const { goals } = planOf(`某计划\n1、从现在至9月下旬，我们准备开展评比活动。\n${text}`)
    expect(goals.find(({ value }) => value === 10)?.deadline).toEqual(deadline)
  },
)

test('reads a deadline in brackets after a sentence', () => {
  expect(itemsOf('1、整理档案，编好目录。（4月底前完成）')).toEqual(['4 late 整理档案，编好目录'])
  expect(itemsOf('2、筹备换届。（6月底前完成候选人推荐）')).toEqual(['6 late 完成候选人推荐'])
  expect(deadlinesOf('举办培训班3期以上。（12月底以前）')).toEqual([[3, { month: 12, part: 'late' }]])
})

test('a later clause sets the deadline only if it says nothing else', () => {
  expect(deadlinesOf('新建工会5家，6月底前全部完成')).toEqual([[5, { month: 6, part: 'late' }]])
  expect(deadlinesOf('发展会员80名，9月底前做好换届选举工作')).toEqual([[80, null]])
})

test('a deadline with 全部 covers every figure, and a past date covers none', () => {
  expect(deadlinesOf('新建球场2个，翻修3个，5月底前全部完工')).toEqual([
    [2, { month: 5, part: 'late' }],
    [3, { month: 5, part: 'late' }],
  ])
  expect(deadlinesOf('浴室已于去年11月翻新，今年再加装淋浴头6个')).toEqual([[6, null]])
})
