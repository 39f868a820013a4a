import { expect, onTestFinished, test, vi } from 'vitest'
import { nameKey } from '#shared/plan/verdicts.ts'
import { type KnownNames, ownerOffers } from '#shared/reading/table/ownerOffers.ts'
import { rowsIn, textOf } from '../../harness/operations.ts'

/** Each row's offer, or '' for none. A name that is not likely has a question mark. */
function offersIn(source: string, known: KnownNames): string[] {
  const read = textOf(source)
  const rows = rowsIn(read)
  const offers = ownerOffers(read.plan, read.text.blocks, rows, known)
  return rows.map(({ key }) => {
    const { likely = [], others = [] } = offers.get(key) ?? {}
    return [...likely, ...others.map((name) => `${name}?`)].join()
  })
}
const schedule = (...items: string[]): string =>
  `2027年工会工作计划\n三月份：\n${items.map((item, at) => `${at + 1}、${item}`).join('\n')}`

test('[R17] offers members, the owners of other rows and former owners', () => {
  const source = schedule('植树（负责人：后勤处）', '请周敏订车', '会同后勤处修门', '找何平借琴', '春游')
  const verdicts = { [nameKey('何平')]: 'right' as const }
  expect(offersIn(source, { members: ['周敏'], verdicts })).toEqual(['', '周敏', '后勤处', '何平', ''])
})

test('[R17] offers nothing where the author has given, cleared or postponed the owner', () => {
  const source = schedule(
    '请周敏订车（负责人：何平）',
    '请周敏订餐（负责人：—）',
    '请周敏订房（负责人：待定）',
  )
  expect(offersIn(source, { members: ['周敏'] })).toEqual(['', '', ''])
})

test('the longest name wins, and each is offered once', () =>
  expect(offersIn(schedule('请周敏华订车，周敏华再找何平'), { members: ['周敏', '周敏华', '何平'] })).toEqual(
    ['周敏华,何平'],
  ))

test('an English name is a whole word, and a given name stands for its only bearer', () =>
  expect(
    offersIn('Plan 2027\nMarch:\n- Annual picnic\n- Ask Ann for chairs\n- Omar books the hall', {
      members: ['Ann', 'Omar Haddad'],
    }),
  ).toEqual(['', 'Ann', 'Omar Haddad']))

test('in prose, only the names of a row’s own part of its sentence are likely', () =>
  expect(
    offersIn('2027年工作计划\n一、措施\n何平已退休。3月请周敏组织植树，5月举办棋赛。', {
      members: ['周敏', '何平'],
    }),
  ).toEqual(['周敏', '周敏?']))

test('in a table, a name may stand in another cell of the row', () =>
  expect(
    offersIn('# 2027年工作计划\n\n|月份|工作内容|备注|\n|---|---|---|\n|3月|植树|联系周敏|\n|4月|春游||', {
      members: ['周敏'],
    }),
  ).toEqual(['周敏', '']))

test.each([
  '全年新建小组3个（负责人：周敏），举办讲座4场。',
  '全年新建小组3个（本目标负责人：周敏），举办讲座4场。',
])('a name in the labelled field of another entry is no offer: %s', (sentence) =>
  expect(offersIn(`2027年工作计划\n一、工作目标\n${sentence}`, { members: ['周敏'] })).toEqual(['', '']),
)

test('[R17] offers an unknown name in square brackets that end an item', () => {
  const source = schedule(
    '植树【赵敏】',
    '春游[钱伟、孙丽]。',
    '义诊【女工委】（经费：300元）',
    '棋赛【重点】',
    '观影【周五】',
    '【高温】慰问',
  )
  expect(offersIn(source, { members: [] })).toEqual(['赵敏', '钱伟,孙丽', '女工委', '重点?', '', ''])
  expect(offersIn('2027年工作计划\n3月：植树【赵敏】\n8月：慰问[钱伟]', { members: [] })).toEqual([
    '赵敏',
    '钱伟',
  ])
})

const offerOf = (body: string): string | undefined =>
  offersIn(
    `${/\p{Script=Han}/u.test(body) ? '2027年工会工作计划\n一、主要工作' : 'Plan 2027\n1. Events'}\n${body}`,
    { members: [] },
  )[0]

test.each([
  ['May: Fix the gate [AB, CD]', 'AB,CD'],
  ['May: Fix the gate - June Okoro', 'June Okoro'],
  ['May: Fix the gate - wardens', 'wardens?'],
  ['We repaint the hut in May, for which Gwen has bought paint.', 'Gwen'],
  ['The fair is in June. Speak to Gwen about it.', 'Gwen?'],
  ['June: Hold the AGM at Oakfield', ''],
  ['5月：棋赛（后勤，300元）', '后勤?'],
  ['5月：棋赛（王芳、阮青）', '王芳,阮青'],
  ['5月：棋赛，老郭盯场地', '老郭'],
  ['5月：方案上报，任务分解', ''],
])('[R17] a name may stand anywhere in %j', (line, offer) => expect(offerOf(line)).toBe(offer))

test.each([
  ["Gwen's jobs\n- Fix the gate in May", 'Gwen?'],
  ['文体部：\n5月举办棋赛', '文体部?'],
  ['（一）文体活动（王芳牵头）\n5月举办棋赛', '王芳'],
  ['5月举办棋赛\n经办：覃丽', '覃丽?'],
  ['Fix the gate in May\nAsk: Mei and Gwen', 'Mei, Gwen?,Mei?,Gwen?'],
])('[R17] a name may stand above or below its row: %j', (body, offer) => expect(offerOf(body)).toBe(offer))

test.each([
  ['May: Fix the gate, led by Ann, Bo and Cy', 'Bo,Cy'],
  ['May: Tom will run the quiz (Leeds)', 'Tom'],
  ['5月：棋赛，王芳负责，李红帮忙', '李红'],
])('[R17] a row whose owner was read is offered its other names: %j', (line, offer) =>
  expect(offerOf(line)).toBe(offer),
)

test('a browser without a word segmenter offers names too', () => {
  vi.stubGlobal('Intl', Object.create(Intl, { Segmenter: { value: undefined } }))
  onTestFinished(() => void vi.unstubAllGlobals())
  expect(offerOf('5月：拔河，孙莉去借绳')).toBe('孙莉')
})

test.each([
  '棋赛。责任人：王芳。',
  '组织职工参加区里的运动会。责任人：王芳。',
  '棋赛（负责人：王芳）',
  '举办棋赛：王芳',
])('[R17] a row is not offered the owner of the next task: %s', (next) =>
  expect(offersIn(schedule('春游', next), { members: [] })[0]).toBe(''),
)
