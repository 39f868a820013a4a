import { describe, expect, test } from 'vitest'
import { goalsIn } from '#shared/reading/reader/goals/goals.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { fixOf } from '../../../harness/correcting.ts'
import { testId } from '../../../harness/ids.ts'

const GLUED = '奖励职工600010000元。'

/** The doubt of each goal in these lines. */
function doubts(lines: string[], fix: string | null = null) {
  const source = ['2026年工作计划', '一、工作目标', ...lines.map((line, index) => `${index + 1}、${line}`)]
  const { front, blocks } = readSource(source.join('\n'), testId)
  const fixed = blocks.map((block) => (block.text === GLUED ? { ...block, fix } : block))
  return readPlan(front, fixed).goals.map(({ doubt }) => doubt && [doubt.reason, ...doubt.readings])
}

describe('[R5] a two-digit figure', () => {
  test('is doubted where the same text lost a dash elsewhere, before or after it', () => {
    expect(doubts(['完成调研35项。', GLUED])[0]).toEqual(['lost-dash', '35', '3-5'])
    expect(doubts([GLUED, '完成调研35项。'])[1]).toEqual(['lost-dash', '35', '3-5'])
  })
  test('is not doubted in an undamaged text', () => {
    expect(doubts(['完成调研35项。', '新建小家3个。'])).toEqual([null, null])
  })
  test('stays doubted after a member corrects the other figure', () => {
    expect(
      doubts(['完成调研35项。', GLUED], fixOf({ value: 6000, valueMax: 10_000, comparator: 'range' })),
    ).toEqual([['lost-dash', '35', '3-5'], null])
  })
  test.each([
    '完成调研53项。',
    '完成调研20项。',
    '完成调研三十五项。',
    '入会率达到35%。',
    '完成调研不少于35项。',
  ])('is not doubted if it cannot be a range: %s', (line) => expect(doubts([line, GLUED])[0]).toBeNull())
})

test('[R5] a descending range is doubted, with its possible readings', () => {
  expect(doubts(['发展会员10-5名。'])).toEqual([['descending', '5-10', '10-15']])
  expect(doubts(['发展会员5-10名。'])).toEqual([null])
})

describe('[R5] a number that copying may have glued together is doubted', () => {
  test.each([
    ['筹集资金600010000元', ['600010000', '6000-10000']],
    ['征集3510合理化建议', ['3510', '5-10']],
    ['征集合理化建议3510条', ['3510', '5-10']],
    ['完成调研课题1520项', ['1520', '15-20']],
    ['征集合理化建议3500条', undefined],
    ['征集合理化建议3511条', undefined],
    ['征集合理化建议1200条', undefined],
    ['征集合理化建议5010条', undefined],
    ['完成2030项任务', undefined],
    ['发展会员1520名', undefined],
    ['补助困难职工2000元', undefined],
    ['参加活动不少于1500人', undefined],
    ['发放慰问金10000元', undefined],
  ])('%s', (text, readings) => expect(goalsIn(text)[0]?.doubt?.readings).toEqual(readings))
})
