import { describe, expect, test } from 'vitest'
import type { EntryKind } from '#shared/reading/reader/fields/values.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { rowDecision } from '#shared/plan/decisions/parts.ts'
import { fixOf } from '../../harness/correcting.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, linesIn, rowsIn, textOf, written } from '../../harness/operations.ts'

const proseOf = (lines: string): ReadText =>
  textOf(
    /\p{Script=Han}/u.test(lines)
      ? `2027年工作计划\n一、主要措施\n${lines}`
      : `Work plan 2027\nActions\n${lines}`,
  )

describe('deleting an entry', () => {
  test.each([
    ['建成书屋2个，建成驿站3个。', '书屋', ['建成驿站3个。']],
    ['建成书屋2个，建成驿站3个（本项负责人：王芳）。加强领导。', '驿站', ['建成书屋2个。加强领导。']],
    ['5月举办运动会，新建书屋2个。', '新建书屋', ['5月举办运动会。']],
    ['5月举办棋赛，由李红负责。每月检查食堂。', '棋赛', ['每月检查食堂。']],
    ['加强领导。\n5月举办棋赛（负责人：李红）。', '棋赛', ['加强领导。']],
    [
      'We will hold a quiz in May. We will inspect the canteen every month.',
      'canteen',
      ['We will hold a quiz in May.'],
    ],
  ])('of %s removes %s with its fields', (lines, words, left) => {
    const text = proseOf(lines)
    expect(linesIn(written(text, { type: 'delete', entry: entryWith(text, words) })).slice(1)).toEqual(left)
  })

  test('leaves the others the values that they shared with it', () => {
    const text = proseOf('建成书屋2个，建成驿站3个（负责人：王芳）。')
    const after = written(text, { type: 'delete', entry: entryWith(text, '驿站') })
    expect(linesIn(after)[1]).toBe('建成书屋2个（负责人：王芳）。')
  })

  test('refuses a later operation on it, which reaches no other entry', () => {
    const text = proseOf('建成书屋2个，建成驿站3个。')
    const entry = entryWith(text, '书屋')
    const { refused } = write(
      text,
      [
        { type: 'delete', entry },
        { type: 'set', entry, changes: { owners: '王芳' } },
      ],
      testId,
    )
    expect([...refused]).toEqual([[1, 'gone']])
  })
})

const valuesIn = (text: ReadText): string[] =>
  rowsIn(text)
    .filter(({ entry }) => /member/u.test(entry.quote))
    .map(({ kind, months, cells }) => [kind, months.at(-1), cells.owners, cells.budget].join())

describe('[R13] changing an entry’s kind', () => {
  const GOAL = 'Get membership up from 48 households to 80 by the end of September'
  const FIELDS = '(Owner: Jo; Budget: £50)'

  test.each([
    ['prose', `# Work plan 2027\n## Actions\n${GOAL} ${FIELDS}.`],
    ['a list item', `# Work plan 2027\n## Actions\n- ${GOAL} ${FIELDS}\n- Be kind`],
    ['an item block', `Work plan 2027\nSchedule\nSeptember:\n1. ${GOAL} ${FIELDS}\n2. Quiz night`],
    ['a goal block', `Work plan 2027\nGoals\n1. ${GOAL} ${FIELDS}\n2. Plant 40 trees`],
    [
      'a cell',
      `# Work plan 2027\n\n|Month|Task|Owner|Cost (£)|\n|---|---|---|---|\n|September|${GOAL}|Jo|50|\n|October|Quiz night|Tom||`,
    ],
  ])('in %s gives one entry, with its month, owner and budget, and back', (_place, source) => {
    let text = textOf(source)
    for (const kind of ['goal', 'monthlyItem', 'goal'] as const) {
      const [before] = rowsIn(text).filter((row) => row.kind !== kind && /member/u.test(row.entry.quote))
      text = written(text, { type: 'kind', of: entryWith(text, 'member', before?.kind), kind })
      expect(valuesIn(text)).toEqual([`${kind},9,Jo,£50`])
    }
    const entry = entryWith(text, 'member')
    const { goals } = written(text, { type: 'set', entry, changes: { target: '80 households' } }).plan
    expect(goals[0]).toMatchObject({ value: 80, owners: ['Jo'] })
  })

  test('keeps an owner that an earlier clause names', () => {
    const text = proseOf('加强联系。以办公室为牵头单位，坚持每季度召开一次联席会议，交流工作经验。')
    expect(rowsIn(text)).toMatchObject([{ kind: 'monthlyItem', entry: { owners: ['办公室'] } }])
    const after = written(text, { type: 'kind', of: entryWith(text, '联席会议'), kind: 'goal' })
    expect(rowsIn(after)).toMatchObject([{ kind: 'goal', entry: { owners: ['办公室'] } }])
  })

  test('of selected words leaves the text as it is', () => {
    const text = proseOf(`${GOAL}.`)
    const { block } = entryWith(text, 'member', 'monthlyItem')
    const after = written(text, {
      type: 'kind',
      of: { block, start: 0, end: GOAL.indexOf(' by') },
      kind: 'goal',
    })
    expect(rowsIn(after)).toMatchObject([{ kind: 'goal', months: [9] }])
    expect(linesIn(after)).toEqual(linesIn(text))
  })

  test.each([
    ['goal', '参与率达到90%以上'],
    ['monthlyItem', '举办运动会，参与率达到90%以上'],
  ] as const)('to a %s keeps the entry of another clause', (kind, words) => {
    const line = '举办运动会，参与率达到90%以上'
    const text = textOf(`2027年工作计划\n一、月程安排\n五月：\n1、${line}`)
    const of = { block: entryWith(text, '运动会').block, start: line.indexOf(words), end: line.length }
    expect(rowsIn(written(text, { type: 'kind', of, kind })).map((row) => row.kind)).toEqual([
      'monthlyItem',
      'goal',
    ])
  })
})

function dropped(text: ReadText, kind: 'goals' | 'monthly'): ReadText {
  const decisions = decisionsOf(text.plan[kind].map((one) => rowDecision(one, 'dropped')))
  return readText({ front: { ...text.front, decisions }, blocks: text.blocks })
}

const titlesAfter = (lines: string, words: string, kind: EntryKind): string[] => {
  const text = proseOf(lines)
  const { block } = entryWith(text, '')
  const start = lines.indexOf(words)
  const next = written(text, { type: 'kind', of: { block, start, end: start + words.length }, kind })
  return rowsIn(next).map((row) => `${row.kind} ${row.cells.title} ${row.cells.owners}`.trim())
}

describe('[R13] selected words', () => {
  test.each([
    [
      '年底前完成集体合同续签，由主席亲自去谈。',
      '年底前完成集体合同续签',
      'goal 年底前完成集体合同续签，由主席亲自去谈',
    ],
    ['3月组织义务植树（负责人：王芳）。', '组织义务植树', 'goal 3月组织义务植树 王芳'],
  ])('that name the entry of %s replace all of it', (lines, words, title) => {
    expect(titlesAfter(lines, words, 'goal')).toEqual([title])
  })

  test('take no owner that was entered for another sentence', () => {
    const lines = 'We want a fair deal. We will hold a rally in May (Owner: Jo).'
    expect(titlesAfter(lines, 'a fair deal', 'goal')).toEqual([
      'goal a fair deal',
      'monthlyItem We will hold a rally Jo',
    ])
  })

  test('in a later clause leave the entry that they were part of', () => {
    expect(
      titlesAfter(
        'The AGM will be held on 17 November, with Jo chairing it.',
        'with Jo chairing it',
        'monthlyItem',
      ),
    ).toEqual(['monthlyItem The AGM will be held on 17 November', 'monthlyItem with Jo chairing it'])
  })
})

const otherCells = (one: ReadText): unknown[] =>
  rowsIn(one).map(({ kind, cells }) => ({ ...cells, kind, title: '' }))

describe('a new title', () => {
  test.each([
    ['3月20日召开职代会，经费8万元，由王芳负责。每月检查食堂。', '职代会', '职代会'],
    ['去年讲座花了1200元，今年改在9月办，安排经费1500元。', '今年改', '安全讲座'],
    ['入会率达到95%，由王芳负责。每月检查食堂。', '入会率', '职工入会'],
    [
      'We will hold a quiz in May (Owner: Jo). Sam will run a stall on 14 June, at a cost of £150.',
      'stall',
      'Stall',
    ],
  ])('in %s changes no other cell', (lines, words, what) => {
    const text = proseOf(lines)
    const next = written(text, { type: 'set', entry: entryWith(text, words), changes: { what } })
    expect(otherCells(next)).toEqual(otherCells(text))
    expect(
      rowsIn(next).filter(({ cells }) => new RegExp(`^(?:\\p{L}.*)?${what}$`, 'u').test(cells.title)),
    ).toHaveLength(1)
  })
})

test.each<[string, ChangedWords, string]>([
  [
    'We will elect officers at the May 16 meeting.',
    { due: 'May 23' },
    'We will elect officers at the May 23 meeting.',
  ],
  [
    'We will hold a walk in the week beginning 8 March.',
    { due: 'April' },
    'We will hold a walk in the week beginning 8 March (Date: April).',
  ],
  [
    '二、月度安排\n六月份：\n1、羽毛球比赛原定6月5日，现改于6月19日举行。',
    { due: '6月19日' },
    '1、羽毛球比赛原定6月5日，现改于6月19日举行（时间：6月19日）。',
  ],
  [
    '6月续签合同，理事长吴华去谈（负责人：吴华）。',
    { owners: '陈明' },
    '6月续签合同，理事长吴华去谈（负责人：陈明）。',
  ],
  [
    '6月开会，由张建国主席筹备（负责人：张建国）。',
    { owners: '刘敏' },
    '6月开会，由张建国主席筹备（负责人：刘敏）。',
  ],
  [
    '游园（负责人：高洁，6月前完成）。',
    { budget: '90元' },
    '游园（负责人：高洁，6月前完成）（本事项经费：90元）。',
  ],
  ['5月办棋赛（经费：100元；经费：200元）。', { budget: '300元' }, '5月办棋赛（经费：300元）。'],
  ['上、下半年各办一场讲座。', { due: '5月' }, '上、下半年各办一场讲座（完成时限：5月）。'],
  ['We will hold a fair in May. Lead: Jo', { what: 'Spring fair in May' }, 'Spring fair in May. Lead: Jo'],
  [
    'We will send a monthly update.',
    { frequency: 'every two weeks' },
    'We will send a monthly update (Repeats: every two weeks).',
  ],
  [
    '6月5日前发完礼券（负责人：王芳；经费：600元）。',
    { what: '发礼券' },
    '发礼券（时间：6月5日前；负责人：王芳；经费：600元）。',
  ],
  [
    'We will hold a fair in May. Lead: Jo',
    { budget: '£90' },
    'We will hold a fair in May (Budget: £90). Lead: Jo',
  ],
])('with an annex, %s and %j leave a sentence that is fit to print', (lines, changes, line) => {
  const { front, blocks } = proseOf(lines)
  const text = readText({ front: { ...front, fields: 'annex' }, blocks })
  expect(linesIn(written(text, { type: 'set', entry: entryWith(text, ''), changes })).at(-1)).toBe(line)
})

test('a plan that prints its fields as typed gets the sum of a formula', () => {
  const text = proseOf('5月举办棋赛。')
  const next = written(text, { type: 'set', entry: entryWith(text, '棋赛'), changes: { budget: '=400*20' } })
  expect(linesIn(next).at(-1)).toBe('5月举办棋赛（经费：8000元（400元×20））。')
  expect(next.plan.monthly[0]?.amount?.value).toBe(8000)
})

test('words that were set as an item of a month show the day that is entered later', () => {
  const text = proseOf('We will hold a quiz in May. The survey goes out after that.')
  const of = { block: entryWith(text, 'quiz').block, start: 28, end: 58 }
  const marked = written(text, { type: 'kind', of, kind: 'monthlyItem', months: [6] })
  const dated = written(marked, {
    type: 'set',
    entry: entryWith(marked, 'survey'),
    changes: { due: 'June 19' },
  })
  expect(rowsIn(dated).map(({ cells }) => cells.time)).toEqual(['May', 'June 19'])
})

test('全年 takes an item out of its month, although its sentence has that word', () => {
  const text = proseOf('二、月度安排\n十一月份：\n1、上旬登山\n2、会刊每两个月出一期，印刷费全年九千元')
  const next = written(text, { type: 'set', entry: entryWith(text, '会刊'), changes: { due: '全年' } })
  expect(next.plan.monthly.map(({ months, expected }) => [months, expected])).toEqual([
    [[11], null],
    [[], 6],
  ])
  expect(rowsIn(next).map(({ cells }) => cells.time)).toContain('11月 上旬')
})

describe('[R11] decisions', () => {
  test('a rejected entry stays rejected when its words change with another’s', () => {
    const text = dropped(proseOf('5月举办不少于200人参加的运动会。'), 'monthly')
    expect(text.sourceOf(entryWith(text, '运动会').block)?.reading.monthly[0]?.quote).toContain('200人')
    const after = written(text, {
      type: 'set',
      entry: entryWith(text, '运动会'),
      changes: { target: '300人' },
    })
    expect(rowsIn(after)).toMatchObject([{ kind: 'goal', entry: { value: 300 } }])
  })
})

test('[R4] a new value replaces one goal’s stored correction, and the other goal keeps its own', () => {
  const plain = textOf('2027年工作计划\n一、工作目标\n1、建成书屋2个，建成驿站3个。')
  const blocks = plain.blocks.map((block) =>
    block.kind === 'goal' ? { ...block, fix: fixOf({ owners: ['王某'] }) } : block,
  )
  const text = readText({ front: plain.front, blocks })
  const { goals } = written(text, {
    type: 'set',
    entry: entryWith(text, '驿站'),
    changes: { owners: '李红' },
  }).plan
  expect(goals).toMatchObject([
    { owners: ['王某'], fixed: [] },
    { owners: ['李红'], fixed: [] },
  ])
})

test('an edit leaves struck words where they are', () => {
  const { front, blocks } = proseOf('拟于年初5月举办棋赛。')
  const marks = [{ name: 'strike', from: 0, to: 4 }] as const
  const text = readText({
    front,
    blocks: blocks.map((block) => (block.level === undefined ? { ...block, marks } : block)),
  })
  const after = written(text, {
    type: 'set',
    entry: entryWith(text, '棋赛'),
    changes: { due: '11月', owners: '王芳' },
  })
  expect(after.blocks.at(-1)).toMatchObject({
    text: '拟于年初11月举办棋赛（负责人：王芳）。',
    marks: [{ name: 'strike', from: 0, to: 4 }],
  })
})

test('[R13] a goal block that is set as an item is one item, although its figure is in a later clause', () => {
  const text = textOf(
    'Plan 2027\nGoals\n1. A bulletin appears once a quarter, written by Jo, reaching 200 readers.',
  )
  const { id, text: words } = text.blocks.at(-1) ?? { id: testId(), text: '' }
  expect(rowsIn(text).map(({ kind }) => kind)).toContain('goal')
  const after = written(text, {
    type: 'kind',
    kind: 'monthlyItem',
    of: { block: id, start: 0, end: words.length },
  })
  expect(rowsIn(after).map(({ kind }) => kind)).toEqual(['monthlyItem'])
})

test('the words after a lead-in, set as a goal, replace the item that had them', () => {
  const text = textOf('# 2027年工作计划\n\n|项目|完成日期|\n|---|---|\n|举办讲座|6月|\n|目标：加强会务||')
  const { id = testId() } = text.blocks.find((block) => block.text === '目标：加强会务') ?? {}
  const after = written(text, { type: 'kind', of: { block: id, start: 3, end: 7 }, kind: 'goal' })
  expect([text, after].map((one) => rowsIn(one).map(({ kind }) => kind))).toEqual([
    ['monthlyItem', 'monthlyItem'],
    ['monthlyItem', 'goal'],
  ])
})

test('a scoped field holds after a value with brackets of its own', () => {
  const text = proseOf('培训骨干25名（本项时限：6月；负责人：财务组（高洁、唐宁）；本目标负责人：罗斌）。')
  expect(rowsIn(text).map(({ cells }) => cells.owners)).toEqual(['罗斌'])
})

test('a change in bulk, which has no preview, leaves a name that only repeats the old owner', () => {
  const text = proseOf(
    'We will repair the gate in May (Owner: Colin); Colin has the quotes.\nWe will hold a quiz in June.',
  )
  const operations = ['gate', 'quiz'].map((words) => ({
    type: 'set' as const,
    entry: entryWith(text, words),
    changes: { owners: 'Priya' },
  }))
  expect(linesIn(written(text, ...operations)).at(-2)).toBe(
    'We will repair the gate in May (Owner: Priya); Colin has the quotes.',
  )
})

test('a new item joins its month’s row, although other months’ items are blocks', () => {
  const text = textOf(
    '# 2027年工作计划\n\n|月份|主要工作|\n|---|---|\n|三月|植树|\n|四月|健步走|\n\n## 二、月程安排\n一月份：\n1、慰问职工',
  )
  const after = written(text, {
    type: 'add',
    id: testId(),
    kind: 'monthlyItem',
    months: [4],
    changes: { what: '参观党史馆' },
  })
  expect(linesIn(after)).toContain('四月|健步走\n参观党史馆')
})
