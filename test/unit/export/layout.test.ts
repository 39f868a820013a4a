import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { hasCompactHead } from '#shared/documents/export/compactHead.ts'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'
import { pageSectionsOf } from '#shared/documents/export/pages.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { blocksOfDocument } from '#shared/reading/inputs/textToBlocks.ts'
import { renderDocument, renderPlan } from '#shared/reading/paper/render.ts'
import type { RenderedBlock } from '#shared/reading/render/tree.ts'
import { blockText, mayStartPage, walk } from '#shared/reading/render/walk.ts'
import { freeze, frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { redline } from '#shared/record/adoption/redline.ts'
import { copyContent } from '#shared/text/copyContent.ts'
import { FRONT } from '#shared/text/schema.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { draftNextYear } from '#shared/plugins/year/nextYear/draft.ts'
import { cell, docOfNodes, node, row } from '../../fixtures/formattedPlan.ts'
import { NOTICE_DOCX, paragraph, run, section, table, wordFile } from '../../fixtures/noticeDocx.ts'
import { PLAN } from '../../fixtures/review/plan.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'
import { testId } from '../../harness/ids.ts'
import { testSealing } from '../../harness/stamping.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'

const textOf = (block: RenderedBlock): string => ('runs' in block ? blockText(block) : block.type)

function layoutOf(doc: Y.Doc) {
  const { letterhead, documentNumber, blocks } = renderDocument(doc)
  const runs = [...walk(blocks)].flatMap((block) => ('runs' in block ? block.runs : []))
  return {
    letterhead,
    documentNumber,
    title: blocks.map(textOf)[0],
    pages: blocks.flatMap((block) =>
      mayStartPage(block) && block.page ? `${block.page} ${textOf(block)}` : [],
    ),
    percents: blocks.flatMap((block) =>
      block.type === 'table' ? [block.widths?.map((share) => Math.round(share / 10))] : [],
    ),
    red: runs.filter(({ red }) => red).map(({ text }) => text),
    raised: runs.filter(({ superscript }) => superscript).map(({ text }) => text),
  }
}

const LAYOUT = {
  letterhead: '云溪中学工会文件',
  documentNumber: '云中工〔2027〕4号',
  title: '关于印发2027年上半年\n工会活动安排的通知',
  pages: ['landscape 附件1', 'portrait 附件2'],
  percents: [
    [10, 70, 20],
    [6, 17, 35, 10, 13, 19],
  ],
  red: ['请按时报名', '需三家比价'],
  raised: ['2'],
}
const notice = (): Y.Doc => importDoc(NOTICE_DOCX)

async function importHtml(html: Uint8Array | string): Promise<Y.Doc> {
  const read = await readInput(Buffer.from(html), 'plan.html', TextDecoder)
  if (!read.ok) throw new Error(read.why)
  const { front, blocks } = blocksOfDocument(read.document, testId)
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return doc
}

describe('a notice with a red head and a landscape attachment', () => {
  test('is imported with its layout, and its red head names the organisation', () => {
    expect(layoutOf(notice())).toEqual(LAYOUT)
    expect(renderPlan(notice()).plan.organisation).toBe('云溪中学工会')
  })

  test('keeps it through Word, a save by another program, JSON and HTML', async () => {
    const { bytes } = await exportDoc(notice(), 'docx')
    const saved = editPart(bytes, (xml) => `${xml}\n`)
    const json = (await exportDoc(notice(), 'json')).bytes
    for (const file of [bytes, saved, json]) expect(layoutOf(importDoc(file))).toEqual(LAYOUT)
    expect(layoutOf(await importHtml((await exportDoc(notice(), 'html')).bytes))).toEqual(LAYOUT)
  })

  test('has no empty paragraph for a section break, which could fill a page', async () => {
    const xml = zipEntry((await exportDoc(notice(), 'docx')).bytes, 'word/document.xml')
    expect(xml.match(/w:orient="\w+"/gu)).toEqual(
      ['portrait', 'landscape', 'portrait'].map((one) => `w:orient="${one}"`),
    )
    expect(xml).not.toContain('<w:pPr><w:sectPr')
  })

  test('gives up the blank lines of its red head only to stay on one page', () => {
    const [first = { orientation: 'portrait', blocks: [] }] = pageSectionsOf(renderDocument(notice()).blocks)
    const texts = [first.blocks.slice(0, 3), first.blocks, [...first.blocks, ...first.blocks]]
    expect(texts.map((blocks) => hasCompactHead({ ...first, blocks }))).toEqual([false, true, false])
  })

  test('is unchanged to a Word review, which still finds an edit', async () => {
    const plan = new ReviewedPlan(notice(), false)
    const { bytes } = await exportPlan(
      { id: PLAN, sealing: testSealing(), doc: plan.doc, now: new Date(0) },
      'docx',
    )
    expect(plan.import(bytes)).toEqual([])
    plan.import(editPart(bytes, (xml) => xml.replace('3200', '3500')))
    expect(plan.acceptAll()).toEqual(['applied'])
    expect([plan.text.includes('3500'), layoutOf(plan.doc)]).toEqual([true, LAYOUT])
  })

  test('verifies, and its code covers the red head', async () => {
    const { bytes, code } = await adoptedDocx(notice(), { letterhead: '别的单位文件' })
    expect(verifyDocx(bytes, TextDecoder, code)).toMatchObject({
      answer: 'same',
      added: [expect.stringContaining('通过')],
    })
    for (const [from, to] of [
      ['〕4号', '〕5号'],
      ['superscript', 'baseline'],
    ] as const)
      expect(
        verifyDocx(
          editPart(bytes, (xml) => xml.replace(from, to)),
          TextDecoder,
          code,
        ).answer,
      ).toBe('differs')
  })

  test('takes a 文号 from the export, instead of a draft’s own or where an adopted plan has none', async () => {
    const documentNumber = '云中工〔2027〕9号'
    const draft = zipEntry((await exportDoc(notice(), 'docx', { documentNumber })).bytes, 'word/document.xml')
    expect(draft.match(/云溪中学工会文件|〕\d号/gu)).toEqual(['云溪中学工会文件', '〕9号'])
    const doc = notice()
    doc.getMap(FRONT).delete('documentNumber')
    const { bytes, code } = await adoptedDocx(doc, { documentNumber })
    expect(verifyDocx(bytes, TextDecoder, code)).toMatchObject({
      answer: 'same',
      added: [documentNumber, expect.any(String)],
    })
    expect(
      redline(frozenPlanOf(doc), frozenPlanOf(notice())).filter(({ kind }) => kind === 'added'),
    ).toMatchObject([{ after: { text: LAYOUT.documentNumber } }])
  })

  test('keeps it in next year’s draft, which asks for the new 文号', () => {
    const { front, nodes, notes } = draftNextYear({ ...copyContent(notice(), ''), progress: null }, 1, testId)
    const doc = new Y.Doc()
    writeBlocks(doc, front, [], nodes)
    expect(layoutOf(doc)).toEqual({
      ...LAYOUT,
      documentNumber: '云中工〔2028〕4号',
      title: LAYOUT.title.replace('2027', '2028'),
    })
    expect(notes[0]).toMatchObject({ kind: 'review', text: '请核对文号' })
  })
})

const BREAK = '<w:r><w:br w:type="page"/></w:r>'
const SCHEDULE = table(
  [2_000, 2_000],
  [
    ['月份', '内容'],
    ['4月', '踏青'],
  ],
)

test.each([
  [paragraph(BREAK) + paragraph('') + paragraph('后记。'), ['portrait 后记。']],
  [paragraph(run('又及。') + BREAK + run('后记。')), ['portrait 后记。']],
  [paragraph('后记。', '<w:pageBreakBefore/>'), ['portrait 后记。']],
  [paragraph(BREAK) + SCHEDULE, ['portrait table']],
  [paragraph(BREAK) + paragraph('四月份：') + paragraph('1.组织踏青。'), ['portrait monthHeading']],
  [paragraph('', section(false)) + paragraph('后记。') + section(false, 'continuous'), []],
  [paragraph('后记。', '<w:pageBreakBefore w:val="0"/>') + paragraph(BREAK), []],
  [SCHEDULE + section(true), ['landscape 分会2027年工作计划']],
])('Word’s page breaks and sections: %#', (rest, pages) => {
  const doc = importDoc(wordFile(paragraph('分会2027年工作计划') + paragraph('一、月度安排') + rest))
  expect(layoutOf(doc).pages).toEqual(pages)
})

test('HTML from Word keeps its sections, widths, red and raised text', async () => {
  const doc = await importHtml(`<html><style>@page WordSection2 {size:841.9pt 595.3pt}</style><body>
    <div class=WordSection1><p>分会2027年工作计划</p><p>扩建至45m<sup>2</sup>，<font color=#C00000>六月完工</font><span style="color:#00f">。</span></p></div>
    <br clear=all style='page-break-before:always'><div class=WordSection2><table>
    <tr><td width=80>月份<td style="width:240pt">内容<tr><td>4月<td>踏青</table></div></body></html>`)
  expect(layoutOf(doc)).toMatchObject({
    pages: ['landscape table'],
    percents: [[20, 80]],
    red: ['六月完工'],
    raised: ['2'],
  })
})

test('a red title or warning is no red head', () => {
  const red = '<w:color w:val="FF0000"/>'
  for (const first of ['分会2027年工作计划', '请勿外传！']) {
    const doc = importDoc(wordFile(paragraph(run(first, red)) + paragraph('今年要办好三件事。')))
    expect(layoutOf(doc)).toMatchObject({ letterhead: undefined, red: [first] })
  }
})

test.each([
  ['区总工会：\n现将计划报上。', ['addressee 区总工会：']],
  ['主要安排如下：\n办好三件事。', []],
  ['办好三件事。\n附件：经费表', ['note 附件：经费表']],
  ['附件：1.经费表\n2.名单\n云溪中学工会\n2027年2月1日', ['numberedNote 附件：1.经费表', 'noteItem 2.名单']],
  ['办好三件事。\n附件：月度安排\n三月份：\n1.组织踏青。', []],
  ['办好三件事。\n附件二\n参赛名单\n名单另发。', ['label 附件二', 'annexTitle 参赛名单']],
])('主送机关 and 附件 are laid out as in GB/T 9704: %j', (text, parts) => {
  const sections = pageSectionsOf(renderDocument(importDoc(`分会2027年工作计划\n${text}`)).blocks)
  const blocks = sections.flatMap((one) => one.blocks)
  expect(
    blocks.flatMap((block) => (block.layout?.part ? `${block.layout.part} ${textOf(block)}` : [])),
  ).toEqual(parts)
  expect(sections).toHaveLength(text.includes('附件二') ? 2 : 1)
})

test('a table without widths gets them from its content, and older widths change no fingerprint', () => {
  const month = cell('4月')
  const task = cell('组织全体会员到郊外踏青并举办摄影比赛')
  const plain = node('table', {}, row(month, task))
  const older = { ...plain, content: [row({ ...month, attrs: { ...month.attrs, colwidth: [300] } }, task)] }
  const [{ blocks } = { blocks: [] }] = pageSectionsOf(renderDocument(docOfNodes([plain])).blocks)
  expect(blocks[0]?.layout?.widths).toEqual([149, 851])
  const frozen = freeze(docOfNodes([older]))
  expect(frozen).toEqual(freeze(docOfNodes([plain])))
  expect(frozen.canonical).not.toMatch(/widths|page|letterhead|documentNumber/u)
})
