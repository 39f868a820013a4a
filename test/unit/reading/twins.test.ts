import { expect, test } from 'vitest'
import { applyToText } from '#shared/writing/change/change.ts'
import { type OperationRequest, writeRequests } from '#shared/writing/requests/request.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { sumDecision } from '#shared/plan/decisions/parts.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, planOf, rowsIn, written } from '../../harness/operations.ts'
import { oldRejections } from '../../harness/verdicts.ts'

const SHOWER = '9月底前新建一间淋浴房，预算6400元'
const FISHING = '春季组织一次钓鱼比赛，预算900元'
const SEASONS = '夏季开展一次游泳培训，冬季举办一场象棋比赛'

const planWith = (sentence: string): ReadText => planOf(`一、重点工作\n${sentence}。`)

const inShort = (text: ReadText): string[] =>
  rowsIn(text).map(({ kind, cells, cost }) => `${kind} ${cells.title} ${cost?.value ?? ''}`.trim())

/** With the verdict that an earlier release stored on dropping the item `quote`. It is read with the cache from before. */
function droppedEarlier(sentence: string, quote = sentence): ReadText {
  const text = planWith(sentence)
  const { id: block } = text.blocks.at(-1) ?? expect.unreachable()
  const { front, blocks } = applyToText(text, {
    steps: [],
    decisions: oldRejections([{ block, quote }]),
  })
  return { blocks, ...text.reread(front, blocks) }
}

function requested(text: ReadText, request: OperationRequest): ReadText {
  const result = writeRequests(text, [request], testId)
  if ('faults' in result) throw new Error(JSON.stringify(result.faults))
  return readText(applyToText(text, result.change))
}

test.each([
  ['冬季举办两场象棋比赛', ['冬季举办两场象棋比赛']],
  ['1、夏季开展一次游泳培训，由孙梅负责', ['夏季开展一次游泳培训']],
  [FISHING, ['春季组织一次钓鱼比赛 900']],
  [SEASONS, ['夏季开展一次游泳培训', '冬季举办一场象棋比赛']],
])('each season of %s is one row, which a program can rename and delete', (sentence, titles) => {
  const text = planWith(sentence)
  const rows = titles.map((title) => `monthlyItem ${title}`)
  expect(inShort(text)).toEqual(rows)
  for (const { block, kind, index, cost } of rowsIn(text)) {
    const entry = { block, kind, index }
    expect(inShort(requested(text, { type: 'delete', entry }))).toEqual(rows.toSpliced(index, 1))
    const renamed = requested(text, { type: 'set', entry, changes: { what: '书画展览' } })
    expect(inShort(renamed)).toEqual(rows.with(index, expect.stringMatching(/^monthlyItem 书画展览/u)))
    expect(rowsIn(renamed)[index]?.cost).toEqual(cost)
  }
})

test.each([
  [SHOWER, SHOWER, ['goal 9月底前新建一间淋浴房 6400']],
  [`${SHOWER}。年底前购置一台冰箱`, SHOWER, ['goal 9月底前新建一间淋浴房 6400', 'monthlyItem 购置一台冰箱']],
  [FISHING, FISHING, ['goal 春季组织一次钓鱼比赛 900']],
  [SEASONS, '夏季开展一次游泳培训', ['monthlyItem 冬季举办一场象棋比赛']],
  ['计划在夏季开展一次游泳培训', '计划在夏季开展一次游泳培训', []],
  ['丰富职工生活，夏季开展一次游泳培训', '夏季开展一次游泳培训', []],
])('[O5] %s keeps the rows that an earlier release left on dropping %s', (sentence, quote, rows) => {
  expect(inShort(droppedEarlier(sentence, quote))).toEqual(rows)
})

test.each([SHOWER, FISHING])('[O5] the goal that is left of %s can be edited and dropped', (sentence) => {
  const text = droppedEarlier(sentence)
  const entry = entryWith(text, '一')
  const edited = written(text, { type: 'set', entry, changes: { budget: '700元' } })
  expect(rowsIn(edited)).toMatchObject([{ kind: 'goal', cost: { value: 700 } }])
  const sum = { block: entry.block, start: sentence.search(/\d+元/u) }
  expect(rowsIn(written(text, { type: 'sum', sum, as: 'leftOut' }))).toMatchObject([
    { kind: 'goal', cost: null },
  ])
  expect(inShort(written(edited, { type: 'drop', entry }))).toEqual([])
})

test.each(['本目标经费：350元；经费：2400元', '本事项经费：2400元；经费：350元'])(
  '[O5] a twin and its item keep their own budgets: %s',
  (labels) => {
    expect(inShort(planWith(`年底前购置一台冰箱（${labels}）`))).toEqual([
      'monthlyItem 购置一台冰箱 2400',
      'goal 年底前购置一台冰箱 350',
    ])
  },
)

test.each([SHOWER, FISHING, '年底前购置一台冰箱', '夏季开展一次游泳培训'])(
  'dropping the only row of %s leaves none',
  (sentence) => {
    const text = planWith(sentence)
    expect(inShort(written(text, { type: 'drop', entry: entryWith(text, '一') }))).toEqual([])
  },
)

test('[O5] the goal that 0.8 left beside a season’s item keeps its budget after that item was made a cost', () => {
  const text = droppedEarlier(FISHING)
  const sum = {
    block: text.blocks.at(-1)?.id ?? expect.unreachable(),
    quote: '900元',
    title: '春季组织一次钓鱼比赛',
  }
  const counted = readText(
    applyToText(text, { steps: [], decisions: decisionsOf([sumDecision(sum, 'counted')]) }),
  )
  expect(inShort(counted)).toEqual(['goal 春季组织一次钓鱼比赛 900'])
})

test('under 工作目标 a season’s work is one row too', () => {
  expect(inShort(planOf(`一、工作目标\n1、${FISHING}。\n2、发展会员20人。`))).toEqual([
    'monthlyItem 春季组织一次钓鱼比赛 900',
    'goal 发展会员20人',
  ])
})

test('[O5] a goal block that 0.8 made of a season’s work keeps its target', () => {
  const { front, blocks } = planWith('春季组织一次钓鱼比赛')
  const stored = blocks.map((block) =>
    block.kind === 'paragraph' ? { ...block, kind: 'goal' as const } : block,
  )
  expect(readText({ front, blocks: stored }).plan.goals).toMatchObject([{ value: 1, unit: '次' }])
})
