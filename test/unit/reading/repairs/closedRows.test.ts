import { describe, expect, test } from 'vitest'
import { itemsOf, planOf } from '../../../harness/reading.ts'

const row = (...cells: string[]): string => cells.map((cell) => `${cell} |\n`).join('')

describe('one cell per line, with rows closed by a line of bars', () => {
  const text = `${row('Goal 1: Stronger committees')}||||
${row('Action Steps', 'Target Completion Date', 'Person(s) Responsible', 'Outcomes')}|
${row('1A.1', 'Name the chairs', 'Annually in June', 'President')}|
${row('1A.2', 'Revise the rules', 'June 2026 and November 2026', 'Secretary, President')}|
${row('Objective 1B:', 'Say what is expected')}|||
${row('1B.1', 'Train the chairs', 'April 2027', 'Treasurer')}|`
  test('reads the rows', () =>
    expect(itemsOf(text)).toEqual(['6 year Name the chairs', '6,11 Revise the rules', '4 Train the chairs']))
  test('reads the owners', () =>
    expect(planOf(text).monthly.map(({ owner }) => owner)).toEqual([
      'President',
      'Secretary, President',
      'Treasurer',
    ]))
  test('ignores such lines when they are not a schedule', () =>
    expect(itemsOf('甲 |\n|\n乙 |\n|\n丙 |\n|')).toEqual([]))
})
