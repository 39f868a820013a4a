import { describe, expect, test } from 'vitest'
import { goalsIn } from '#shared/reading/reader/goals/goals.ts'
import {
  amountDoubt,
  amountIn,
  amountInCell,
  currencyOf,
  figureDoubt,
} from '#shared/reading/reader/phrases/amounts.ts'
import { moneyIn } from '#shared/reading/reader/values/proseSums.ts'
import { monthPhrases } from '#shared/reading/reader/phrases/dates.ts'
import { frequencyIn } from '#shared/reading/reader/phrases/recurrence.ts'
import { englishPeriod } from '#shared/reading/reader/phrases/english.ts'

const figures = (text: string): string[] =>
  goalsIn(text, true).map(({ comparator, value, valueMax, unit, doubt }) =>
    [comparator, value, valueMax, unit, doubt?.reason].filter((part) => part != null).join(' '),
  )

describe('numbers', () => {
  test.each([
    ['Train forty-two marshals', '= 42 marshals'],
    ['Enrol seventeen children', '= 17 children'],
    ['Plant three hundred and sixty five trees', '= 365 trees'],
    ['Distribute a thousand leaflets', '= 1000 leaflets'],
    ['Reach two thousand five hundred households', '= 2500 households'],
    ['Sell fifteen hundred tickets', '= 1500 tickets'],
    ['Sign up two dozen helpers', '= 24 helpers'],
    ['Attract half a million visits', '= 500000 visits'],
    ['Gain 2.5k followers', '= 2500 followers'],
    ['Collect 20 000 stamps', '= 20000 stamps'],
    ['Collect 2000 stamps', '= 2000 stamps'],
    ['Raise $2.25m for the roof', '= 2250000 $'],
    ['Raise US$40,000', '= 40000 $'],
    ['Raise £2000', '= 2000 £'],
    ['Raise €5–8k', 'range 5000 8000 €'],
    ['Raise nine hundred pounds', '= 900 pounds'],
    ['Reach eighty-five per cent turnout', '= 85 %'],
    ['Run between four and six clinics', 'range 4 6 clinics'],
    ['Run two or three clinics', 'range 2 3 clinics'],
    ['Recruit 30+ helpers', '>= 30 helpers'],
    ['Grow the choir from thirty to forty-five by 1 July', '= 45'],
    ['Organise one family picnic', '= 1 picnic'],
    ['Meet three times a year', '= 3 times'],
    ['Run 4 clinics and train 12 nurses', '= 4 clinics,= 12 nurses'],
  ])('%s', (text, expected) => expect(figures(text).join()).toBe(expected))

  test.each([
    'Support one another',
    'Open one of the halls',
    'Hold a two-day retreat for officers',
    'Open the 14 May workshops at 7pm',
    'Review the 2026/27 accounts',
  ])('%s has no figure', (text) => expect(figures(text)).toEqual([]))

  test.each([
    'Raise €1.500',
    'Raise ₹3 lakh',
    'Raise £5 grand',
    'Reach two thirds of members',
    'Recruit one in five apprentices',
    'Recruit twenty-odd helpers',
    'Recruit 1/3 of apprentices',
  ])('%s is a question', (text) => expect(figures(text)).toEqual([expect.stringMatching(/partial$/u)]))
})

describe('money', () => {
  test.each([
    ['Hall hire £1.2k', '= 1200 £'],
    ['about two hundred and fifty dollars', 'about 250 dollars'],
    ['Coach 300 €', '= 300 €'],
    ['AUD 4 million', '= 4000000 AUD'],
    ['between £200 and £300', 'range 200 300 £'],
    ['Year 6 £40', '= 40 £'],
  ])('%s', (text, expected) => {
    expect(
      Object.values(amountIn(text) ?? {})
        .filter(Boolean)
        .join(' '),
    ).toBe(expected)
    expect(moneyIn(text).map((sum) => figureDoubt(text, sum))).toEqual([null])
  })
  test.each(['€2.400', '€12,50', '12,50 euros', '£3 grand'])('%s is in doubt', (text) => {
    expect(amountDoubt(text)?.reason).toBe('partial')
    expect(amountInCell(text)).toBe(null)
  })
  test('a bare number is in the currency of the plan', () => {
    expect(currencyOf([{ text: 'Garden Club' }, { text: 'Buy seeds for $30' }])).toBe('$')
    expect(currencyOf([{ text: '工会计划' }])).toBe('元')
    expect(amountInCell('1,200', 'euros')).toMatchObject({ value: 1200, unit: 'euros' })
  })
})

describe('dates', () => {
  test.each([
    ['Fair on Saturday 3rd of July 2027', '7', 'Saturday 3rd of July 2027'],
    ['Camp, 22nd – 24th September', '9', '22nd – 24th September'],
    ['Voting October 14 - 25', '10', 'October 14 - 25'],
    ['September 25 - November 11: nominations', '9,10,11', 'September 25 - November 11'],
    ['Audit 23/04/2027', '4', '23 April 2027'],
    ['Audit 4/23/27', '4', '23 April 2027'],
    ['Audit 2027-04-05', '4', '5 April 2027'],
    ['Audit 2027/4/5', '4', '5 April 2027'],
    ['May--August', '5,6,7,8', null],
    ['between February and April', '2,3,4', null],
    ['Feb, May & Oct', '2,5,10', null],
    ['Meet on 9 March 7pm', '3', '9 March'],
  ])('%s', (text, months, time) =>
    expect(monthPhrases(text).map((one) => [one.months.join(), one.time])).toEqual([[months, time]]),
  )
  test.each(['Audit 04/06/2027', 'May we join?', 'Ask Theresa May about it', 'Audit 31/31/2027'])(
    '%s has no month',
    (text) => expect(monthPhrases(text)).toEqual([]),
  )
  test.each([
    ['1 April 2027 to 31 March 2028', '2027-04', '2028-03'],
    ['September to June 2028', '2027-09', '2028-06'],
  ])('the period %s', (text, from, to) => expect(englishPeriod(text)).toMatchObject({ from, to }))
  test.each([
    ['Fire drill, 3 monthly', 'quarter'],
    ['six-monthly audit', 'half-year'],
    ['every three months', 'quarter'],
    ['twice a month', 'month'],
    ['Hold 3 monthly meetings', 'month'],
    ['Inspect the boiler 4 monthly', undefined],
  ])('%s', (text, every) => expect(frequencyIn(text)?.every).toBe(every))
})
