import { expect, test, vi } from 'vitest'
import { describeConflict } from '../../../client/features/conflicts/describeConflict.ts'

vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

test.each([
  ['text', null, '30家', '', '30家'],
  ['position', null, '春游', '段落位置', '在“春游”之后'],
  ['attribute', 'months', '7,8', '月份', '7月、8月'],
  ['attribute', 'type', 'monthlyItem', '段落类型', '月度工作'],
  ['attribute', 'level', '2', '标题级别', '二级标题'],
  ['attribute', 'textAlign', 'center', '对齐方式', '居中'],
  ['attribute', 'fixOwners', '{"owners":["赵敏"]}', '更正的内容', '负责人 赵敏'],
  [
    'attribute',
    'fixFigure0',
    '{"figures":[{"value":25,"slot":0,"was":{"value":20,"unit":"家"}}]}',
    '更正的内容',
    '目标值 25家',
  ],
  ['attribute', 'fixOwners', '{broken', '更正的内容', '自动'],
  ['attribute', 'constructor', 'x', '格式或属性', 'x'],
  ['front', 'period', '{"from":"2027-01","to":"2027-06","text":null}', '计划期间', '2027-01 2027-06'],
] as const)('describes a conflict in words: %s, %s, %s', (kind, field, value, subject, ours) => {
  const conflict = { kind, field, base: '', theirs: '', ours: value, before: '', after: '' }
  expect(describeConflict(conflict, 'zh-Hans')).toMatchObject({ subject, ours })
})
