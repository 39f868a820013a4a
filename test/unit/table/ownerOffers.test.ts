import { expect, test } from 'vitest'
import { ownerOffers } from '#shared/reading/table/ownerOffers.ts'
import { rowsIn, textOf } from '../../harness/operations.ts'

/** Each row's offer, or '' for none. */
function offersIn(source: string, members: readonly string[] = []): string[] {
  const read = textOf(source)
  const rows = rowsIn(read)
  const offers = ownerOffers(read.plan, read.text.blocks, rows, { members })
  return rows.map(({ key }) => offers.get(key)?.join() ?? '')
}
const schedule = (...items: string[]): string =>
  `2027年工会工作计划\n三月份：\n${items.map((item, at) => `${at + 1}、${item}`).join('\n')}`
const calendar = (...items: string[]): string => `Plan 2027\nMarch:\n- ${items.join('\n- ')}`

test('[R17] offers members and the owners of other rows', () =>
  expect(
    offersIn(schedule('植树（负责人：后勤处）', '请周敏订车', '会同后勤处修门', '春游'), ['周敏']),
  ).toEqual(['', '周敏', '后勤处', '']))

test('[R17] a word is not offered for its shape or its place', () => {
  expect(offersIn(schedule('找何平借琴', '体检，分三批', '棋赛（活动室）', '植树【赵敏】'))).toEqual([
    '',
    '',
    '',
    '',
  ])
  expect(offersIn(calendar('Fix the gate - wardens', 'Darts night, Nell leading'))).toEqual(['', ''])
})

test('[R17] offers nothing where the row has an owner, or the author has cleared or postponed it', () => {
  const source = schedule(
    '请周敏订车（负责人：何平）',
    '请周敏订餐（负责人：—）',
    '请周敏订房（负责人：待定）',
    '棋赛，王芳负责，周敏帮忙',
  )
  expect(offersIn(source, ['周敏'])).toEqual(['', '', '', ''])
})

test('the longest name wins, and each is offered once', () =>
  expect(offersIn(schedule('请周敏华订车，周敏华再找何平'), ['周敏', '周敏华', '何平'])).toEqual([
    '周敏华,何平',
  ]))

test('an English name is a whole word, and a given name stands for its only bearer', () =>
  expect(
    offersIn(calendar('Annual picnic', 'Ask Ann for chairs', 'Omar books the hall'), ['Ann', 'Omar Haddad']),
  ).toEqual(['', 'Ann', 'Omar Haddad']))

test('in prose, a row is offered only the names of its own part of its sentence', () =>
  expect(
    offersIn('2027年工作计划\n一、措施\n何平已退休。3月请周敏组织植树，5月举办棋赛。', ['周敏', '何平']),
  ).toEqual(['周敏', '']))

test.each([
  '全年新建小组3个（负责人：周敏），举办讲座4场。',
  '全年新建小组3个（本目标负责人：周敏），举办讲座4场。',
])('a name in the labelled field of another entry is no offer: %s', (sentence) =>
  expect(offersIn(`2027年工作计划\n一、工作目标\n${sentence}`, ['周敏'])).toEqual(['', '']),
)

test.each([
  ['Nell Ward will judge the show', 'Nell Ward'],
  ['Tom will book the hall', 'Tom'],
  ['In March Tom will go round', 'Tom'],
  ['Quiz night, which Gwen will host', 'Gwen'],
  ['We will paint the hut', ''],
  ['Everyone will bring a dish', ''],
  ['Money will cover the hire', ''],
  ['Tickets will admit two guests', ''],
  ['Work will start on the roof', ''],
  ['Lunch will be served', ''],
  ['Rain will stop the match, so hope for no rain', ''],
  ['The Spring Fair will open the season', ''],
  ['Our Newsletter will list the winners', ''],
])('[R17] the subject of "will" is offered if it is a person: %s', (line, offer) =>
  expect(offersIn(calendar(line, 'Picnic'))).toEqual([offer, '']),
)
