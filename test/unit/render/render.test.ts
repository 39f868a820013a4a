import { AlignmentType, Document, Packer, Paragraph, Table, TableCell, TableRow } from 'docx'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { blocksToText } from '#shared/documents/export/text.ts'
import { renderDocument, renderPlan } from '#shared/reading/paper/render.ts'
import { RenderedDocument } from '#shared/reading/render/tree.ts'
import { blockText, walk } from '#shared/reading/render/walk.ts'
import { BODY, FRONT } from '#shared/text/schema.ts'
import {
  cell,
  docOfFile,
  docOfNodes,
  FORMATTED_PLAN,
  FORMATTED_TEXT,
  node,
  paragraph,
  row,
} from '../../fixtures/formattedPlan.ts'
import { fixAttributes, type FixFields } from '../../harness/correcting.ts'

const textBlocks = (doc: Y.Doc) => [...walk(renderDocument(doc).blocks)].filter((block) => 'runs' in block)

test('resolves numbers, month headings and corrections into plain JSON with block ids', () => {
  const doc = docOfNodes(FORMATTED_PLAN)
  const before = Y.encodeStateAsUpdate(doc)
  const rendered = renderDocument(doc)
  expect(blocksToText(rendered.blocks)).toBe(FORMATTED_TEXT)
  expect(rendered.blocks[2]).toMatchObject({ id: FORMATTED_PLAN[2]?.attrs?.['id'], number: '一、' })
  const json = JSON.stringify(rendered)
  expect(JSON.stringify(RenderedDocument.parse(JSON.parse(json)))).toBe(json)
  expect(Y.encodeStateAsUpdate(doc)).toEqual(before)
})

test('the result does not depend on editing history', () => {
  const whole = docOfNodes([node('paragraph', { id: 'a' }, '春游秋游')])
  const edited = docOfNodes([node('paragraph', { id: 'a' }, '春游'), paragraph()])
  const first = edited.getXmlFragment(BODY).get(0) as Y.XmlElement
  first.push([new Y.XmlText('秋游')])
  expect(JSON.stringify(renderDocument(edited))).toBe(JSON.stringify(renderDocument(whole)))
})

test('invalid stored values still render to a valid tree', () => {
  const link = { type: 'link', attrs: { href: 'javascript:alert(1)' } } as const
  const rendered = renderDocument(
    docOfNodes([
      node('seal', {}, '未知'),
      node(
        'heading',
        { id: '"><', level: 9, textAlign: 'left;color:red' },
        { type: 'text', text: '目标', marks: [link] },
      ),
      node('bulletList', {}),
      node('table', {}, row(cell('甲', { rowspan: 5, colspan: -1 }))),
    ]),
  )
  expect(RenderedDocument.parse(rendered).blocks).toMatchObject([
    { id: null, level: 1, number: '一、', align: null, runs: [{ text: '目标' }] },
    { rows: [[{ rowSpan: 1, columnSpan: 1 }]] },
  ])
})

test('a plan without a title line prints its name', () => {
  const doc = docOfNodes([paragraph('正文。')])
  doc.getMap(FRONT).set('title', '工会计划')
  expect(textBlocks(doc).map(blockText)).toEqual(['工会计划', '正文。'])
})

test.each<[string, FixFields & { was?: Partial<FixFields> }, string]>([
  ['王芳带队春游，经费3000元', { owners: ['王芳'], amount: { value: 3000, unit: '元' } }, ''],
  ['春游，经费13000元', { amount: { value: 3000, unit: '元' } }, '（经费：3000元）'],
  ['春游', { amount: { value: 2, valueMax: 3, unit: '万元' } }, '（经费：2—3万元）'],
  ['春游', { owners: ['王芳'], was: { owners: ['李明'] } }, ''],
  ['組織會員活動', { owners: ['王芳', '李明'] }, '（負責人：王芳、李明）'],
  [
    'Spring outing',
    { owners: ['Ann'], amount: { comparator: 'about', value: 90, unit: 'yuan' } },
    ' (Owner: Ann; Budget: about 90 yuan)',
  ],
])('the note after "%s" corrected with %j is "%s"', (text, { was, ...fix }, note) => {
  const doc = docOfNodes([
    node('monthlyItem', { months: '3', ...fixAttributes(fix, [{ owners: was?.owners ?? [] }]) }, text),
  ])
  expect(textBlocks(doc)[0]?.note).toBe(note)
})

test('a printed note is read back as the same owner and amount', () => {
  expect(renderPlan(docOfFile(FORMATTED_TEXT)).plan.monthly[0]).toMatchObject({
    owners: ['王芳'],
    amount: { value: 3000 },
  })
})

test.each([
  ['请遵照执行。/青禾小学工会/2027年1月8日', '青禾小学工会/2027年1月8日'],
  ['请遵照执行。/校工会/校团委/二〇二七年一月/ ', '校工会/校团委/二〇二七年一月'],
  ['请遵照执行。/xx公司工会/20xx年x月x日', 'xx公司工会/20xx年x月x日'],
  ['请遵照执行。/校工会/2027.1.8/附件：名单/陈静', '校工会/2027.1.8'],
  ['请遵照执行。/校工会 2027年1月', '校工会 2027年1月'],
  ['请遵照执行。/工会主席：陈静/2027年1月8日', '工会主席：陈静/2027年1月8日'],
  ['Thank you./Staff Committee/8 January 2027', 'Staff Committee/8 January 2027'],
  ['Thank you./Jo Whitaker, Secretary/8 January 2027', 'Jo Whitaker, Secretary/8 January 2027'],
  ['Thank you./Jo Whitaker/Branch Secretary/January 8, 2027', 'Jo Whitaker/Branch Secretary/January 8, 2027'],
  [
    'Thank you./Yours sincerely,/J. Whitaker (Chair)/Staff Association/8 January 2027',
    'Yours sincerely,/J. Whitaker (Chair)/Staff Association/8 January 2027',
  ],
  ['Thank you./Signed: Jo Whitaker/8 January 2027', 'Signed: Jo Whitaker/8 January 2027'],
  ['Thank you./Treasurer: Dr. Ann Cole/8 January 2027', 'Treasurer: Dr. Ann Cole/8 January 2027'],
  ['Plan./Thanks./8 January 2027', '8 January 2027'],
  ['Plan./Finally, thank you all/8 January 2027', '8 January 2027'],
  ['Plan./Organise Summer Picnic/8 January 2027', '8 January 2027'],
  ['请遵照执行。/陈静/2027年1月8日', '陈静/2027年1月8日'],
  ['请遵照执行。/校工会/工会主席 陈静/2027年1月8日', '校工会/工会主席 陈静/2027年1月8日'],
  ['请遵照执行。/工会主席陈静/2027年1月8日', '工会主席陈静/2027年1月8日'],
  ['请遵照执行。/陳靜（工會主席）/2027年1月8日', '陳靜（工會主席）/2027年1月8日'],
  ['安排如下。/特此通知/2027年1月8日', '2027年1月8日'],
  ['安排如下。/迎新春联欢会/2027年1月8日', '2027年1月8日'],
  ['安排如下。/负责人：陈静/2027年1月8日', '2027年1月8日'],
  ['请遵照执行。/召开工会委员会', ''],
  ['请遵照执行。/材料请交校工会', ''],
  ['请遵照执行。/本计划执行至2027年12月', ''],
  ['请遵照执行。/截止时间：2027年1月8日', ''],
  ['校工会/2027年1月8日/请遵照执行。', ''],
])('the signature of "%s" is "%s"', (lines, signature) => {
  const blocks = textBlocks(docOfNodes(lines.split('/').map((line) => paragraph(line))))
  expect(
    blocks
      .filter(({ align }) => align === 'right')
      .map(blockText)
      .join('/'),
  ).toBe(signature)
})

test('a .docx keeps alignment from paragraphs, styles and cells; a padded signature aligns right', async () => {
  const { CENTER, RIGHT, BOTH, LEFT } = AlignmentType
  const cells = [new Paragraph({ text: '300', alignment: RIGHT }), new Paragraph('元')].map(
    (one) => new TableCell({ children: [one] }),
  )
  const children = [
    new Paragraph({ text: '工会2027年工作计划', alignment: CENTER }),
    new Paragraph(''),
    new Paragraph({ text: '（讨论稿）', style: 'Centred' }),
    new Paragraph({ text: '三月份：', alignment: CENTER }),
    new Paragraph({ text: '1、组织春游。', alignment: BOTH }),
    new Table({ alignment: CENTER, rows: [new TableRow({ children: cells })] }),
    new Paragraph({ text: '          青禾小学工会', alignment: LEFT }),
    new Paragraph('2027年1月8日'),
  ]
  const styles = { paragraphStyles: [{ id: 'Centred', paragraph: { alignment: CENTER } }] }
  const doc = docOfFile(await Packer.toBuffer(new Document({ styles, sections: [{ children }] })))
  expect(textBlocks(doc).map(({ align }) => align)).toEqual([
    'center',
    'center',
    'justify',
    'right',
    null,
    'right',
    'right',
  ])
})

test.each([
  [
    ['年终总结', '召开例会（频次：每月）', '每季度检查食堂', '走访职工'],
    ['十二月份：', '全年：', '其他：'],
  ],
  [
    ['Review the year', 'Meet (Repeats: monthly)'],
    ['December:', 'All year:'],
  ],
  [['年终总结', '每月：召开例会'], ['十二月份：']],
])('items without a month do not print under the month above: %j', (texts, headings) => {
  const items = texts.map((text, index) => ({
    type: 'monthlyItem',
    attrs: { id: `item${index}`, months: index === 0 ? '12' : '' },
    content: [{ type: 'text', text }],
  }))
  const { blocks } = renderDocument(docOfNodes(items))
  expect(blocks.flatMap((block) => (block.type === 'monthHeading' ? block.text : []))).toEqual(headings)
})
