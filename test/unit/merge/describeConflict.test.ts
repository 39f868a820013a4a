import { expect, test, vi } from 'vitest'
import { describeConflict } from '../../../client/features/conflicts/describeConflict.ts'
import { documentsOf } from '../../harness/merge/prose.ts'
import { threeWay } from '../../harness/merge/replicas.ts'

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
  ['front', 'period', '{"from":"2027-01","to":"2027-06","text":null}', '计划期间', '2027年1—6月'],
] as const)('describes a conflict in words: %s, %s, %s', (kind, field, value, subject, ours) => {
  const conflict = { kind, field, base: '', theirs: '', ours: value, before: '', after: '' }
  expect(describeConflict(conflict, 'zh-Hans')).toMatchObject({ subject, ours })
})

test.each([
  ['经费', '，由工会列支。', '经费', '，由工会列支。'],
  [
    '为丰富广大教职工的业余文化生活，全年安排活动经费',
    '，由校工会在年度预算中统一列支并且按季度公示。',
    '…的业余文化生活，全年安排活动经费',
    '，由校工会在年度预算中统一列支并…',
  ],
])('marks where the sentence around a conflict is cut: %s', (start, end, before, after) => {
  const text = (sum: string): string[] => [start + sum + end]
  const { conflicts } = threeWay(...documentsOf(text('300元'), text('500元'), text('800元')))
  expect(conflicts.map((conflict) => describeConflict(conflict, 'zh-Hans'))).toMatchObject([
    { before, after },
  ])
})
