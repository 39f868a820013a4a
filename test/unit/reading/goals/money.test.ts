import { describe, expect, test } from 'vitest'
import { goalsOf, planGoalsOf } from '../../../harness/reading.ts'

describe('planned spending is not a goal', () => {
  test.each([
    '本年度经费支出9万元，其中球类联赛2万元、读书培训1.5万元',
    '秋游3000元，看望产妇800元，均从会费中列支',
    '行业工会下拨的慰问补助6万元用于冬送温暖',
    '会费主要用于：文艺培训7000元，生日慰问9000元',
    '体检费每人450元，由会费列支',
  ])('%s', (text) => expect(goalsOf(text)).toEqual([]))

  test('in a budget section, whatever the amounts are for', () =>
    expect(
      planGoalsOf(
        '站务中心工会工作计划\n一、新建小家2个。\n二、经费预算\n1.技能培训3万元。\n2.病号慰问1万元。',
      ),
    ).toEqual(['2个']))
})

test.each([
  ['压减会议开支，节约2万元', [['=', 20_000, '元']]],
  ['专项补助以外，再筹集助学款5万元', [['=', 50_000, '元']]],
  ['全年招待支出控制在4000元以内', [['<=', 4000, '元']]],
  ['今年安排困难帮扶资金3万元，专款专用', [['=', 30_000, '元']]],
])('raising or granting money and spending limits are goals: %s', (text, read) =>
  expect(goalsOf(text)).toEqual(read),
)
