import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeUtf8 } from 'lib0/string'
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { meetingSectionsOf } from '../../../client/features/meeting/sections.ts'
import { exportPlan, FrozenFieldsError } from '#shared/documents/export/exportPlan.ts'
import { columnShares, pageSectionsOf } from '#shared/documents/export/pages.ts'
import { withPrintedRanges } from '#shared/documents/export/printedRanges.ts'
import { blocksToText } from '#shared/documents/export/text.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import type { FieldPlacement } from '#shared/plan/blocks/block.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { freeze, frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { redline } from '#shared/record/adoption/redline.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { FRONT } from '#shared/text/roots.ts'
import { docOfNodes, node } from '../../fixtures/formattedPlan.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { adopt } from '../../harness/adoption.ts'
import { gongni } from '../../harness/command.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'
import { TestApp } from '../../harness/testApp.ts'
import { editPart } from '../../harness/wordReview.ts'

const PLAN = `河湾小学工会2027年工作计划
一、工作目标
1、新建2个职工书屋（负责人：李明；经费：6000元），把书送到一线。
二、月度安排
三月份：
1、召开职工大会（负责人：王芳；经费：800元）`

function withSetting(doc: Y.Doc, fields: FieldPlacement = 'annex'): Y.Doc {
  doc.getMap(FRONT).set('fields', fields)
  return doc
}

test('the code covers the annex, and verifying names a changed cell', async () => {
  const doc = importDoc(PLAN)
  const released = freeze(doc).fingerprint
  expect(freeze(withSetting(doc, 'inline')).fingerprint).toBe(released)
  const { bytes, code } = await adoptedDocx(withSetting(doc))
  expect(freeze(doc).fingerprint).not.toBe(released)
  expect(verifyDocx(bytes, TextDecoder, code).answer).toBe('same')
  const changed = editPart(bytes, (xml) => xml.replace('>800<', '>900<'), 'word/document.xml')
  expect(verifyDocx(changed, TextDecoder, code)).toMatchObject({
    answer: 'differs',
    passages: [
      { adopted: '2 | 召开职工大会 | 3月 | 王芳 | 800 | ', found: '2 | 召开职工大会 | 3月 | 王芳 | 900 | ' },
    ],
  })
})

test('Word sets the annex on a page of its own, and bookmarks its columns and rows', async () => {
  const xml = zipEntry((await exportDoc(withSetting(importDoc(PLAN)), 'docx')).bytes, 'word/document.xml')
  expect(xml).toMatch(/附件：任务分解表.*"AttachmentLabel".*"AttachmentTitle".*<w:tblHeader\/>/u)
  expect(xml.match(/<w:sectPr/gu)).toHaveLength(2)
  expect(xml).not.toContain('负责人：')
  const header = ['number', 'title', 'time', 'owners', 'budget', 'notes'].map((column) => `0_${column}`)
  expect(xml.match(/(?<=w:name="_annex_)\w+/gu)).toEqual([...header, '1_number', '2_number', '3_number'])
})

test.each(['md', 'html'] as const)(
  '%s follows the setting, unless the option says otherwise',
  async (format) => {
    const doc = withSetting(importDoc(PLAN))
    const text = async (fields?: FieldPlacement) =>
      decodeUtf8((await exportDoc(doc, format, { fields })).bytes)
    expect(await text()).toMatch(/新建2个职工书屋，把书送到一线。.*任务分解表.*6,800/su)
    expect(await text('inline')).toBe(decodeUtf8((await exportDoc(importDoc(PLAN), format)).bytes))
  },
)

const sheet = async (doc: Y.Doc) => decodeUtf8((await exportDoc(doc, 'html', { report: 'tasks' })).bytes)

test('the separate task table is the same with an annex', async () => {
  const [released, annexed] = [importDoc(PLAN), withSetting(importDoc(PLAN))]
  expect(await sheet(annexed)).toBe(await sheet(released))
})

test('V7: a frozen plan prints only as it was frozen', async () => {
  const doc = withSetting(importDoc(PLAN))
  const source = { id: 'plan', doc, now: new Date(0), frozen: frozenPlanOf(doc) }
  withSetting(doc, 'inline')
  expect(decodeUtf8((await exportPlan(source, 'md', { fields: 'annex' })).bytes)).toContain('任务分解表')
  await expect(exportPlan(source, 'md', { fields: 'inline' })).rejects.toThrow(FrozenFieldsError)
})

test('the route and the command take `fields`, and explain a refusal', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan(PLAN)
  const run = (source: string, fields: string) =>
    gongni('export', source, '--to', 'md', '-o', '-', '--fields', fields, '--data', app.folder)
  const path = `/plans/${plan}/export/md?fields=annex`
  const draft = await app.hono.request(`/api${path}`, { headers: { cookie: chair.cookie } }, {})
  expect(await draft.text()).toContain('附件：任务分解表')
  const file = join(app.folder, 'plan.txt')
  writeFileSync(file, PLAN)
  expect((await run(file, 'annex')).out).toContain('附件：任务分解表')
  expect(await run(file, 'margin')).toMatchObject({ code: 2, err: expect.stringContaining('--fields') })

  await adopt(chair, plan)
  expect(await chair.send('GET', path)).toMatchObject({ status: 400, body: { invalid: { field: 'fields' } } })
  expect(await run(plan, 'annex')).toMatchObject({ code: 2, err: expect.stringContaining('--fields') })
  expect((await run(plan, 'inline')).out).toContain('（负责人：王芳；经费：800元）')
})

test.each([
  ['把书送到', '把书送到'],
  ['书屋（负责人', '书屋'],
  ['李明', '新建2个职工书屋，把书送到一线。'],
])('a comment on %s is printed on %s', (quote, printed) => {
  const doc = withSetting(importDoc(PLAN))
  const [thread] = blocksOfDoc(doc).blocks.flatMap(({ id, text }) => {
    const at = (offset: number) => ({ block: id, paragraph: 0, offset: text.indexOf(quote) + offset })
    return text.includes(quote) ? { range: { from: at(0), to: at(quote.length) } } : []
  })
  const [moved] = withPrintedRanges(thread ? [thread] : [], renderPlan(doc))
  expect('新建2个职工书屋，把书送到一线。'.slice(moved?.range.from.offset, moved?.range.to.offset)).toBe(
    printed,
  )
})

test('the projector shows the annex as its last section', () => {
  const sections = meetingSectionsOf(renderPlan(importDoc(PLAN), 'annex').document.blocks, [])
  expect(blocksToText(sections.at(-1)?.blocks ?? [])).toMatch(/^附件\n任务分解表\n序号/u)
})

const versionOf = (owner: string) =>
  frozenPlanOf(withSetting(docOfNodes([node('goal', { id: 'a' }, `新建2个职工书屋（负责人：${owner}）`)])))

test('a redline shows a changed field once, in its sentence', () => {
  expect(redline(versionOf('李明'), versionOf('王芳'))).toMatchObject([
    {
      before: { text: '新建2个职工书屋（负责人：李明）' },
      after: { text: '新建2个职工书屋（负责人：王芳）' },
    },
  ])
})

test('Word keeps the annex’s total with its last entry, and has no paragraph after it for a blank page', async () => {
  const xml = zipEntry((await exportDoc(withSetting(importDoc(PLAN)), 'docx')).bytes, 'word/document.xml')
  const rows = xml.match(/<w:tr>.*?<\/w:tr>/gu) ?? []
  expect(rows.map((row) => row.includes('<w:keepNext/>'))).toEqual([false, false, true, true])
  expect(xml.split('</w:tbl>').at(-1)).toMatch(/^<w:sectPr/u)
})

/** The widths of an annex's columns, in em of a portrait page. */
function annexWidths(text: string, ems = 36.8): number[] {
  const table = renderPlan(importDoc(text), 'annex').document.blocks.findLast((one) => one.type === 'table')
  return table ? columnShares(table).map((share) => (share * ems) / 1000) : []
}

test('the annex gives its titles the room that mostly empty columns do not need', () => {
  const items = Array.from(
    { length: 9 },
    (_, at) => `${at + 1}、走访一线班组，听取职工对食堂、宿舍和班车的意见`,
  )
  const [, title] = annexWidths(
    [
      '2027年工作计划\n一、月度安排\n三月份：',
      ...items,
      '10、春游（负责人：办公室、女工委；经费：100元×40人）',
    ].join('\n'),
  )
  expect(title).toBeGreaterThan(14)
})

test('the annex breaks no name', () => {
  const [, , , owners] = annexWidths(
    'Plan 2027\nSchedule\nMarch\n- Visit every flat and ask about damp, heating and the bins (Owner: Mohammedali)',
    45,
  )
  expect(owners).toBeGreaterThan(7.5)
})

test('a note of a few words gets lines of five characters', () => {
  const items = Array.from({ length: 9 }, (_, at) => `${at + 1}、走访一线班组，听取职工对食堂和班车的意见`)
  const text = ['2027年工作计划\n一、月度安排\n三月份：', ...items, '10、咨询（经费：300元/人）'].join('\n')
  expect(annexWidths(text).at(-1)).toBeGreaterThan(6)
})

test('an English annex with targets is set in landscape, and its titles get over a third of it', () => {
  const doc = importDoc(`Plan 2027
Goals
- Grow the branch from 420 members (Target: 550 members; Owner: Branch Secretary; Due: the end of the year)
Schedule
March
- Maureen will run a recruitment stall in the canteen on both of the open days (Budget: £1,250)`)
  const { blocks } = renderPlan(doc, 'annex').document
  const { orientation, blocks: annex = [] } = pageSectionsOf(blocks).at(-1) ?? {}
  const widths = annex.at(-1)?.layout?.widths ?? []
  expect([orientation, widths.length]).toEqual(['landscape', 7])
  expect(widths[1]).toBeGreaterThan(333)
})

test('a long note beside the total leaves the short headings on one line', () => {
  const [, title = 0, , , owners, , notes = 0] = annexWidths(
    '2027年工作计划\n一、工作目标\n1、发展会员（目标：不少于30人；负责人：王芳）\n二、经费预算\n1、订阅报刊：约15800元\n另有上级补助5000元。',
  )
  expect(owners).toBeGreaterThan(4.1)
  expect(title).toBeGreaterThan(notes - 0.1)
})
