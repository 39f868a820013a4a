import { describe, expect, test } from 'vitest'
import { check } from '#shared/plan/check.ts'
import { placesToCheck } from '#shared/reading/proofreading/placesToCheck.ts'
import { decisionsOf } from '#shared/reading/table/decisions.ts'
import type { ReadText } from '#shared/writing/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { monthAnswers } from '../../harness/merge/clientModules.ts'
import { entryWith, linesIn, planOf, tableOf, textOf, written } from '../../harness/operations.ts'

const asked = (text: ReadText): string[] => decisionsOf(text).map(({ kind }) => kind)
const items = ({ plan }: ReadText): string[] =>
  plan.monthly.map(({ months, title }) => `${months.join()} ${title}`)

/** Gives the first question about a month its answer at this index. */
function answered(text: ReadText, index: number): ReadText {
  const question = decisionsOf(text).find((one) => 'keeps' in one)
  if (!question) throw new Error('no month is asked about')
  const answer = monthAnswers({ ...question, ref: entryWith(text, question.quote), undecided: '待定' }).at(
    index,
  )
  if (answer && 'operation' in answer) return written(text, ...[answer.operation].flat())
  const verdicts = Object.fromEntries(question.keeps.map((key) => [key, 'right' as const]))
  return readText({ blocks: text.blocks, front: { ...text.front, verdicts } })
}

const inMarch = (line: string): ReadText =>
  planOf(
    /[a-z]/u.test(line)
      ? `March\n1. Quiz\n2. ${line}\nApril\n1. Walk`
      : `一、月程安排\n三月：\n1、植树\n2、${line}\n四月：\n1、棋赛`,
  )

const inTable = (task: string): ReadText =>
  planOf(tableOf('时间|工作内容|负责人', `3月|${task}|林芳`, '4月|举办棋赛|周明'))

const grouped = (empty: string): ReadText =>
  planOf(
    tableOf(
      '月份|工作内容|负责人',
      '3月|组织植树|林芳',
      `${empty}|举办讲座|周明`,
      `${empty}|举办棋赛|周明`,
      '5月|举办歌会|林芳',
      `${empty}|组织体检|周明`,
    ),
  )

describe('a line whose words name another time', () => {
  test.each([
    ['暑期开办托管班', [7, 8]],
    ['5月中旬举办歌会', [5]],
    ['秋季举办登山赛', [9]],
    ['國慶節前走訪勞模', [10]],
    ['中秋节前发放月饼', [9]],
    ['修订制度，11月完成', [11]],
    ['During the autumn, visit each depot', [9]],
    ['Hold the dance in July', [7]],
  ])('%s asks, and one answer moves it with its words', (line, months) => {
    const text = inMarch(line)
    expect(asked(text)).toEqual(['own-time'])
    const { findings, decisions } = placesToCheck(text, check(text.plan, text.front, text.blocks), [])
    expect([...decisions, ...findings.filter(({ kind }) => kind.includes('month'))]).toHaveLength(1)
    const moved = answered(text, 0)
    expect(moved.blocks.at(-1)).toMatchObject({ text: line, months })
    expect([moved.plan.monthly.at(-1)?.months, asked(moved)]).toEqual([months, []])
    const kept = answered(text, -1)
    expect([items(kept), asked(kept)]).toEqual([items(text), []])
  })

  test.each([
    '筹备暑期托管班',
    '秋游报名',
    '春季举办长跑',
    '清明节前祭扫',
    '暑期托管班（时间：3月）',
    'Summer fair tickets',
    'Plan the autumn walk',
  ])('%s does not ask', (line) => expect(asked(inMarch(line))).toEqual([]))

  test('an answer outlasts a new owner', () => {
    const kept = answered(inMarch('暑期开办托管班'), -1)
    expect(
      asked(written(kept, { type: 'set', entry: entryWith(kept, '托管'), changes: { owners: '林芳' } })),
    ).toEqual([])
  })

  test('it asks in a table too', () => {
    const moved = answered(inTable('暑期开办托管班'), 0)
    expect(items(moved)).toContain('7,8 暑期开办托管班')
    expect(asked(moved)).toEqual([])
  })

  test.each([inMarch, inTable])('two tasks on one line become two rows, each with its budget', (place) => {
    const split = answered(place('举办讲座（经费：700元），10月组织登山（经费：900元）'), 0)
    const paid = split.plan.monthly.flatMap(({ months, title, amount }) =>
      amount ? `${months.join()} ${title} ${amount.value}` : [],
    )
    expect([paid, asked(split)]).toEqual([['3 举办讲座 700', '10 组织登山 900'], []])
  })
})

describe('an empty time cell', () => {
  test('repeats the month of its group, and the table asks once', () => {
    expect(items(grouped(''))).toEqual(items(grouped('^')))
    expect([grouped(''), grouped('^'), answered(grouped(''), 0)].map(asked)).toEqual([['inherited'], [], []])
  })

  test('is filled in every row by the other answer', () => {
    const open = answered(grouped(''), 1)
    expect(linesIn(open).slice(1).toSorted()).toEqual([
      '3月|组织植树|林芳',
      '5月|举办歌会|林芳',
      '待定|举办棋赛|周明',
      '待定|举办讲座|周明',
      '待定|组织体检|周明',
    ])
    expect(asked(open)).toEqual([])
  })

  test.each([' | ', '\t'])('asks in lines of text with %j between their cells', (bar) => {
    const text = textOf(
      '2027年工作计划\n月份,工作内容,负责人\n3月,植树,林芳\n,棋赛,周明\n,歌会,周明'.replaceAll(',', bar),
    )
    const open = answered(text, 1)
    expect([text, answered(text, 0), open].map(asked)).toEqual([['inherited'], [], []])
    expect(open.plan.monthly.map(({ owners, words }) => [owners.join(), words?.due])).toEqual([
      ['林芳', undefined],
      ['周明', '待定'],
      ['周明', '待定'],
    ])
    expect(items(open)).toEqual(['3 植树', ' 棋赛', ' 歌会'])
  })

  test('does not give the day of another task to a row with its own sum', () => {
    const text = planOf(tableOf('Task|Date|Cost', 'Barn dance|9 October|£90', 'Postage||£20'))
    expect(items(text)).toEqual(['10 Barn dance', ' Postage'])
    const unpriced = planOf(tableOf('Task|Date|Lead', 'Barn dance|9 October|Ann', 'Raffle||Raj'))
    expect([items(unpriced), asked(unpriced)]).toEqual([['10 Barn dance', '10 Raffle'], ['inherited']])
  })

  test('has the month of a row across the table without asking', () => {
    const text = planOf(tableOf('Task|Date|Lead', 'October||', 'Barn dance|9 October|Ann', 'Postage||Raj'))
    expect([items(text), asked(text)]).toEqual([['10 Barn dance', '10 Postage'], []])
  })
})

test.each(['2027Q2', '2027-Q2', 'Q2 2027'])(
  'the headings under %s are offered with its months',
  (quarter) => {
    const text = planOf(`## ${quarter}\n### New noticeboard\n### Tool library\n## Contacts\n### Office`)
    const offers = decisionsOf(text).flatMap((one) => ('passage' in one && one.passage ? one.passage : []))
    const taken = written(
      text,
      ...offers.map((of) => ({ type: 'kind' as const, kind: 'monthlyItem' as const, of, months: of.months })),
    )
    expect([items(taken), asked(taken)]).toEqual([['4,5,6 New noticeboard', '4,5,6 Tool library'], []])
  },
)

test.each([
  ['第四季度\n年底前结清账目', 12],
  ['第二季度\n6·14献血日宣传', 6],
  ['下半年\n年会暂定11月6日举行', 11],
  ['Q1\nThe raffle opens Feb 9', 2],
  ['March\nSing carols at Christmas', 12],
  ['The picnic moves from May to June.', 6],
])('a time in %j that narrows or corrects its months is offered', (body, month) => {
  expect(decisionsOf(planOf(body))).toMatchObject([{ kind: 'own-time', choices: [[month]] }])
})
