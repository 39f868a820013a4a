import { expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

test('the first of several tasks may stand behind what leads up to them', () =>
  expect(itemsOf('工会活动具体安排如下：三月份登山；五月份拔河。')).toEqual(['3 登山', '5 拔河']))

test('each of several times is told from the one behind them', () =>
  expect(itemsOf('4月、9月各组织一次健步走，12月举办联欢会。')).toEqual([
    '4,9 各组织一次健步走',
    '12 举办联欢会',
  ]))

test('each of two tasks in a clause has its own month', () =>
  expect(itemsOf('★办两项赛事：4月安全知识竞赛、10月职工技能大比武。')).toEqual([
    '4 安全知识竞赛',
    '10 职工技能大比武',
  ]))
