import { expect, test } from 'vitest'
import { shortTime } from '../../../client/features/chips/shortTime.ts'

test.each([
  ['1、2、3、4、5、6月', [1, 2, 3, 4, 5, 6], 'zh-Hans', '1—6月'],
  ['3、6、9月', [3, 6, 9], 'zh-Hans', '3、6、9月'],
  ['7、8月', [7, 8], 'zh-Hant', '7、8月'],
  ['November, December, January monthly', [11, 12, 1], 'en', 'Nov–Jan monthly'],
  ['30 June', [], 'en', '30 Jun'],
  ['Mayday', [5], 'en', 'Mayday'],
] as const)('a chip shortens %s', (words, months, lang, short) =>
  expect(shortTime(words, months, lang)).toBe(short),
)
