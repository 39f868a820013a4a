import { describe, expect, test } from 'vitest'
import { itemsOf, planOf } from '../../../harness/reading.ts'

describe('a heading for recurring work', () => {
  test('gives its list a recurrence', () =>
    expect(
      itemsOf('三月份\n1、召开大会\n每月工作：\n1、更新公开栏\n2、每周一例会\n二、每周工作\n1、值班巡查'),
    ).toEqual(['3 召开大会', ' month 更新公开栏', ' week 每周一例会', ' week 值班巡查']))
  test('is read in English', () =>
    expect(
      itemsOf('Tasks to Be Done Each Month\n- Attend meetings\n- Update the website\nMay\nHold elections'),
    ).toEqual([' month Attend meetings', ' month Update the website', '5 Hold elections']))
  test.each([
    ['每月工作安排\n1、三月：走访', ['3 走访']],
    ['二、每月活动\n积极参加上级的活动。', []],
    ['每周工作：\n1、值班\n本会共有三个小组。\n2、合唱', [' week 值班']],
  ])('%s', (text, expected) => expect(itemsOf(text)).toEqual(expected))
  test('keeps figures in its list from being goals', () =>
    expect(planOf('一、每月工作\n1、组织检查2次').goals).toEqual([]))
})

test('a bulleted frequency applies to the bullets after it', () =>
  expect(
    itemsOf(
      'Officer tasks\n- President\n- Monthly\n- Write an article\n- Set the agenda\n- Annually\n- Report on the year\n- Quarterly\n- Run a contest',
    ),
  ).toEqual([' month Write an article', ' month Set the agenda', ' quarter Run a contest']))
