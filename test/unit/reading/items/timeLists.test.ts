import { expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

test('reads the first task after an introduction', () =>
  expect(itemsOf('工会活动具体安排如下：三月份登山；五月份拔河。')).toEqual(['3 登山', '5 拔河']))

test('separates months with 各一次 from a later month', () =>
  expect(itemsOf('4月、9月各组织一次健步走，12月举办联欢会。')).toEqual([
    '4,9 各组织一次健步走',
    '12 举办联欢会',
  ]))

test('pairs each month in a list with its task', () =>
  expect(itemsOf('★办两项赛事：4月安全知识竞赛、10月职工技能大比武。')).toEqual([
    '4 安全知识竞赛',
    '10 职工技能大比武',
  ]))
