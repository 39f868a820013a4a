import { expect, test } from 'vitest'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'
import { WordBody } from '#shared/documents/review/wordBody.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { cell, docOfNodes, node, paragraph, row } from '../../fixtures/formattedPlan.ts'
import { PLAN } from '../../fixtures/review/plan.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { importDoc, zipEntry } from '../../harness/exporting.ts'
import { testSealing } from '../../harness/stamping.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'

const weeks = (count: number): string[] => Array.from({ length: count }, (_, index) => `第${index + 1}周`)

const scheduleOf = (count: number) =>
  docOfNodes([
    paragraph('举办棋赛的值班安排'),
    node(
      'table',
      {},
      row(cell('部门'), cell('全年', { colspan: count })),
      row(cell('办公室'), ...weeks(count).map((week) => cell(week))),
    ),
    node('table', {}, row(cell('联系人'), cell('林芳'))),
  ])

const write = (doc = scheduleOf(70)) =>
  exportPlan({ id: PLAN, sealing: testSealing(), doc, now: new Date(0) }, 'docx')

test('a table of more than 63 columns is split, repeats its first column, and says so', async () => {
  const doc = scheduleOf(70)
  const { bytes, losses } = await write(doc)
  const tables = new WordBody(zipEntry(bytes, 'word/document.xml')).blocks.filter(({ rows }) => rows)
  expect(tables.map(({ text }) => text.split('\t'))).toEqual([
    ['部门', '全年', '办公室', ...weeks(35)],
    ['部门', '全年', '办公室', ...weeks(70).slice(35)],
    ['联系人', '林芳'],
  ])
  expect(losses).toEqual(['wide-tables'])
  expect((await write(scheduleOf(62))).losses).toEqual([])
  expect(renderDocument(importDoc(bytes))).toEqual(renderDocument(doc))
  expect(verifyDocx((await adoptedDocx(doc)).bytes, TextDecoder).answer).toBe('same')
})

test('a review of a split table gives a comment, and the next table still gives suggestions', async () => {
  const plan = new ReviewedPlan(scheduleOf(70))
  const { bytes } = await write(plan.doc)
  expect(plan.import(bytes)).toEqual([])
  expect(
    plan.import(editPart(bytes, (xml) => xml.replace('第70周', '末周').replace('林芳', '周平'))),
  ).toHaveLength(2)
  plan.acceptAll()
  expect(plan.text).toMatch(/第70周.*周平/su)
})
