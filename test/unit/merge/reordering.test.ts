/** Two members each move one of four rows, in every possible way. */
import { expect, test } from 'vitest'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { entryWith, tableOf } from '../../harness/operations.ts'
import { merged, operation, shared, tableOfText } from './apart.ts'

const NAMES = ['歌会', '棋赛', '慰问', '体检']
const numbered = (mark: string): string[] => NAMES.map((name, at) => `${at + 1}${mark}组织${name}`)

/** Moving a row up by one gives the same order as moving its neighbour down, so it is left out. */
const MOVES = NAMES.flatMap((name, from) =>
  NAMES.flatMap((other, to) =>
    to === from || to === from - 1
      ? []
      : {
          order: NAMES.toSpliced(from, 1).toSpliced(to, 0, name),
          edit: operation((text) => ({
            type: 'reorder',
            entry: entryWith(text, name),
            place: to < from ? 'before' : 'after',
            other: entryWith(text, other),
          })),
        },
  ),
)

const namesIn = (words: string): string[] => words.match(new RegExp(NAMES.join('|'), 'gu')) ?? []
const orderOf = (text: ReadText): string[] => namesIn(tableOfText(text).join())

/** The order in which each pair stands as the member who reversed it has it, if there is such an order. */
function orderOfBoth(theirs: string[], ours: string[]): string[] | null {
  const isBefore = (a: string, b: string): boolean => {
    const [old, first, second] = [NAMES, theirs, ours].map((order) => order.indexOf(a) < order.indexOf(b))
    return (first === old ? second : first) === true
  }
  const places = NAMES.map((name) => NAMES.filter((other) => isBefore(other, name)).length)
  return new Set(places).size < NAMES.length ? null : NAMES.map((_, at) => NAMES[places.indexOf(at)] ?? '')
}

test.for([
  ['a list', `\n5月：\n${numbered('、').join('\n')}`],
  ['a cell', tableOf('月份|主要工作', `5月|${numbered('.').join('；')}`, '9月|1.迎新')],
  ['a table', tableOf('序号|主要工作|时间', ...numbered('|').map((row) => `${row}|5月`))],
])('[variant %$] in %s, both moves hold, or else one card offers both orders', ([, rows]) => {
  const base = shared(`## 一、月程安排${rows}`)
  let asked = 0
  for (const theirs of MOVES)
    for (const ours of MOVES) {
      const { kept, mine, conflicts } = merged(base, [theirs.edit], [ours.edit])
      const both = orderOfBoth(theirs.order, ours.order)
      expect([conflicts.length, orderOf(kept), orderOf(mine)]).toEqual(
        both ? [0, both, both] : [1, theirs.order, ours.order],
      )
      for (const card of conflicts.filter(({ kind }) => kind !== 'position'))
        expect([namesIn(card.theirs), namesIn(card.ours)]).toEqual([theirs.order, ours.order])
      asked += conflicts.length
    }
  expect(asked).toBe(18)
})
