import { expect, test } from 'vitest'
import { goalsOf } from '../../../harness/reading.ts'

test.each([
  ['完成盾构掘进320环', [['=', 320, '环']]],
  ['7月底前新增奶牛20头以上', [['>=', 20, '头']]],
  ['安装防火门36樘', [['=', 36, '樘']]],
])('reads the trade-specific unit in %s', (text, read) => expect(goalsOf(text)).toEqual(read))

test.each(['做到4有3无', '组织学习20大', '组织参观铁路18中', '创建5星'])('%s has no goal', (text) =>
  expect(goalsOf(text)).toEqual([]),
)
