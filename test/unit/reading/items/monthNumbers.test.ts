import { describe, expect, test } from 'vitest'
import { openQuestions } from '#shared/questions/questions.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { fixOf } from '../../../harness/correcting.ts'
import { testId } from '../../../harness/ids.ts'
import { headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

const TITLE = '2026年工会工作计划\n'
const doubtsOf = (text: string): unknown[] =>
  planOf(TITLE + text).monthly.map(({ doubt }) => doubt?.readings ?? null)

describe('a number before a month', () => {
  test.each([
    ['in a heading', '一、二月份：\n1、慰问职工\n2、召开年会\n三月份：\n1、学雷锋', ['1,2', '1,2', '3']],
    ['at the start of an item', '七、八月份组织职工疗养', ['7,8']],
    ['with three months', '10、11、12月份组织评比', ['10,11,12']],
    ['on consecutive lines', '1、2月份组织走访\n3、4月份组织春游\n5月份开展评比', ['1,2', '3,4', '5']],
    [
      'in several headings',
      '一、二月份工作\n1、走访\n三、四月份工作\n1、春游\n五、六月份工作\n1、评比',
      ['1,2', '3,4', '5,6'],
    ],
    ['across the new year', '十一月份：比赛\n12、1月份：总结\n二月份：走访', ['11', '12,1', '2']],
    [
      'in consecutive sentences',
      '一、二月份，走访慰问职工。三、四月份，组织春游。五月份，开展评比。',
      ['1,2', '3,4', '5'],
    ],
    ['in a table', '月份\t工作内容\n一、二月份\t走访慰问\n3、4月\t春游', ['1,2', '3,4']],
    [
      'after a section with that number',
      '一、重点工作\n一、二月份：走访\n三月份：春游\n二、要求',
      ['1,2', '3'],
    ],
    ['after a list', '二月份：\n1、开会\n2、慰问\n3、4月份：\n1、春游', ['2', '2', '3,4']],
    [
      'when the section numbers resume later',
      '一、指导思想\n二、工作安排\n三、四月份：春游\n五、六月份：评比\n三、保障措施',
      ['3,4', '5,6'],
    ],
  ])('is the first of several months: %s', (_, text, months) => {
    expect(planOf(TITLE + text).monthly.map((item) => item.months.join())).toEqual(months)
    expect(doubtsOf(text)).toEqual(months.map(() => null))
  })

  test.each([
    [
      'the months would overlap',
      '一、二月份工作\n1、走访\n二、三月份工作\n1、春游\n三、四月份工作\n1、评比',
      ['2 走访', '3 春游', '4 评比'],
    ],
    ['in an excerpt', '七、八月份走访\n八、九月份迎新\n九、十月份比赛', ['8 走访', '9 迎新', '10 比赛']],
    ['the numerals differ in script', '一、2月份\n1、慰问\n二、5月份\n1、春游', ['2 慰问', '5 春游']],
    ['among other tasks', '一、工作\n1、加强学习\n2、3月组织春游\n3、加强宣传', ['3 组织春游']],
    [
      'the last task of a month',
      '二月份：\n1、开会\n2、慰问\n3、4月份运动会的筹备工作\n五月份：\n1、评比',
      ['2 开会', '2 慰问', '4 运动会的筹备工作', '5 评比'],
    ],
  ])('is a list number: %s', (_, text, items) => {
    expect(itemsOf(TITLE + text)).toEqual(items)
    expect(doubtsOf(text)).toEqual(items.map(() => null))
  })

  test('can be a section number', () =>
    expect(headingsOf(`${TITLE}一、指导思想\n二、二月份以前的准备\n三、保障措施`)).toEqual([
      '一、指导思想',
      '二、二月份以前的准备',
      '三、保障措施',
    ]))
})

describe('[R5] a number that could be either', () => {
  const { front, blocks } = readSource(
    `${TITLE}一、指导思想\n二、工作安排\n三、四月份：\n1、春游\n2、评比\n五月份：\n1、运动会`,
    testId,
  )
  test('flags every item under the heading', () => {
    expect(readPlan(front, blocks).monthly.map(({ months, doubt }) => [months.join(), doubt])).toEqual([
      ['3,4', { reason: 'month-number', readings: ['3、4', '4'] }],
      ['3,4', { reason: 'month-number', readings: ['3、4', '4'] }],
      ['5', null],
    ])
  })
  test('asks about each item until a member corrects it', () => {
    const questions = openQuestions({ plan: readPlan(front, blocks), blocks })
    expect(questions).toMatchObject([
      { kind: 'doubt', quote: '春游', choices: { kind: 'months', choices: [[3, 4], [4]] } },
      { kind: 'doubt', quote: '评比', choices: { kind: 'months', choices: [[3, 4], [4]] } },
    ])
    const corrected = blocks.map((block) => {
      const items = readPlan(front, blocks).monthly.filter((item) => item.block === block.id)
      return block.id === questions[0]?.block ? { ...block, fix: fixOf({ months: [4] }, items) } : block
    })
    const plan = readPlan(front, corrected)
    expect(plan.monthly.map(({ months, doubt }) => [months.join(), doubt === null])).toEqual([
      ['4', true],
      ['3,4', false],
      ['5', true],
    ])
    expect(openQuestions({ plan, blocks: corrected })).toHaveLength(1)
  })
})

test('a list number before a range of months is not a month', () =>
  expect(itemsOf('4、6至8月份开展安全竞赛')).toEqual(['6,7,8 开展安全竞赛']))

test('七、八月份 is two months when 七、 is not the expected heading number', () => {
  const [item] = planOf('2026年计划\n一、月程\n六月份：\n1、体检\n七、八月份：暑期休养').monthly.slice(-1)
  expect(item?.months).toEqual([7, 8])
})
