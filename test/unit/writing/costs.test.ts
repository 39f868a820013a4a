/** The writer's operations on costs, sums and the total budget. */
import { describe, expect, test } from 'vitest'
import type { Sum } from '#shared/plan/plan.ts'
import { undecidedSums } from '#shared/reading/budget/total.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { Operation } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { isInRunningText, previewEdits, write } from '#shared/writing/write.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { renameDecision } from '#shared/plan/decisions/renames.ts'
import { testId } from '../../harness/ids.ts'
import { costWith, entryWith, linesIn, planOf, rowsIn, tableOf, written } from '../../harness/operations.ts'

const bodyOf = (text: ReadText): string => linesIn(text).slice(1).join('/')
const costsOf = ({ plan }: ReadText): string[] =>
  (plan.costs ?? []).map(({ title, amount }) => `${title} ${amount.value}`)
const add = (changes: ChangedWords): Operation => ({ type: 'add', id: testId(), kind: 'cost', changes })
const set = (text: ReadText, title: string, changes: ChangedWords): Operation => ({
  type: 'set',
  entry: costWith(text, title),
  changes,
})
const refusalsOf = (text: ReadText, ...operations: Operation[]): string[] => [
  ...write(text, operations, testId).refused.values(),
]
const budget = (body: string): ReadText => planOf(`## 一、经费预算\n${body}`)

function leftOut({ plan }: ReadText, quote: string): Sum {
  const sum = plan.budget?.leftOut.find((one) => one.quote.includes(quote))
  if (sum === undefined) throw new Error(`${quote} is not left out`)
  return sum
}

/** Each has the costs 奖品 3000 and 场地 1500. Then follow its text after an edit, an addition, and a deletion. */
const LAYOUTS = {
  'numbered lines': [
    '1、奖品：3000元\n2、场地：1500元\n合计：4500元',
    '1、纪念品：3500元/2、场地：1500元/合计：5000元',
    '1、奖品：3000元/2、场地：1500元/3、茶点：200元/4、车费：300元/合计：5000元',
    '1、场地：1500元/合计：1500元',
  ],
  'a list': [
    '\n- 奖品：3000元\n- 场地：1500元\n- 合计：4500元',
    '纪念品：3500元/场地：1500元/合计：5000元',
    '奖品：3000元/场地：1500元/茶点：200元/车费：300元/合计：5000元',
    '场地：1500元/合计：1500元',
  ],
  'a table in 万元': [
    tableOf('序号|项目|金额（万元）', '1|奖品|0.3', '2|场地|0.15', '|合计|0.45'),
    '序号|项目|金额（万元）/1|纪念品|0.35/2|场地|0.15/|合计|0.5',
    '序号|项目|金额（万元）/1|奖品|0.3/2|场地|0.15/3|茶点|0.02/4|车费|0.03/|合计|0.5',
    '序号|项目|金额（万元）/1|场地|0.15/|合计|0.15',
  ],
  'a sentence': [
    '奖品3000元，场地1500元，合计4500元。',
    '纪念品3500元，场地1500元，合计5000元。',
    '奖品3000元，场地1500元，茶点200元，车费300元，合计5000元。',
    '场地1500元，合计1500元。',
  ],
} as const

describe.each(Object.entries(LAYOUTS))('costs in %s', (name, [source, edited, added, deleted]) => {
  const text = budget(source)
  const isInSentence = name === 'a sentence'

  test('take a new title and amount, and their total follows', () => {
    const after = written(text, set(text, '奖品', { what: '纪念品', budget: '3500' }))
    expect([bodyOf(after), costsOf(after)]).toEqual([edited, ['纪念品 3500', '场地 1500']])
    expect(after.front.decisions).toEqual(decisionsOf([renameDecision('奖品', '纪念品')]))
  })

  test('are joined by new ones before their total', () => {
    const after = written(text, add({ what: '茶点', budget: '200' }), add({ what: '车费', budget: '300元' }))
    expect([bodyOf(after), costsOf(after).slice(2)]).toEqual([added, ['茶点 200', '车费 300']])
  })

  test('are deleted', () => {
    expect(isInRunningText(text, costWith(text, '奖品'))).toBe(isInSentence)
    expect(bodyOf(written(text, { type: 'delete', entry: costWith(text, '奖品') }))).toBe(deleted)
  })

  test('are dropped, and keep their words', () => {
    const after = written(text, { type: 'drop', entry: costWith(text, '奖品') })
    expect([after.blocks, costsOf(after)]).toEqual([text.blocks, ['场地 1500']])
  })

  test(isInSentence ? 'keep their order' : 'change places', () => {
    const operation: Operation = {
      type: 'reorder',
      entry: costWith(text, '奖品'),
      place: 'after',
      other: costWith(text, '场地'),
    }
    if (isInSentence) expect(refusalsOf(text, operation)).toEqual(['fixedOrder'])
    else expect(costsOf(written(text, operation))).toEqual(['场地 1500', '奖品 3000'])
  })

  test.each(['monthlyItem', 'goal'] as const)('become a %s with that budget', (kind) => {
    const after = written(text, { type: 'kind', of: costWith(text, '奖品'), kind })
    expect(rowsIn(after).map((row) => [row.kind, row.cost?.value])).toEqual([[kind, 3000]])
    expect(costsOf(after)).toEqual(['场地 1500'])
  })

  test('keep their total when the budget is set, and when it is cleared again', () => {
    const after = written(text, { type: 'budget', words: '6000' })
    expect(bodyOf(after)).toBe(`本计划总预算为6000元。/${bodyOf(text)}`)
    expect([after.plan.budget?.stated?.amount.value, undecidedSums(after.plan)]).toEqual([6000, []])
    const cleared = written(after, { type: 'budget', words: '' })
    expect([bodyOf(cleared), cleared.plan.budget?.stated, costsOf(cleared)]).toEqual([
      bodyOf(text),
      null,
      costsOf(text),
    ])
  })
})

test.each<[ChangedWords, string]>([
  [{ budget: '若干' }, 'needsAmount'],
  [{ budget: '' }, 'needsAmount'],
  [{ budget: '每人50元' }, 'needsAmount'],
  [{ what: ' ' }, 'needsWhat'],
  [{ owners: '王芳' }, 'noSuchField'],
])('a cost with %j is refused', (changes, refusal) => {
  const text = budget(LAYOUTS['numbered lines'][0])
  expect(
    refusalsOf(text, set(text, '奖品', changes), add({ what: '茶点', budget: '200', ...changes })),
  ).toEqual([refusal, refusal])
})

test.each([
  [
    '## 一、主要措施\n加强领导。\n## 二、结束语\n共同努力。',
    '茶点',
    '加强领导。/二、经费预算/茶点：200元/三、结束语/共同努力。',
    '200',
  ],
  [
    '## 一、主要措施\n加强领导。\n\n某某工会\n\n2027年1月5日',
    '茶点',
    '加强领导。/二、经费预算/茶点：200元/某某工会/2027年1月5日',
    '200',
  ],
  ['## Actions\nKeep the members informed.', 'Tea', 'Keep the members informed./Budget/Tea: £200', '£200'],
])('the first cost of %s makes a budget section', (source, what, expected, amount) => {
  const after = written(planOf(source), add({ what, budget: amount }))
  expect([bodyOf(after), costsOf(after)]).toEqual([expected, [`${what} 200`]])
})

test.each([
  [['|合计|0'], '1|茶点|200元/2|车费|300元/|合计|500元'],
  [['1||', '|合计|'], '1|茶点|200元/2|车费|300元/|合计|'],
])('the first costs of a table with the rows %j go into it', (rows, expected) => {
  const text = budget(tableOf('序号|项目|金额', ...rows))
  const after = written(text, add({ what: '茶点', budget: '200' }), add({ what: '车费', budget: '300' }))
  expect([bodyOf(after), costsOf(after)]).toEqual([`序号|项目|金额/${expected}`, ['茶点 200', '车费 300']])
})

test('in English, a numbered cost is a line of its own, and its total keeps the pence', () => {
  const text = planOf('## Budget\n1. Stalls: £300\n2. Prizes: £450\n\nTotal: £750')
  const after = written(
    text,
    { type: 'delete', entry: costWith(text, 'Stalls') },
    add({ what: 'Tea', budget: '612.5' }),
  )
  expect(bodyOf(after)).toBe('1. Prizes: £450/2. Tea: £612.50/Total: £1,062.50')
})

test('a new cost whose words read as a goal gives only a cost', () => {
  const after = written(budget(LAYOUTS['numbered lines'][0]), add({ what: '发展会员50人', budget: '300' }))
  expect([costsOf(after).at(-1), rowsIn(after)]).toEqual(['发展会员50人 300', []])
})

describe('a cost that the rules would not count', () => {
  const text = budget(LAYOUTS['numbered lines'][0])
  const operation = add({ what: '去年欠款', budget: '200' })

  test('is counted by a verdict, which follows its later edits', () => {
    const after = written(text, operation)
    const edited = written(after, set(after, '欠款', { budget: '700' }))
    expect([costsOf(edited).at(-1), linesIn(edited).at(-1)]).toEqual(['去年欠款 700', '合计：5200元'])
  })

  test('is refused as a suggestion, and the other operations are written', () => {
    const { change, refused } = write(
      { ...text, isWordsOnly: true },
      [operation, set(text, '场地', { budget: '900' })],
      testId,
    )
    expect([[...refused], change.steps.length, change.decisions]).toEqual([[[0, 'notSuggestible']], 2, {}])
  })
})

const totalsOf = (text: ReadText): string[] =>
  linesIn(text).flatMap((line) => /计\|(.*)/u.exec(line)?.[1] ?? [])

describe('a total in the text', () => {
  const rows = [
    '1|3月|组织春游|3000',
    '2|4月|职工体检|1000',
    '||小计|4000',
    '3|9月|登山比赛|500',
    '||小计|500',
  ]
  const scheduled = (total: string): ReadText =>
    planOf(tableOf('序号|月份|工作内容|经费（元）', ...rows, `||合计|${total}`))
  const OPERATIONS: [string, (text: ReadText) => Operation, string[]][] = [
    [
      'a new budget',
      (text) => ({ type: 'set', entry: entryWith(text, '春游'), changes: { budget: '3200' } }),
      ['4200', '500', '4,700'],
    ],
    ['a deletion', (text) => ({ type: 'delete', entry: entryWith(text, '春游') }), ['1000', '500', '1,500']],
    [
      'a move',
      (text) => ({ type: 'move', entry: entryWith(text, '春游'), months: [10] }),
      ['1000', '3500', '4,500'],
    ],
    [
      'a new item',
      () => ({
        type: 'add',
        id: testId(),
        kind: 'monthlyItem',
        months: [9],
        changes: { what: '举办棋赛', budget: '90元' },
      }),
      ['4000', '590', '4,590'],
    ],
  ]

  test.each(OPERATIONS)('follows %s, unless it was wrong before', (_name, operationOn, totals) => {
    const [right, wrong] = [scheduled('4,500'), scheduled('9999')]
    expect(totalsOf(written(right, operationOn(right)))).toEqual(totals)
    expect(totalsOf(written(wrong, operationOn(wrong)))).toEqual(totals.with(2, '9999'))
  })

  test('follows if it heads a group', () => {
    const text = budget(
      tableOf(
        '序号|项目|金额',
        '一|文体活动|4500',
        '1|奖品|3000',
        '2|场地|1500',
        '二|慰问|800',
        '|合计|5300',
      ),
    )
    const after = written(text, set(text, '奖品', { budget: '2000' }))
    expect(bodyOf(after)).toBe(
      '序号|项目|金额/一|文体活动|3500/1|奖品|2000/2|场地|1500/二|慰问|800/|合计|4300',
    )
  })

  test('is pointed out instead if it is spelled out in capital numerals', () => {
    const text = budget('1、奖品：3000元\n2、场地：1500元\n合计：4500元（大写：肆仟伍佰元整）')
    const after = written(text, set(text, '奖品', { budget: '4000' }))
    expect(linesIn(after).at(-1)).toBe(linesIn(text).at(-1))
    expect(undecidedSums(after.plan).map(({ quote }) => quote)).toContain('4500元')
  })

  test('does not follow if it is the plan’s budget', () => {
    const text = budget('全年经费预算共计4500元。\n1、奖品：3000元\n2、场地：1500元')
    expect(written(text, set(text, '奖品', { budget: '4000' })).plan.budget?.stated?.amount.value).toBe(4500)
  })
})

describe('the total budget', () => {
  test.each([
    [
      '## 一、经费预算\n全年经费总预算控制在2万元以内，专款专用。',
      '3万元',
      '全年经费总预算控制在3万元以内，专款专用。',
      30_000,
    ],
    ['## Budget\nThe total budget is £2,400.', '3000', 'The total budget is £3,000.', 3000],
    ['## 一、主要措施\n加强领导。', '5万元', '加强领导。/二、经费预算/本计划总预算为5万元。', 50_000],
    [
      '## 一、主要措施\n加強領導，關心會員。',
      '5000',
      '加強領導，關心會員。/二、經費預算/本計劃總預算為5000元。',
      5000,
    ],
  ])('of %s is set to %s, and cleared', (source, words, expected, value) => {
    const after = written(planOf(source), { type: 'budget', words })
    expect([bodyOf(after), after.plan.budget?.stated?.amount.value, rowsIn(after)]).toEqual([
      expected,
      value,
      [],
    ])
    const cleared = written(after, { type: 'budget', words: '' })
    expect([cleared.plan.budget?.stated ?? null, undecidedSums(cleared.plan)]).toEqual([null, []])
  })

  test('needs a sum', () => {
    expect(refusalsOf(budget('专款专用。'), { type: 'budget', words: '待定' })).toEqual(['needsAmount'])
  })
})

describe('decisions about sums', () => {
  const text = planOf('## 一、主要措施\n5月举办棋赛，由李红负责。往届结余800元，押金300元。另有赞助2000元。')

  test('are stored many at a time, and survive an edit of their block', () => {
    const decided = written(
      text,
      { type: 'sum', sum: leftOut(text, '800'), as: 'leftOut' },
      { type: 'sum', sum: leftOut(text, '300'), as: 'cost' },
      { type: 'sum', sum: leftOut(text, '2000'), as: 'stated' },
      { type: 'costsInclude', entries: false },
    )
    const after = written(decided, set(decided, '押金', { what: '保证金' }), {
      type: 'delete',
      entry: entryWith(decided, '棋赛'),
    })
    expect([costsOf(after), undecidedSums(after.plan)]).toEqual([['保证金 300'], []])
    expect(after.plan.budget).toMatchObject({ stated: { quote: '2000元' }, costsIncludeEntries: false })
  })

  test('leave one total budget', () => {
    const first = written(text, { type: 'sum', sum: leftOut(text, '2000'), as: 'stated' })
    const second = written(first, { type: 'sum', sum: leftOut(first, '800'), as: 'stated' })
    expect(second.plan.budget?.stated?.quote).toBe('800元')
  })

  test('are refused as suggestions', () => {
    const operations: Operation[] = [
      { type: 'sum', sum: leftOut(text, '800'), as: 'cost' },
      { type: 'costsInclude', entries: true },
    ]
    expect(refusalsOf({ ...text, isWordsOnly: true }, ...operations)).toEqual([
      'notSuggestible',
      'notSuggestible',
    ])
  })
})

describe.each([
  ['an item block', '## 一、月程安排\n三月份：\n1、组织春游（经费：500元）\n2、职工体检'],
  ['a sentence', '## 一、主要措施\n关心职工。3月组织春游，经费500元。'],
  ['a row', tableOf('月份|工作内容|经费', '3月|组织春游|500', '5月|职工体检|')],
])('the budget of %s', (_name, source) => {
  const text = planOf(source)

  test('becomes a cost in place of its item, and an item again', () => {
    const after = written(text, { type: 'kind', of: entryWith(text, '春游'), kind: 'cost' })
    expect([after.blocks, rowsIn(after).length]).toEqual([text.blocks, rowsIn(text).length - 1])
    expect(costsOf(after)).toEqual([expect.stringMatching(/组织春游 500$/u)])
    const back = written(after, { type: 'kind', of: costWith(after, '春游'), kind: 'monthlyItem' })
    expect([costsOf(back), rowsIn(back)[0]?.cost?.value, rowsIn(back)[0]?.months]).toEqual([[], 500, [3]])
  })

  test('is left out with its dropped item, and raises no question', () => {
    const after = written(text, { type: 'drop', entry: entryWith(text, '春游') })
    expect([costsOf(after), undecidedSums(after.plan)]).toEqual([[], []])
  })
})

test('an item without a sum cannot become a cost', () => {
  const text = planOf('## 一、主要措施\n3月组织春游。')
  expect(refusalsOf(text, { type: 'kind', of: entryWith(text, '春游'), kind: 'cost' })).toEqual([
    'needsAmount',
  ])
})

test.each([
  ['经费预算:1. 羽毛球:250元', ['羽毛球 250']],
  ['矿泉水:3箱×20元=60元', ['矿泉水 60']],
  ['午餐(含饮料):40x25=1000元', ['午餐(含饮料) 1000']],
  ['慰问类：春节900元', ['慰问类：春节 900']],
  [`$900 of Prizes: ${'to reward the gardeners '.repeat(5)}`, ['Prizes 900']],
])('the costs of %s are named by a whole label or clause', (line, costs) =>
  expect(costsOf(budget(line))).toEqual(costs),
)

test.each([
  ['奖品300元，场地200元。', '场地', { what: '球场2' }, '奖品300元，球场2：200元。'],
  ['矿泉水:3箱×20元=60元', '矿泉水', { what: '饮料' }, '饮料:3箱×20元=60元'],
  ['矿泉水:3箱×20元=60元', '矿泉水', { budget: '80' }, '矿泉水:80元'],
])('in %s, the cost %s with %j is previewed as it is written', (line, title, changes, after) => {
  const text = budget(line)
  const operation = { type: 'set', entry: costWith(text, title), changes } as const
  expect(bodyOf(written(text, operation))).toBe(after)
  expect(previewEdits(text, operation).map((edit) => edit.text)).toEqual([after])
})

test('a cost in the middle of a sentence is renamed without the clause before it', () => {
  const text = budget('冠军奖按300元设立,亚军奖按200元设立。')
  const counted = written(text, { type: 'sum', sum: leftOut(text, '200'), as: 'cost' })
  const renamed = written(counted, set(counted, '亚军', { what: '纪念品' }))
  expect([bodyOf(renamed), costsOf(renamed)]).toEqual(['冠军奖按300元设立,纪念品200元设立。', ['纪念品 200']])
})

test.each([
  ['## 一、主要工作\n1月发放年货，每人200元。', '年货', '9000元', 9000],
  ['## Schedule\nHold a picnic in June at £12 per person.', 'picnic', '£480', 480],
])('a budget replaces a rate that was counted: %j', (plan, title, words, value) => {
  const start = planOf(plan)
  const counted = written(start, { type: 'sum', sum: leftOut(start, ''), as: 'cost' })
  const text = written(counted, { type: 'set', entry: entryWith(counted, title), changes: { budget: words } })
  expect(text.plan.monthly).toMatchObject([{ amount: { value } }])
  expect(costsOf(text)).toEqual([])
  const cleared = written(counted, { type: 'set', entry: entryWith(counted, title), changes: { budget: '' } })
  expect([cleared.plan.monthly[0]?.amount, costsOf(cleared)]).toEqual([null, []])
})

test.each([
  tableOf('月份|主要工作', '6月|1.组织踏青；2.举办棋赛（预算：1500元）；3.看望退休教师'),
  '\n6月组织踏青。7月举办棋赛（预算：1500元）。',
])('a task that became a cost keeps its title when the task before it is dropped: %j', (body) => {
  const start = planOf(`## 一、主要工作${body}`)
  const cost = written(start, { type: 'kind', of: entryWith(start, '棋赛'), kind: 'cost' })
  const text = written(cost, { type: 'drop', entry: entryWith(cost, '踏青') })
  expect(costsOf(text)).toEqual([expect.stringMatching(/^(?:7月)?举办棋赛 1500$/u)])
})

test('a cost’s title does not end in the label of its former task', () => {
  const start = planOf('## 一、主要工作\n下半年,举办一次消防讲座。')
  const entry = { ...entryWith(start, '讲座'), kind: 'monthlyItem' } as const
  const paid = written(start, { type: 'set', entry, changes: { budget: '240元' } })
  expect(bodyOf(paid)).toContain('本事项经费')
  expect(costsOf(written(paid, { type: 'kind', of: entry, kind: 'cost' }))).toEqual([
    '下半年,举办一次消防讲座 240',
  ])
})

test.each([
  [
    'Plan 2027\n## Activities\n',
    'In June we will hold the yearly quiz night for all members and their families at the town hall',
    '.',
    'Hold a disco',
    'TBC',
    '£280',
    'Hold a disco (Date: June; Repeats: yearly; Status: TBC; Budget: £280).',
  ],
  [
    '## 一、主要工作\n',
    `6月举办${'全校教职工及其家属共同参加的'.repeat(6)}知识竞赛`,
    '。',
    '举办舞会',
    '待定',
    '280元',
    '举办舞会（时间：6月；状态：待定；经费：280元）。',
  ],
])(
  'renaming a cost that was a long task leaves its other fields: %j',
  (head, task, stop, name, status, budget, line) => {
    const start = planOf(head + task + stop)
    const entry = entryWith(start, task.slice(-4))
    const paid = written(start, { type: 'set', entry, changes: { status, budget } })
    const cost = written(paid, { type: 'kind', of: entry, kind: 'cost' })
    const renamed = written(cost, set(cost, task.slice(-4), { what: name }))
    expect(linesIn(renamed).at(-1)).toBe(line)
    expect(costsOf(renamed)).toEqual([`${name} 280`])
  },
)
