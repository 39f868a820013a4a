import { expect, test } from 'vitest'
import { listMarker, paragraphNumber, renumbered } from '#shared/plan/numbering/paragraphNumbers.ts'
import { renumber } from '#shared/plan/numbering/renumber.ts'

/** A line's letter is its id, and a capital is a heading. */
const linesOf = (text: string) =>
  text.split(' ').map((line) => ({ id: line.at(-1), marker: listMarker(line), opens: /[A-Z]/u.test(line) }))

function renumbering(before: string, after: string, typed = '') {
  const lines = linesOf(after)
  const numbers = renumber(linesOf(before), lines, ({ id }, isNewList) =>
    isNewList ? !before.includes(String(id)) : id === typed,
  )
  return lines
    .map(({ id, marker }, index) => {
      const number = paragraphNumber(marker)
      return `${number ? renumbered(number, numbers.get(index) ?? 0) : marker}${id}`
    })
    .join(' ')
}

test.each([
  ['an inserted line', '1、a 2、b', '1、a 2、x 2、b', '1、a 2、x 3、b'],
  ['a new first line', '1、a 2、b', '1、x 1、a 2、b', '1、x 2、a 3、b'],
  ['a deleted first line', '1、a 2、b 3、c', '2、b 3、c', '1、b 2、c'],
  ['a move', '1、a 2、b 3、c', '3、c 1、a 2、b', '1、c 2、a 3、b'],
  ['pasted lines', '1、a 2、b', '1、a 1、x 2、y 2、b', '1、a 2、x 3、y 4、b'],
  ['a skip', '1、a 2、b 7、c 8、d', '1、a 2、x 2、b 7、c 8、d', '1、a 2、x 3、b 7、c 8、d'],
  ['a skip that is used up', '1、a 3、b 4、c', '1、a 2、x 3、y 3、b 4、c', '1、a 2、x 3、y 4、b 5、c'],
  ['a move after a skip', '1、a 2、b 7、c 8、d', '1、a 2、b 8、d 7、c', '1、a 2、b 7、d 8、c'],
  ['a move across a skip', '1、a 2、b 7、c 8、d', '1、a 8、d 2、b 7、c', '1、a 2、d 3、b 7、c'],
  ['a restart', '1、a 2、b 1、c 2、d', '1、a 2、b 2、d', '1、a 2、b 1、d'],
  ['a new line at a restart', '1、a 2、b 1、c', '1、a 2、b 1、x 1、c', '1、a 2、b 1、x 2、c'],
  ['a restart that lost its number', '1、a 1、b 2、c', '1、a b 2、c', '1、a b 2、c'],
  [
    'a list that lost its heading and first number',
    '1、a A 1、b 2、c 3、d',
    '1、a b 2、c 3、d',
    '1、a b 1、c 2、d',
  ],
  ['a new line above one that lost its number', '1、a 2、b', '1、x a 2、b', '1、x a 2、b'],
  ['a repeat that the edit does not reach', '1、a 2、b 2、c', '1、a 2、b 2、c 3、x', '1、a 2、b 2、c 3、x'],
  ['a move to another section', 'A 1、a B 1、b 2、c', 'A 1、a 1、b B 2、c', 'A 1、a 2、b B 1、c'],
  ['a move to an empty section', 'A B 1、b 2、c 5、d', 'A 2、c B 1、b 5、d', 'A 1、c B 1、b 5、d'],
  ['moved sections', 'A 1、a 2、b B 1、c 4、d', 'B 1、c 4、d A 1、a 2、b', 'B 1、c 4、d A 1、a 2、b'],
  ['numbers through sections', 'A 1、a B 2、b', 'A 1、a 2、x B 2、b', 'A 1、a 2、x B 3、b'],
  ['a new heading', '1、a 2、b 3、c', '1、a A 2、b 3、c', '1、a A 1、b 2、c'],
  ['a deleted heading', '1、a A 1、b 2、c', '1、a 1、b 2、c', '1、a 2、b 3、c'],
  ['a sublist', '1、a (1)b 2、c (1)d (2)e', '1、a (1)b (1)d 2、c (2)e', '1、a (1)b (2)d 2、c (1)e'],
  ['a new list below other text', '1、a 2、b t', '1、a 2、b t 1、x 3、y', '1、a 2、b t 1、x 3、y'],
])('[T2] %s: %s becomes %s, and is numbered %s', (_, before, after, expected) => {
  expect(renumbering(before, after)).toBe(expected)
})

test('[T2] the lines below a number that she types count on from it', () => {
  expect(renumbering('1、a 2、b 3、c', '1、a 7、b 3、c', 'b')).toBe('1、a 7、b 8、c')
  expect(renumbering('1、a 7、b 8、c', '1、a 2、b 8、c', 'b')).toBe('1、a 2、b 3、c')
  expect(renumbering('1、a 2、b 3、c', '1、a 1、b 3、c', 'b')).toBe('1、a 1、b 2、c')
})
