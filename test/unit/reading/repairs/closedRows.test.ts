import { describe, expect, test } from 'vitest'
import { itemsOf, planOf } from '../../../harness/reading.ts'

const row = (...cells: string[]): string => cells.map((cell) => `${cell} |\n`).join('')

describe('cells on lines of their own, each row closed by the bars of its empty cells', () => {
  const text = `${row('Goal 1: Stronger committees')}||||
${row('Action Steps', 'Target Completion Date', 'Person(s) Responsible', 'Outcomes')}|
${row('1A.1', 'Name the chairs', 'Annually in June', 'President')}|
${row('1A.2', 'Revise the rules', 'June 2026 and November 2026', 'Secretary, President')}|
${row('Objective 1B:', 'Say what is expected')}|||
${row('1B.1', 'Train the chairs', 'April 2027', 'Treasurer')}|`
  test('are rows', () =>
    expect(itemsOf(text)).toEqual(['6 year Name the chairs', '6,11 Revise the rules', '4 Train the chairs']))
  test('with those responsible', () =>
    expect(planOf(text).monthly.map(({ owner }) => owner)).toEqual([
      'President',
      'Secretary, President',
      'Treasurer',
    ]))
  test('lines with bars of no schedule stay lines', () =>
    expect(itemsOf('甲 |\n|\n乙 |\n|\n丙 |\n|')).toEqual([]))
})
