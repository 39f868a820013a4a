/** Budgets and targets are read whole, or kept as words. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseMoney } from '#shared/reading/reader/values/money.ts'
import { moneyIn } from '#shared/reading/reader/values/proseSums.ts'
import { parseQuantity } from '#shared/reading/reader/values/quantity.ts'
import { quantitiesIn } from '#shared/reading/reader/goals/quantities.ts'
import { FIRST_SEED } from '../harness/cases.ts'

const oneOf = (list: string): fc.Arbitrary<string> => fc.constantFrom(...list.split('|'))
/** Each changes what a figure means. */
const ADDED = oneOf(
  '每班|每个楼层|人均|各|另加|比上年减少|追加|去年|不含|万|一半|两倍|以上|左右|不超过|或|×3|另有77元|每學期|each|less|more|per table|extra|not|million|weekly|up to|last year',
)
/** Beside the value, or inside a name or a note. */
const PLACES = oneOf('AV|VA|A V|V A|V，A|A，V|V（A）|A经费V|V（A经费）|V for prizes A|V（用于A）')

test.each([
  [
    'budget',
    parseMoney,
    '800元|三千五|100元×40人|工会3000元，行政2000元|300元/次|八元五角|£20|4 x £5|£200 for food|2-3千元|每人200元，共8000元',
  ],
  ['target', parseQuantity, '30人|95%|每月2次|4—6场|覆盖率95%|25 volunteers|£500|3台冰箱'],
])('words added to a %s change its reading or make it words', (_, parse, values) =>
  fc.assert(
    fc.property(oneOf(values), ADDED, PLACES, (value, added, place) => {
      // A range is rough already, and a stated total stands whatever its working is.
      fc.pre(!(added === '左右' && /[-—]/u.test(value)) && !(value.includes('共') && place.startsWith('A')))
      // These only spell out what a product means.
      fc.pre(!(/[×x]/u.test(value) && /人均|each/u.test(added)))
      const text = place
        .replace('A', () => ` ${added} `.replace(/ (?![a-z])(?<![a-z] )/gu, ''))
        .replace('V', value)
      expect(parse(value)).not.toBe(null)
      expect(parse(text), text).not.toEqual(parse(value))
    }),
    { seed: FIRST_SEED, numRuns: 1500 },
  ),
)

test.each(['1', '一', '1万', '1元，', '1元×', '每个', '（共', 'one ', '$1 ', '1,000', '/人'])(
  '10,000 characters of %s are words, and the sum after them is found',
  (part) => {
    const text = part.repeat(10_000 / part.length)
    expect([parseMoney(text), parseQuantity(text)]).toEqual([null, null])
    expect(parseMoney(`${text}（合计70元）`)?.value).toBe(70)
    expect(moneyIn(`${text}。共70元`).at(-1)?.amount.value).toBe(70)
    expect(quantitiesIn(`${text}。共70人`).at(-1)?.quantity.value).toBe(70)
  },
)
