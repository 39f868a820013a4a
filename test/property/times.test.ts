import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { frequenciesIn } from '#shared/reading/reader/phrases/recurrence.ts'
import { parseFrequency } from '#shared/reading/reader/values/frequency.ts'
import { parseTime } from '#shared/reading/reader/values/time.ts'
import { timesIn } from '#shared/reading/reader/phrases/times.ts'

const TIMES = [
  '3月',
  '6月底前',
  '2028年1月15日',
  '二季度末',
  '教師節',
  '4—6月',
  '全年',
  '4 June',
  'Q2',
  'Christmas',
]
const FREQUENCIES = [
  '每月',
  '每月三次',
  '每週五',
  '每月（8月除外）',
  'twice a year',
  'weekly',
  'first Tuesday of the month',
]
const ADDED = [
  '筹备',
  '以后',
  '不',
  '或',
  '取消',
  '10月',
  '2029年',
  '17日',
  '七次',
  '除外',
  'not',
  'after',
  'maybe',
  'October',
  '2029',
  '11',
]

const extended = (values: readonly string[]) =>
  fc
    .tuple(
      fc.constantFrom(...values),
      fc.constantFrom(...ADDED),
      fc.constantFrom('', ' ', '，', '、'),
      fc.nat(2),
    )
    .map(([value, added, gap, place]) => ({
      value,
      added,
      longer: [added + gap + value, value + gap + added][place] ?? `${value}（${added}）`,
    }))

test('words added to a time change its reading or make it words', async () => {
  await fc.assert(
    fc.property(extended(TIMES), ({ value, longer }) => {
      expect(parseTime(value)).not.toBeNull()
      expect(parseTime(longer)).not.toEqual(parseTime(value))
    }),
    { numRuns: 1000 },
  )
})

test('words added to a frequency change its count or make it words', async () => {
  await fc.assert(
    fc.property(extended(FREQUENCIES), ({ value, added, longer }) => {
      // The calendar takes a named day from the text.
      fc.pre(added !== '17日')
      expect(parseFrequency(value)).not.toBeNull()
      expect({ ...parseFrequency(longer), text: value }).not.toEqual(parseFrequency(value))
    }),
    { numRuns: 1000 },
  )
})

test('a span found in a sentence parses to the same value', async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...TIMES, ...FREQUENCIES, ...ADDED, '，', ' ')), (pieces) => {
      const text = pieces.join('')
      for (const { start, end, time } of timesIn(text))
        expect(parseTime(text.slice(start, end))).toEqual(time)
      for (const { start, end, recurrence } of frequenciesIn(text))
        expect(parseFrequency(text.slice(start, end))).toEqual(recurrence)
    }),
  )
})

test.each(['1', ' ', '（', '3月5日、', '年底', '五一前，', '每月，', 'every ', 'June, '])(
  '[R7] 10,000 characters of %j are kept as words, and searched without hanging',
  (piece) => {
    const text = piece.repeat(10_000 / piece.length)
    expect([parseTime(text), parseFrequency(text)]).toEqual([null, null])
    expect(
      [...timesIn(text), ...frequenciesIn(text)].filter(
        ({ start, end }) => start >= end || end > text.length,
      ),
    ).toEqual([])
  },
)
