import { expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

test('reads a year right after the dot of a list number', () =>
  expect(itemsOf('1.2026年职工篮球赛于5月20日前完成报名。')).toEqual([
    '5 2026年职工篮球赛于5月20日前完成报名',
  ]))
