import { describe, expect, test } from 'vitest'
import { openQuestions } from '#shared/questions/questions.ts'
import { costsIn, costWith, linesIn, rowsIn, textOf, written } from '../../harness/operations.ts'

type Text = ReturnType<typeof textOf>

const HEADINGS = {
  work: ['主要工作', 'Events'],
  goals: ['工作目标', 'Goals'],
  budget: ['经费预算', 'Budget'],
}

function under(section: keyof typeof HEADINGS, body: string): Text {
  const [chinese, english] = HEADINGS[section]
  return textOf(
    /\p{Script=Han}/u.test(body)
      ? `2027年工会工作计划\n一、指导思想\n全心服务职工。\n二、${chinese}\n${body}`
      : `Club plan 2027\n1. Introduction\nWe are a small club.\n2. ${english}\n${body}`,
  )
}
const titlesIn = (text: Text): string[] => rowsIn(text).map(({ cells }) => cells.title)

test.each(['寒假走访退休职工。', '4/9 举办棋赛', 'We hope to start a choir.', '3月：茶话会，在305会议室'])(
  '[R12] the table offers no line, and no figure that is no price: %s',
  (body) => expect(openQuestions(under('work', body))).toEqual([]),
)

describe('a title is whole', () => {
  test.each(['The regatta is on 3 July', 'Our picnic takes place in May', 'June is when we repaint the hut'])(
    'and keeps a date that its verb needs: %s',
    (sentence) => expect(titlesIn(under('work', `${sentence}.`))).toEqual([sentence]),
  )

  test('after two leading dates', () =>
    expect(under('work', 'In April and again in October, swap books.').plan.monthly).toMatchObject([
      { months: [4, 10], task: 'swap books' },
    ]))

  test.each([
    ['We will spend £200 on prizes.', 'prizes'],
    ['We have set aside £400 for the trip.', 'the trip'],
    ['Hall hire will cost £300 for the year.', 'Hall hire'],
    ['The hall will cost £300 for the year.', 'The hall'],
    ['春游大约需要3000元。', '春游'],
    ['工会拿出2000元用于慰问。', '慰问'],
    ['球场计划投入900元。', '球场'],
    ['设备投入500元', '设备投入'],
  ])('for the cost %j, and is what a rename replaces', (line, title) => {
    const text = under('budget', line)
    expect(costsIn(text)).toMatchObject([{ title }])
    const what = line.includes(' ') ? 'seeds' : '图书'
    const after = written(text, { type: 'set', entry: costWith(text, title), changes: { what } })
    expect([linesIn(after).at(-1), costsIn(after)[0]?.title]).toEqual([line.replace(title, what), what])
  })
})

test.each(['Print six leaflets, at roughly £30 a run.', 'Print six leaflets at £30 each.'])(
  'a price is asked about, and is no goal: %s',
  (sentence) => {
    const text = under('goals', sentence)
    expect([text.plan.goals.map(({ value }) => value), openQuestions(text).length]).toEqual([[6], 1])
  },
)

test.each(['年底前新建一间母婴室。', '6月底前添置一台饮水机，经费900元。', 'Build one shed by June.'])(
  'making one thing by a date is one row: %s',
  (sentence) => expect(rowsIn(under('work', sentence)).map(({ kind }) => kind)).toEqual(['monthlyItem']),
)

describe('notes in shorthand', () => {
  test.each([
    ['work', '3月：茶话会 2500'],
    ['work', '3月：秋游，估计2万'],
    ['budget', '场地费1800'],
  ] as const)('a round figure in %s is not counted: %s', (section, line) => {
    const text = under(section, line)
    expect([...costsIn(text), ...rowsIn(text).flatMap(({ cost }) => cost ?? [])]).toEqual([])
  })
})

test('the fields below a dated line are those of its task', () => {
  const text = under('work', '9月举行拜师会\n负责人：王芳\n经费：600元')
  expect(rowsIn(text)).toMatchObject([{ months: [9], entry: { owners: ['王芳'] }, cost: { value: 600 } }])
})

test('a total in words and then in figures is one sum', () => {
  const text = under('budget', '奖品：600元\n全年总预算为捌仟元整（¥8,000.00）。')
  expect([costsIn(text).map(({ title }) => title), text.plan.budget?.stated?.amount.value]).toEqual([
    ['奖品'],
    8000,
  ])
})

test('a line that only says who and how much continues the task above it', () => {
  const text = textOf('2027年工会工作计划\n3月\n- 植树\n王芳、李红负责，经费600元\n- 棋赛')
  expect(rowsIn(text)).toMatchObject([
    { entry: { owners: ['王芳', '李红'] }, cost: { value: 600 } },
    { cost: null },
  ])
})

test('[R12] a short last goal above the first month is no heading', () => {
  const text = textOf(
    'Club plan 2027\nGoals\nRecruit 30 members by the autumn\nStay solvent\nMay 2027\n- Fair\n- Quiz\nJune 2027\n- Walk',
  )
  expect(text.plan.sections.map(({ heading }) => heading)).not.toContain('Stay solvent')
})

test('a short task between longer ones of the last month is no heading', () => {
  const text = textOf(
    '2027年工会工作计划\n3月\n1、植树\n2、棋赛\n12月\n包饺子，食堂，材料费800元\n写春联\n迎新晚会（王芳、李红）经费1200元\n给退休教师送年货',
  )
  expect(rowsIn(text).map(({ months }) => months.join())).toEqual(['3', '3', '12', '12', '12', '12'])
})

const GARDEN = 'Garden Plan 2027\n\nCalendar\n'

test.each([
  ['March: Seed swap\nJune: Open day\nOctober: Apple pressing', 'COMPOST', 'The bins stand by the gate.'],
  ['March: Seed swap\nJune: Open day\nOctober: Apple pressing', 'HEALTH AND SAFETY', 'Ask Jo for details'],
  ['March\n- Seed swap\nOctober\n- Open day\n- Apple pressing', 'HEALTH AND SAFETY', 'Ask Jo for details'],
  ['March\nSeed swap\nOctober\nOpen day\nApple pressing', 'TOOLS', '- Spades\n- Rakes'],
])('capitals after the last month are a heading: %j %s', (months, heading, below) => {
  const { plan } = textOf(`${GARDEN}${months}\n\n${heading}\n\n${below}`)
  expect(plan.sections.at(-1)?.heading).toBe(heading)
  expect(plan.monthly.map(({ task }) => task)).toEqual(['Seed swap', 'Open day', 'Apple pressing'])
})

test.each(['Open day\nBINGO\nApple pressing', 'OPEN DAY\nBINGO\nThe bins stand by the gate.'])(
  'capitals among the tasks of the last month are a task: %j',
  (tasks) => {
    const { plan } = textOf(`${GARDEN}March\nSeed swap\nOctober\n${tasks}`)
    expect(plan.monthly.map(({ task }) => task)).toContain('BINGO')
  },
)
