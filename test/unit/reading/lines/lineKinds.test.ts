import { expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

test('page footers and running headers do not interrupt a month', () =>
  expect(
    itemsOf(
      '柳湾中学工会\n年度工作计划\n一、安排\n五月\n1、评优。\n第 1 页 共 2 页\n柳湾中学工会\n2、植树。\n— 2 —\n3、体检。',
    ),
  ).toEqual(['5 评优', '5 植树', '5 体检']))

test('a task repeated in several months is not a running header', () =>
  expect(itemsOf('某校工会工作计划\n1月\n召开委员会\n慰问病号\n3月\n召开委员会\n6月\n召开委员会')).toEqual([
    '1 召开委员会',
    '1 慰问病号',
    '3 召开委员会',
    '6 召开委员会',
  ]))
