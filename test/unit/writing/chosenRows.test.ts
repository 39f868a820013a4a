/** A line that she makes a goal, a task or a cost is that one row, and has its money as if its position had said so. */
import { describe, expect, test } from 'vitest'
import { decideRows } from '#shared/reading/reader/lines.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import type { Operation, RowRef } from '#shared/writing/operations.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import { readText } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { costsIn, entryWith, linesIn, planOf, rowsIn, written } from '../../harness/operations.ts'
import { accepted, inBothOrders, make, operation, remove, retype, shared } from '../merge/apart.ts'

/** A plan whose last line is a paragraph that she typed. */
function typed(line: string): ReadText {
  const { front, blocks } = planOf(`## ${/\p{Script=Han}/u.test(line) ? '其他' : 'Notes'}\n…`, decideRows)
  return readText({
    front,
    blocks: blocks.with(blocks.length - 1, { id: testId(), kind: 'paragraph', text: line, row: 'none' }),
  })
}

function choice({ blocks }: ReadText, kind: RowRef['kind'] | 'plain'): Operation {
  const { id = testId(), text = '' } = blocks.at(-1) ?? {}
  const of = { block: id, start: 0, end: text.length }
  return kind === 'plain' ? { type: 'plain', of } : { type: 'kind', of, kind }
}

const chosen = (text: ReadText, ...kinds: (RowRef['kind'] | 'plain')[]): ReadText =>
  kinds.reduce((now, kind) => written(now, choice(now, kind)), text)

const moneyOf = (text: ReadText): string[] => [
  ...rowsIn(text).map(({ kind, entry }) => `${kind} ${entry.amount?.value ?? '-'}`),
  ...costsIn(text).map(({ amount }) => `cost ${amount.value}`),
  ...(text.plan.budget?.leftOut ?? []).flatMap(({ quote, isDecided }) =>
    isDecided ? [] : `dashed ${quote}`,
  ),
]

describe('[R21] a typed paragraph', () => {
  const LINES = [
    ['修黑板 850', 850],
    ['探望6户，每户300', 1800],
    ['比赛，一等奖400元，二等奖250元', 650],
    ['Spring supper. Hall hire £130', 130],
  ] as const

  test.each(LINES)('%s as a task costs %i', (line, cost) => {
    const text = chosen(typed(line), 'monthlyItem')
    expect([moneyOf(text), text.blocks.at(-1)?.row, linesIn(text).at(-1)]).toEqual([
      [`monthlyItem ${cost}`],
      'chosenTask',
      line,
    ])
  })

  test.each(LINES)('%s counts again after it was plain text', (line, cost) =>
    expect(moneyOf(chosen(typed(line), 'monthlyItem', 'plain', 'monthlyItem'))).toEqual([
      `monthlyItem ${cost}`,
    ]),
  )

  test.each(LINES)('%s as a cost comes to %i', (line, cost) => {
    const text = chosen(typed(line), 'cost')
    expect([costsIn(text).reduce((all, { amount }) => all + amount.value, 0), rowsIn(text)]).toEqual([
      cost,
      [],
    ])
  })

  test.each([
    ['Raise £1,500', 1500],
    ['筹集善款6000元', 6000],
  ])('%s as a goal has the target %i, and no cost', (line, value) => {
    const text = chosen(typed(line), 'goal')
    expect([moneyOf(text), text.plan.goals[0]?.value]).toEqual([['goal -'], value])
  })

  test('stays one task when she adds a sentence', () => {
    const text = chosen(typed('Spring supper'), 'monthlyItem')
    const longer = readText(applyToText(text, retype('supper', 'supper. Hall hire £130')(text)))
    expect(moneyOf(longer)).toEqual(['monthlyItem 130'])
  })

  test.each(['monthlyItem', 'cost'] as const)('as a %s has the figure that a colleague changes', (kind) => {
    const [choose, change] = [operation((text) => choice(text, kind)), retype('850', '900')]
    const base = shared(typed('修黑板 850'))
    for (const { kept, conflicts } of inBothOrders(base, [choose], [change]))
      expect([moneyOf(kept), conflicts]).toEqual([[`${kind} 900`], []])
    expect(moneyOf(accepted(base, [choose], [change]).kept)).toEqual([`${kind} 900`])
    expect(moneyOf(accepted(shared(typed('修黑板 850'), choose), [], [change]).kept)).toEqual([`${kind} 900`])
  })
})

test.each([
  ['## 每月安排\n3月\n探望6户，每户300', 'goal', 'monthlyItem', 1800],
  ['## 每月安排\n3月\n修黑板 850', 'goal', 'monthlyItem', 850],
  ['## 工作目标\n体检每人300元，共40人', 'monthlyItem', 'goal', 12_000],
] as const)(
  '[R21] the row of %j keeps its words and its cost as a %s, and back',
  (body, other, own, cost) => {
    const text = planOf(body, decideRows)
    const changed = written(text, { type: 'kind', of: entryWith(text, ''), kind: other })
    const back = written(changed, { type: 'kind', of: entryWith(changed, ''), kind: own })
    expect([moneyOf(changed), moneyOf(back)]).toEqual([[`${other} ${cost}`], [`${own} ${cost}`]])
    expect(linesIn(back)).toEqual(linesIn(text))
  },
)

test.each(['goal', 'monthlyItem'] as const)('[R21] a cost that becomes a %s counts once', (kind) =>
  expect(moneyOf(chosen(planOf('## 经费预算\n茶叶 260', decideRows), kind))).toEqual([`${kind} 260`]),
)

test('[R21] a suggestion deletes a line whose kind a member chose', () => {
  const base = shared(planOf('## 每月安排\n3月\n修黑板 850\n换窗帘', decideRows), make('修黑板', 'goal'))
  const { outcomes, kept } = accepted(base, [], [remove('修黑板')])
  expect([outcomes, moneyOf(kept)]).toEqual([['applied'], ['monthlyItem -']])
})
