/** The changes between two texts give the wanted one in every order, or there are fewer of them. */
import { expect, test } from 'vitest'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { createNode, type Node, ownText } from '#shared/text/merge/node.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'

/** Blocks are separated by `|`. Each is an id's letter, a month if it is an item, a colon and the text. */
const bodyOf = (text: string): Node[] =>
  text.split('|').map((line) => {
    const [, id, months, words = ''] = /^(\w)(\d*):(.*)$/u.exec(line) ?? []
    return nodeWithText(
      months ? createNode('monthlyItem', { id, months }) : createNode('paragraph', { id }),
      words,
    )
  })

const ordersOf = <T>(list: T[]): T[][] =>
  list.length < 2
    ? [list]
    : list.flatMap((one, index) => ordersOf(list.toSpliced(index, 1)).map((rest) => [one, ...rest]))

const SCHEDULE = 'a3:召开教代会|b3:慰问女职工|c4:组织春游|d4:评选先进|e6:清点图书|f6:期末总结'
const APRIL_FIRST = 'd4:评选先进|a3:召开教代会|b3:慰问女职工|c4:组织春游|e6:清点图书|f6:期末总结'

test.each([
  ['an item is moved away from its month', SCHEDULE, APRIL_FIRST.replace('期末', '年中'), 2],
  ['an item is added away from its month', SCHEDULE, `${SCHEDULE}|g3:走访劳模`, 1],
  [
    'an item is added to a list, and two others are joined',
    'a:3、落实提案制度。|b:4、健全走访制度。|z:未尽事宜另行通知。',
    'n:3、公开校务信息。|a:4、落实提案制度。5、健全走访制度。|z:其他事宜另行通知。',
    3,
  ],
])('%s', (_, before, after, count) => {
  const [base, wanted] = [bodyOf(before), bodyOf(after)]
  const changes = changesBetween(base, wanted)
  for (const order of ordersOf(changes)) {
    const result = applyChanges(order, base)
    expect('body' in result && result.body.map(ownText)).toEqual(wanted.map(ownText))
  }
  expect(changes).toHaveLength(count)
})

test('a change of order over several blocks keeps a later edit, and asks about a block added among them', () => {
  const changes = changesBetween(bodyOf(SCHEDULE), bodyOf(APRIL_FIRST))
  expect(applyChanges(changes, bodyOf(SCHEDULE.replace('春游', '秋游')))).toEqual({
    outcome: 'applied',
    body: bodyOf(APRIL_FIRST.replace('春游', '秋游')),
  })
  expect(applyChanges(changes, bodyOf(SCHEDULE.replace('|c', '|n3:植树|c'))).outcome).toBe('changed')
})
