/** An owner whom the row's sentence names is stored as an answer, and adds no label. */
import { describe, expect, test } from 'vitest'
import { decidedBlocks } from '#shared/plan/decisions/decisions.ts'
import { isDrop } from '#shared/plan/decisions/parts.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { ownerOffers } from '#shared/reading/table/ownerOffers.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { linesIn, planOf, rowsIn, tableOf, textOf } from '../../harness/operations.ts'
import { accepted, type Edit, inBothOrders, make, remove, retype, set, shared } from '../merge/apart.ts'

const after = (text: ReadText, ...edits: Edit[]): ReadText =>
  edits.reduce((now, edit) => readText(applyToText(now, edit(now))), text)
const ownersIn = (text: ReadText): string[] => rowsIn(text).map(({ cells }) => cells.owners)
const offersIn = (text: ReadText, members: string[] = []): string[][] => [
  ...ownerOffers(text.plan, text.text.blocks, rowsIn(text), {
    members,
    decisions: text.front.decisions,
  }).values(),
]
const own = (words: string, owners: string): Edit => set(words, { owners })
const asIf =
  (mode: Partial<ReadText>, edit: Edit): Edit =>
  (text) =>
    edit({ ...text, ...mode })

const CHINESE = '三月份：\n1、棋赛，请周敏和何平借棋，经费300元\n2、看望周敏'
const ENGLISH = 'May:\n- Omar runs the stall, £40\n- Thank Omar'
const PROSE = '一、措施\n3月请周敏组织植树。5月举办棋赛。6月请周敏组织义卖。'

describe('[R17] a name in the sentence becomes the owner of that row alone, and the words stay', () => {
  test.each([
    ['三月份：\n1、修剪花木（罗志明）\n2、看望罗志明', '花木', '罗志明', ['罗志明', '']],
    [CHINESE, '棋赛', '周敏、何平', ['周敏、何平', '']],
    [ENGLISH, 'stall', 'Omar', ['Omar', '']],
    [ENGLISH, 'stall', 'Omar Haddad', ['Omar Haddad', '']],
    ['May:\n- Omar runs the quiz (Leeds)', 'quiz', 'Omar', ['Omar']],
    ['一、工作目标\n1、请周敏发展会员30人', '会员', '周敏', ['周敏']],
    [PROSE, '义卖', '周敏', ['', '', '周敏']],
    [tableOf('月份|工作内容', '3月|请周敏订车', '4月|看望周敏'), '订车', '周敏', ['周敏', '']],
  ])('%j', (body, words, name, owners) => {
    const before = planOf(body)
    const text = after(before, own(words, name))
    expect([linesIn(text), ownersIn(text)]).toEqual([linesIn(before), owners])
    expect(decidedBlocks(text.front.decisions, isDrop).size).toBe(0)
  })

  test('the typed plan and the annex have her', () => {
    const base = shared(CHINESE, own('棋赛', '何平'))
    expect(base.read(base.doc).plan.monthly[0]).toMatchObject({ owner: '何平', owners: ['何平'] })
    base.doc.getMap('front').set('fields', 'annex')
    expect(JSON.stringify(renderDocument(base.doc))).toContain('"何平"')
  })
})

test.each([
  ['the sentence does not name her', own('棋赛', '孙莉'), '（负责人：孙莉）'],
  ['it names only one of them', own('棋赛', '周敏、孙莉'), '（负责人：周敏、孙莉）'],
  ['the change is a suggestion', asIf({ isWordsOnly: true }, own('棋赛', '周敏')), '（负责人：周敏）'],
])('a label is written if %s', (_, edit, label) =>
  expect(linesIn(after(planOf(CHINESE), edit))[1]).toContain(label),
)

describe('[R17] the answer belongs to its line', () => {
  const text = after(planOf(ENGLISH), own('stall', 'Omar Haddad'))

  test.each([
    ['new words', retype('Omar runs the stall', 'The cake table is in the hands of Omar')],
    ['a new figure', retype('£40', '£55')],
    ['a new title', set('stall', { what: 'Omar runs the tombola, £40' })],
    ['a new budget', set('stall', { budget: '£70' })],
    ['a new month', set('stall', { due: 'April' })],
    ['another kind', make('stall', 'goal')],
  ])('it holds after %s', (_, edit) => {
    const now = after(text, edit)
    expect(ownersIn(now).toSorted()).toEqual(['', 'Omar Haddad'])
    expect(linesIn(now).join()).not.toContain('Owner')
  })

  test.each(['Pia runs', 'Omar Singh runs', 'Omari runs'])('it lapses with the name: %s', (words) =>
    expect(ownersIn(after(text, retype('Omar runs', words)))).toEqual(['', '']),
  )

  test('a row keeps her when it moves to another row of its table', () => {
    const table = planOf(tableOf('月份|工作内容', '3月|请周敏订车；植树', '4月|春游'))
    const rows = rowsIn(after(table, own('订车', '周敏'), set('订车', { due: '4月' })))
    expect(rows.filter(({ entry }) => entry.owners.length > 0)).toMatchObject([
      { months: [4], cells: { title: '请周敏订车', owners: '周敏' } },
    ])
  })

  test('in a paragraph, she keeps her row when another goes', () =>
    expect(ownersIn(after(planOf(PROSE), own('义卖', '周敏'), remove('植树')))).toEqual(['', '周敏']))

  test('she is offered again where it is unsure which row was meant', () => {
    const now = after(planOf(PROSE), own('义卖', '周敏'), retype('5月举办', '5月请周敏举办'))
    expect([ownersIn(now), offersIn(now).flat()]).toEqual([
      ['', '', ''],
      ['周敏', '周敏', '周敏'],
    ])
  })

  test('a reader that has cached the block sees the answer', () => {
    const before = planOf(ENGLISH)
    const { front, blocks } = applyToText(before, own('stall', 'Omar')(before))
    expect(before.reread(front, blocks).plan.monthly[0]?.owners).toEqual(['Omar'])
  })
})

describe('the owner can be changed and cleared', () => {
  const before = planOf(CHINESE)
  const text = after(before, own('棋赛', '周敏'))

  test.each([[['何平']], [['']], [['', '周敏']], [['孙莉', '']], [['何平', '周敏', '']]])(
    'to %j',
    (names) => {
      const now = after(text, ...names.map((name) => own('棋赛', name)))
      expect([linesIn(now), ownersIn(now)]).toEqual([linesIn(before), [names.at(-1), '']])
      expect(decidedBlocks(now.front.decisions, isDrop).size).toBe(0)
    },
  )

  test('a row that was cleared offers nobody', () =>
    expect(offersIn(after(text, own('棋赛', '')), ['周敏', '何平'])).toEqual([['周敏']]))

  test('by a label, in a suggestion', () => {
    const mode = { isWordsOnly: true }
    const labelled = after(text, asIf(mode, own('棋赛', '何平')))
    const cleared = [text, labelled].map((one) => after(one, asIf(mode, own('棋赛', ''))))
    expect([labelled, ...cleared].map((one) => ownersIn(one)[0])).toEqual(['何平', '', ''])
  })

  test('a new owner takes the place of the old one in the sentence', () => {
    const now = after(planOf(ENGLISH), own('stall', 'Omar Haddad'), own('stall', 'Pia'))
    expect([linesIn(now)[1], ownersIn(now)]).toEqual([
      expect.stringMatching(/Pia runs the stall, £40$/u),
      ['Pia', ''],
    ])
  })
})

describe('[R17] in a merge', () => {
  const reword = retype('借棋，经费300元', '借棋盘和棋钟，经费450元')

  test('an answer holds against a rewording that was made apart', () => {
    for (const { kept, conflicts } of inBothOrders(shared(CHINESE), [own('棋赛', '周敏')], [reword])) {
      expect([ownersIn(kept), conflicts]).toEqual([['周敏', ''], []])
      expect(linesIn(kept)[1]).toMatch(/棋钟，经费450元$/u)
    }
  })

  test('an earlier answer holds against the edits of both, and a suggestion', () => {
    const base = shared(CHINESE, own('棋赛', '周敏'))
    const renamed = [retype('棋赛', '象棋比赛')]
    for (const { kept } of [...inBothOrders(base, renamed, [reword]), accepted(base, renamed, [reword])]) {
      expect(ownersIn(kept)).toEqual(['周敏', ''])
      expect(linesIn(kept)[1]).toMatch(/象棋比赛，.*棋钟，经费450元$/u)
    }
  })

  test('clearing holds against a rewording', () => {
    const base = shared(CHINESE, own('棋赛', '周敏'))
    for (const { kept, conflicts } of inBothOrders(base, [own('棋赛', '')], [reword]))
      expect([ownersIn(kept), conflicts]).toEqual([['', ''], []])
  })

  test.each(['何平', '孙莉'])('周敏 against %s is one conflict, and either can be chosen', (other) => {
    const results = inBothOrders(shared(CHINESE), [own('棋赛', '周敏')], [own('棋赛', other)])
    expect(
      results.map(({ kept, mine, conflicts }) => [conflicts.length, ownersIn(kept)[0], ownersIn(mine)[0]]),
    ).toEqual([
      [1, '周敏', other],
      [1, other, '周敏'],
    ])
  })
})

test('[R17] one step gives a dated heading the owner that a line below it names', () => {
  const before = textOf(
    '2027年厂工会活动安排\n一、活动内容\n（一）举办职工拔河赛\n1.比赛时间：9月12日\n2.由厂工会主办，青年小组承办。',
  )
  const text = after(before, own('拔河', '青年小组'))
  expect(
    [before, text].map(({ plan }) => plan.monthly.map(({ months, owners }) => [months, owners])),
  ).toEqual([[[[9], []]], [[[9], ['青年小组']]]])
})
