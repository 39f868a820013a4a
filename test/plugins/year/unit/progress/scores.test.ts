import { describe, expect, test } from 'vitest'
import { scoreTable } from '#shared/plugins/year/export/scoreTable.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import { rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { INITIAL_STATE, reduce } from '#shared/record/reduce.ts'
import type { SubjectEventBody } from '#shared/record/subjects.ts'
import { baselineOf, eventId, reported, userId, versionOf, YEAR_PLAN } from '../../../../harness/progress.ts'
import { importDoc } from '../../../../harness/exporting.ts'

function progressOf(baseline: Baseline, ...bodies: SubjectEventBody[]) {
  const events = bodies.map((body, index) => ({ id: eventId(index), author: userId(0), at: index, body }))
  return rollUp(baseline, reduce(INITIAL_STATE, events).progress, [])
}
const sheetOf = (baseline: Baseline, ...bodies: SubjectEventBody[]) => progressOf(baseline, ...bodies).scores
const rowsOf = (baseline: Baseline) =>
  sheetOf(baseline)?.rows.map(({ group, text, points }) => `${group}|${text}|${points}`)
const self = (row: string, value: number) => ({ kind: 'score-entered', row, column: 'self', value }) as const

const PROSE = `教工小家创建方案
一、创建目标
把小家办成教师愿意来的地方。
二、创建方法
1、边学边建。
2、以评促建。
三、创建内容
（一）组织健全
1、按期换届。
2、台账齐全。
（二）阵地实用
活动室每天有人打理。
四、实施步骤
1、动员。
2、自查。
`

describe('reading', () => {
  test('a scheme without points gives its criteria under their headings, sharing 100', () => {
    expect(rowsOf(baselineOf(PROSE))).toEqual([
      '（一）组织健全|按期换届。|34',
      '（一）组织健全|台账齐全。|33',
      '（二）阵地实用|活动室每天有人打理。|33',
    ])
  })

  test.each([
    ['一、组织（30分）\n1、换届（10分）。\n2、台账（20分）。', ['一、组织|换届。|10', '一、组织|台账。|20']],
    ['一、组织（25分）\n1、换届。\n2、台账。', ['一、组织|换届。|13', '一、组织|台账。|12']],
    ['一、阵地（70分）\n设有活动室。', ['|阵地\n设有活动室。|70']],
    ['一、組織\n1、換屆，計10分。\n2、台帳【滿分２０分】', ['一、組織|換屆。|10', '一、組織|台帳|20']],
    [
      '一、组织\n换届（4分）；台账（6分，缺一项扣2分）。',
      ['一、组织|换届|4', '一、组织|台账（缺一项扣2分）。|6'],
    ],
    [
      '一、标准\n实行百分制（100分），90分以上为优秀。\n1、有制度，分值：60\n2、有活动：40分。迟到，扣2分。',
      ['一、标准|有制度|60', '一、标准|有活动。迟到，扣2分。|40'],
    ],
    [
      '一、标准\n1、经费管理要规范，做到以下两点（9分）：\n（1）有预算（4分）。\n（2）有审查（5分）。',
      [/经费.*\|有预算。\|4/u, /经费.*\|有审查。\|5/u],
    ],
  ])('points in %j', (text, rows) => {
    expect(rowsOf(baselineOf(`职工之家考核方案\n${text}\n`))).toEqual(
      rows.map((row) => (typeof row === 'string' ? row : expect.stringMatching(row))),
    )
  })

  test.each([
    [
      '| 项目 | 分值 |\n| --- | --- |\n| 换届 | 40 |\n| 台账 | 60 |\n| 合计 | 100 |',
      ['一、标准|换届|40', '一、标准|台账|60'],
    ],
    [
      '| 序号 | 项目 | 考核内容 | 标准分 | 评分办法 | 自评 |\n|---|---|---|---|---|---|\n| 1 | 组织（30分） | 换届 | 10 | 缺一次扣2分 | |\n| 2 | | 台账 | 20 | | |\n| 3 | 阵地 | 有活动室 | 70分 | | |',
      ['组织|换届|10', '组织|台账|20', '阵地|有活动室|70'],
    ],
    [
      '| 类别 | 创建标准 |\n| --- | --- |\n| 组织 | 换届 |\n| 阵地 | 有活动室 |',
      ['组织|换届|50', '阵地|有活动室|50'],
    ],
  ])('the table %j', (table, rows) => {
    const doc = importDoc(`# 职工之家建设方案\n\n## 一、标准\n\n${table}\n`)
    expect(rowsOf(buildBaseline({ ...versionOf(''), frozen: parseFrozen(freeze(doc).canonical) }))).toEqual(
      rows,
    )
  })

  test.each(['测评达到 90分。\n满意度80-90分。', '优秀：90分。\n合格：60分。', '获奖的另加（2分）。'])(
    '%j states no criterion',
    (text) =>
      expect(rowsOf(baselineOf(`${PROSE}五、考核验收\n${text}\n`))).toEqual(rowsOf(baselineOf(PROSE))),
  )

  test('a scheme of goals and months is scored on those, and a yearly plan is not scored', () => {
    const sheet = sheetOf(baselineOf(YEAR_PLAN.replace('工会工作计划', '职工之家建设方案')))
    expect(sheet?.rows.map(({ points }) => points)).toEqual([13, 13, 13, 13, 12, 12, 12, 12])
    expect(sheetOf(baselineOf(YEAR_PLAN))).toBeNull()
  })
})

test.each(['职工之家考核办法', '工会工作考评细则'])('a first line %s is the title of a scheme', (title) => {
  expect(rowsOf(baselineOf(`${title}\n1、按期换届（40分）\n2、账目公开（60分）`))).toHaveLength(2)
})

test('scores on the rows that released versions read keep counting, until the chair removes those rows', () => {
  const baseline = baselineOf(PROSE)
  const old = baseline.criteria.filter(({ key }) => key.startsWith('s')).map(({ key }) => key)
  expect(old).toContain('s0.b2.0')
  const scored = self('s0.b2.0', 20)
  const sheet = sheetOf(baseline, scored)
  expect(sheet?.rows.map(({ key }) => key)).toEqual(old)
  expect(sheet?.total).toEqual({ points: 100, self: 20, review: null })
  const removals = old.map((row) => ({ kind: 'criterion-changed', row, removed: true }) as const)
  expect(sheetOf(baseline, scored, ...removals)).toMatchObject({
    rows: { length: 3 },
    removed: [{ self: 20 }],
    total: { points: 100, self: null },
  })
})

test('a score follows its criterion through amendments that reword it or add points', () => {
  const scored = self(baselineOf(PROSE).criteria[0]?.key ?? '', 8)
  for (const wording of ['到期就换届', '按期换届（10分）'])
    expect(sheetOf(baselineOf(PROSE, PROSE.replace('按期换届', wording)), scored)?.rows[0]?.self).toBe(8)
})

test('edits, reasons and evidence reach the exported table', () => {
  const baseline = baselineOf(PROSE)
  const [first = '', second = ''] = baseline.criteria.map(({ key }) => key)
  const progress = progressOf(
    baseline,
    reported({ note: '换届大会', spent: 0 }),
    { kind: 'criterion-added', text: '有女工委', group: '（一）组织健全', points: 5 },
    { kind: 'criterion-changed', row: first, text: '换届及时' },
    { kind: 'criterion-changed', row: second, removed: true },
    self(first, 30),
    { kind: 'score-explained', row: first, reason: '晚了一个月' },
    { kind: 'score-explained', row: first, reports: [eventId(0)] },
    { kind: 'score-entered', row: eventId(1), column: 'review', value: 5 },
  )
  expect(scoreTable(progress)).toMatchObject({
    summary: ['教工小家创建方案', '已删除的项目：台账齐全。'],
    columns: ['类别', '项目', '分值', '自评', '考评（单位代录）', '扣分原因', '佐证材料'],
    rows: [
      ['（一）组织健全', '换届及时', 34, 30, '', '自评：晚了一个月', '3月8日 · 换届大会'],
      ['（一）组织健全', '有女工委', 5, '', 5, '', ''],
      ['（二）阵地实用', '活动室每天有人打理。', 33, '', '', '', ''],
      ['', '合计（自评：仅 1/3 项，非总分；考评：仅 1/3 项，非总分）', 72, 30, 5, '', ''],
    ],
  })
})
