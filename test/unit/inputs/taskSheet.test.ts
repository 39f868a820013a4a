/** The separate task table, imported again. */
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { SHEET_GROUPINGS, type SheetGrouping } from '#shared/documents/export/formats.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { Text } from '#shared/writing/change/change.ts'
import { importPlan } from '#shared/writing/import/importPlan.ts'
import { costedDoc } from '../../fixtures/costedPlan.ts'
import { exportDoc, importDoc } from '../../harness/exporting.ts'
import { testId } from '../../harness/ids.ts'

const CHINESE = `东湖小学工会2027年工作计划
一、工作目标
1、发展新会员（目标：30人；完成时限：6月底；负责人：王芳；经费：500元）
2、会员入会率达到95%。
二、月度安排
三月份：
1、慰问女职工40人（负责人：王芳；经费：100元×40人）
2、召开职工大会（负责人：李明、陈静；经费：约200元）
九月份：
1、举办讲座3场（时间：9月10日）
三、经费预算
本计划总预算为9000元。
1、办公费500元
2、培训费800元`

const ENGLISH = `Garden Club Plan 2027
Goals
1. Recruit 25 members by June (Owner: Nina)
2. Hold 4 workshops and achieve 90% attendance
Schedule
April:
1. Plant sale (Owner: Omar; Budget: £120.50)
October:
1. Seed swap (Budget: €40)
Budget
Insurance: £210`

async function reimported(doc: Y.Doc, group: SheetGrouping, format: 'xlsx' | 'docx' = 'xlsx'): Promise<Text> {
  const { bytes, name } = await exportDoc(doc, format, { report: 'tasks', group })
  const read = await readInput(bytes, name, TextDecoder)
  if (!read.ok) throw new Error(read.why)
  return importPlan(read.document, testId)
}

function summary({ front, blocks }: Text): unknown {
  const plan = readPlan(front, blocks)
  const { rows, costs, totals, stated, combination } = taskTableOf(plan, blocks)
  const listed = rows.map(({ kind, cells: { title, target, time, owners }, cost }) =>
    [kind, title, target, time, owners, cost?.value].join('|'),
  )
  return {
    title: plan.title,
    rows: listed.toSorted(),
    costs: costs.map(({ title, amount }) => [title, amount.value]),
    totals: totals.map(({ value, unit }) => [value, unit]),
    stated: stated?.value,
    combination,
  }
}

test.each(SHEET_GROUPINGS)('grouped by %s, it gives the same rows and total', async (group) => {
  for (const source of [CHINESE, ENGLISH]) {
    const doc = importDoc(source)
    expect(summary(await reimported(doc, group))).toEqual(summary(blocksOfDoc(doc)))
  }
})

test.each(['added', 'included', 'undecided'] as const)(
  'tasks’ costs that are %s stay so',
  async (combination) => {
    const doc = costedDoc(combination)
    expect(summary(await reimported(doc, 'month'))).toEqual(summary(blocksOfDoc(doc)))
  },
)

test('the same table in Word gives them too', async () => {
  const doc = importDoc(CHINESE)
  expect(summary(await reimported(doc, 'month', 'docx'))).toEqual(summary(blocksOfDoc(doc)))
})
