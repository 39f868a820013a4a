import { describe, expect, test } from 'vitest'
import { itemSpans, parseMonth } from '#shared/plan/calendar/spans.ts'
import { importOf } from '../../harness/importing.ts'
import { itemsOf, levelsOf, planOf } from '../../harness/reading.ts'

const TITLE = 'Mill Lane Choir Plan 2028\n'

describe('dates in sentences', () => {
  test.each([
    ['Auditions are on 3 April and the tour in October.', ['4 Auditions are on 3 April', '10 the tour']],
    [
      'The fees will be agreed in May, then collected in July.',
      ['5 The fees will be agreed in May', '7 collected'],
    ],
    [
      'In March we pick the music and parts, and in May we record.',
      ['3 we pick the music and parts', '5 we record'],
    ],
    ['Tune the piano in March and again in October.', ['3,10 Tune the piano in March and again in October']],
    ['Book the hall in March for the June concert.', ['3 Book the hall in March for the June concert']],
    ['April – Spring concert\nFri 9 June - Social', ['4 Spring concert', '6 Social']],
    ['Order the scores. This will be done by September.', ['9 Order the scores']],
    ['Report to the AGM. Book the tour in May.', ['5 Book the tour']],
    ['Meet every week, and give a concert in May.', [' week Meet every week', '5 give a concert']],
    ['Meet each month, except in August.', [' month Meet each month, except in August']],
    ['Recital - 21.3.28\nTour on 05/09/2028', ['3 Recital', '9 Tour']],
    ['Recital - 3/21/28\nTour on 05/09/2028', ['3 Recital', '5 Tour']],
    ['March: Recital\nTour - 19 June', ['3 Recital', '6 Tour - 19 June']],
  ])('%s', (text, items) => expect(itemsOf(TITLE + text)).toEqual(items))

  test('a date that could be in either of two months gives no item, and a goal no deadline', async () => {
    const { plan } = await importOf(`${TITLE}Goals\nHold the tour on 05/09/2028`)
    expect([plan.monthly, plan.goals]).toMatchObject([[], [{ deadline: null, value: null }]])
  })

  test.each([
    'Period: February 2028 to January 2029 (to be reviewed in July 2028 by the trustees)',
    'Adopted at the meeting on 9 February 2028',
    'Date of next review: March 2029',
    'Action Plan from May 2028',
  ])('%s is no task, also below a month', (line) => {
    expect(itemsOf(TITLE + line)).toEqual([])
    expect(itemsOf(`${TITLE}May: Tour\n${line}`)).toEqual(['5 Tour'])
  })

  test.each([
    ['Agreed by the trustees on 9 February 2028', '2028-02-09'],
    ['Carol service on 19 December 2028', null],
    ['Next review: 5 January 2029', null],
  ])('the last line %s signs it on %s', (line, date) => expect(planOf(TITLE + line).signedOn).toBe(date))
})

test('a range of days over two months keeps its days in the calendar', () => {
  const [span] = planOf(`${TITLE}Voting: 25 September – 11 October`).monthly.flatMap((item) =>
    itemSpans(item, { from: parseMonth('2028-01'), to: parseMonth('2028-12') }),
  )
  expect([span?.first.day, span?.last.day]).toEqual([25, 11])
})

describe('headings', () => {
  test.each([
    'March: Recital\nMay: Tour\nMoney matters\nSubscriptions cover the hall.\nWHO TO ASK\nThe librarian',
    'March\n- Recital\nMay\n- Tour\nMoney matters\nSubscriptions cover the hall.\nWHO TO ASK\nThe librarian',
    'March\nRecital\nMay\nTour\nMoney matters\nSubscriptions cover the hall.\nWHO TO ASK\nThe librarian',
  ])('end a schedule: %j', (text) => {
    expect(itemsOf(TITLE + text)).toEqual(['3 Recital', '5 Tour'])
    expect(levelsOf(TITLE + text)).toEqual([
      [1, 'Money matters'],
      [1, 'WHO TO ASK'],
    ])
  })
  test('short tasks of the last month are none', () =>
    expect(itemsOf(`${TITLE}March\nRecital\nMay\nTour\nSocial evening\nPrize giving`)).toHaveLength(4))

  test('nor is a task above its description, if other months have such', () =>
    expect(
      levelsOf(`${TITLE}March\nRecital\nWe sing the new mass.\nMay\nTour\nSocial\nBring a dish to share.`),
    ).toEqual([]))

  test('a term heads months, and recurring work between them belongs to none', () => {
    const text = `${TITLE}Oct–Nov: Rehearsals\nSummer Term\nMay: Tour\nWeekly: Sectionals\nJune: Social`
    expect(levelsOf(text)).toEqual([[2, 'Summer Term']])
    expect(itemsOf(text)).toEqual(['10,11 Rehearsals', '5 Tour', ' week Sectionals', '6 Social'])
  })

  test('numbered labels above their own text are sections, and a list is not', () => {
    const text = `${TITLE}1. Who we are\nA village choir.\n2. Aims\n1. Sing well\n2. Have fun\n3. Finance\n- Keep a reserve`
    expect(levelsOf(text)).toEqual([
      [1, '1. Who we are'],
      [1, '2. Aims'],
      [1, '3. Finance'],
    ])
    expect(levelsOf(`${TITLE}1. New music\n2. New robes\nBoth depend on the grant.`)).toEqual([])
  })

  test.each(['Program of Events 2028', 'Our Priorities for 2028'])('%s is a title with a period', (title) =>
    expect(planOf(`${title}\nRecruit nine tenors.`)).toMatchObject({
      title,
      period: { from: '2028-01' },
      goals: [{ value: 9 }],
    }),
  )
})

describe('events with labelled lines', () => {
  test.each([
    '1. Spring recital\nDate: 4 April\nTime: 7pm\nLead: Ann\n2. Tour\nDeadline: May\nWho: Ben',
    'Spring recital\nWhen: April\nOwner: Ann\nTour\nDue date: 9 May\nResponsible: Ben',
  ])('%j', async (text) =>
    expect((await importOf(TITLE + text)).items).toEqual(['4 Spring recital Ann', '5 Tour Ben']),
  )
})

test('an unclear budget is kept as words, beside its target', async () => {
  const read = await importOf(`${TITLE}Goals\nRenew the robes (Target: thirty robes; Budget: €2.400)`)
  expect(read.plan.goals).toMatchObject([{ value: 30, words: { budget: '€2.400' } }])
  expect(read.plan.goals[0]?.amount).toBeUndefined()
})

describe('owners in brackets', () => {
  test.each([
    ['Raise £900 for robes by May (Vice Chair: Jo O’Neil)', ['Jo O’Neil']],
    ['Send a bulletin every week (Kelly)', ['Kelly']],
    ['May: Tour (Ravi Shah and Zoë, $300)', ['Ravi Shah', 'Zoë']],
    ['May: Tour (Village Hall)', []],
    ['May: Tour (Saturday)', []],
    ['May: Tour (TBC)', []],
  ])('%s', (text, owners) => {
    const { goals, monthly } = planOf(TITLE + text)
    expect([...goals, ...monthly][0]?.owners).toEqual(owners)
  })
})

test.each([
  ['Objective 2: Grow the choir from 30 to 45 by 1 July', 'Grow the choir'],
  ['Raise £900 for robes by May (Jo)', 'Raise £900 for robes'],
  ['Cut the waiting list to twelve', 'Cut the waiting list'],
])('the metric of %s is no fragment', (text, metric) =>
  expect(planOf(`${TITLE}Goals\n${text}`).goals).toMatchObject([{ metric }]),
)

const itemsIn = async (...rows: string[]): Promise<string[]> =>
  (await importOf(rows.join('\n').replaceAll('|', '\t'))).plan.monthly.map(
    ({ months, recurrence, task, amount }) =>
      [months.join(), recurrence?.every, task, amount?.value, amount?.unit].filter(Boolean).join(' '),
  )

describe('tables', () => {
  test('X ticks a month, also beside other ticks', async () =>
    expect(await itemsIn('Job|May|Jun|Jul', 'Tour|x||X', 'Social||√|')).toEqual(['5,7 Tour', '6 Social']))
  test('quarters are those of the plan’s year, in cells and as headings', async () => {
    const table = ['Task|Q1|Q2|Q3|Q4', 'Tour||✓||', 'Audit||||✓']
    expect(await itemsIn(TITLE, ...table)).toEqual(['4,5,6 Tour', '10,11,12 Audit'])
    const period = `${TITLE}1 July 2028 – 30 June 2029`
    expect(await itemsIn(period, ...table)).toEqual(['10,11,12 Tour', '4,5,6 Audit'])
    expect(await itemsIn(period, 'Q1: Auditions')).toEqual(['7,8,9 Auditions'])
    expect(await itemsIn(TITLE, 'Q1 (Sep–Nov): Auditions')).toEqual(['9,10,11 Auditions'])
  })
  test('other dates settle the order of day and month', async () =>
    expect(await itemsIn('Task|Due', 'Tour|02/07/2028', 'Audit|19.1.28')).toEqual(['7 Tour', '1 Audit']))
  test.each([
    ['Budget (€)', '3 €'],
    ['Cost (USD)', '3 USD'],
    ['Cost (£000)', '3000 £'],
    ['Cost', '3 $'],
  ])('a bare figure under %s is %s, and a total is no task', async (header, amount) =>
    expect(await itemsIn('Dues stay at $20.', `Month|Task|${header}`, 'May|Tour|3', '|Total|3')).toEqual([
      `5 Tour ${amount}`,
    ]),
  )
  test('a frequency column dates the rows that have no month', async () =>
    expect(
      await itemsIn('Task|Frequency|Timescale', 'Audit|Annually|April', 'Bank the dues|Weekly|'),
    ).toEqual(['4 Audit', 'week Bank the dues']))
})
