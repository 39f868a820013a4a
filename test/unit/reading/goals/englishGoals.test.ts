import { describe, expect, test } from 'vitest'
import { goalsIn } from '#shared/reading/reader/goals/goals.ts'
import { goalsOf, headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

describe('figures in English', () => {
  test.each([
    ['Recruit at least 20 new members by June 30', [['>=', 20, 'members']]],
    [
      'Hold two workshops and reach 90% participation',
      [
        ['=', 2, 'workshops'],
        ['=', 90, '%'],
      ],
    ],
    ['Zero safety accidents', [['zero', 0, null]]],
    ['Zero lost-time injuries', [['zero', 0, null]]],
    ['Keep the cost of meetings within 9,000 yuan', [['<=', 9000, 'yuan']]],
    ['Answer every letter within 7 days', []],
    ['The report of 2025 lists 12 items', []],
    ['Meet on March 5', []],
  ])('%s', (text, expected) => expect(goalsOf(text)).toEqual(expected))
  test.each([
    ['Reduce overdue cases to fewer than 10', '<=', 10],
    ['All stewards complete the training', 'all', null],
  ])('%s', (text, comparator, value) => expect(goalsIn(text)).toMatchObject([{ comparator, value }]))
})

describe('English goals', () => {
  const text = `Riverside Education Association
Association goals might include:
  • 90 percent membership at each site, by the end of the year.
  • Collection of 75% of addresses.
  • Monthly newsletters.`
  test('need no verb in a goals section', () =>
    expect(
      planOf(text).goals.map(({ value, deadline, quote }) => [value, deadline?.part ?? null, quote]),
    ).toEqual([
      [90, 'year-end', '90 percent membership at each site'],
      [75, null, 'Collection of 75% of addresses'],
    ]))
  test('have a recognised heading', () => {
    expect(planOf(text).sections.map(({ kind, heading }) => [kind, heading])).toEqual([
      ['goals', 'Association goals might include'],
    ])
    expect(headingsOf('We set goals for the year and for each site.')).toEqual([])
    expect(headingsOf('Reaching goals')).toEqual([])
  })
  test('yield an item for recurring work', () =>
    expect(itemsOf(text)).toEqual([' month Monthly newsletters']))
  test('yield the organisation', () =>
    expect(planOf(text).organisation).toBe('Riverside Education Association'))
})
