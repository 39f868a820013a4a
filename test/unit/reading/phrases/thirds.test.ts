import { describe, expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

/** The items of a plan of these lines. */
const read = (...all: string[]): string[] => itemsOf(['工会活动安排', ...all].join('\n'))

describe('a third of a month labels its tasks', () => {
  test('on a line of its own', () =>
    expect(read('三月', '上旬', '1、例会', '2、女工活动', '中旬', '3、植树', '四月', '1、扫墓')).toEqual([
      '3 early 例会',
      '3 early 女工活动',
      '3 mid 植树',
      '4 扫墓',
    ]))
  test('at the start of a line', () =>
    expect(read('三月', '上旬：例会；女工活动。', '（下旬）提案征集')).toEqual([
      '3 early 例会',
      '3 early 女工活动',
      '3 late 提案征集',
    ]))
})
