import { strToU8, unzipSync, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { blocksToHtml } from '#shared/documents/export/html.ts'
import { misnumbered } from '#shared/plan/numbering/misnumbered.ts'
import { staleYearIn } from '#shared/plan/check/staleYears.ts'
import { readIndent } from '#shared/reading/inputs/docx/indent.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { RenderedDocument } from '#shared/reading/render/tree.ts'
import { walk } from '#shared/reading/render/walk.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { fullWidthEdits } from '#shared/text/punctuation.ts'
import { nodesOfBlocks } from '#shared/text/toNodes.ts'
import { validateNodes } from '#shared/text/validateNodes.ts'
import { countWords } from '#shared/text/wordCount.ts'
import { cell, docOfFile, docOfNodes, node, paragraph, row } from '../../fixtures/formattedPlan.ts'
import { exportDoc, zipEntry } from '../../harness/exporting.ts'

const fullWidth = (source: string): string =>
  fullWidthEdits(source).reduceRight(
    (all, { from, to, text }) => all.slice(0, from) + text + all.slice(to),
    source,
  )

test.each([
  ['目标:走访,慰问;好吗?好!完成.', '目标：走访，慰问；好吗？好！完成。'],
  ['经费3.5万,人数1,000,时间:4:20.', '经费3.5万，人数1,000，时间：4:20。'],
  ['(1)开展"三八"活动(3月(暂定)),达到95%;', '（1）开展“三八”活动（3月（暂定）），达到95%；'],
  ['1.春游（3月),2人', '1.春游（3月），2人'],
  [
    '见(https://example.org/a?b=1,2),或www.example.org/计划?年=3,谢谢',
    '见（https://example.org/a?b=1,2），或www.example.org/计划?年=3，谢谢',
  ],
  ['发至a.b@example.org,附计划.docx和PPT.', '发至a.b@example.org，附计划.docx和PPT。'],
  ['口号"Work hard, play fair!"很好', '口号“Work hard, play fair!”很好'],
])('full-width punctuation: %s', (source, expected) => {
  expect(fullWidth(source)).toBe(expected)
  expect(fullWidth(expected)).toBe(expected)
})

test.each([
  'Visit members (all), then "report".',
  '由Acme Co., Ltd.承办',
  '等等...再议',
  '一.总则',
  '购买27"显示器',
  '存于D:\\工会',
  '函数f(x)的值',
])('punctuation stays in %s', (text) => expect(fullWidth(text)).toBe(text))

test.each([
  [' \u3000\n', 0],
  ['走访20家，𠮷', 6],
  ['Don’t spend 1,000 yuan.', 4],
])('%j has %i words', (text, count) => expect(countWords(text)).toBe(count))

test.each([
  ['制定2011年活动方案', true],
  ['2010—2011学年', true],
  ['二〇一一年三月', true],
  ['2011.3.1', true],
  ['制定2026年工会工作计划', true],
  ['2026年3月1日', true],
  ['2026年12月20日', false],
  ['总结2026年工作', false],
  ['2021—2030年规划', false],
  ['经费2000元', false],
  ['学习《2018年章程》', false],
  ['自2015年以来', false],
])('in a plan for 2027, %s is stale: %s', (text, isStale) => {
  expect(staleYearIn(text, { from: '2027-01', to: '2027-12', text: null })).toBe(isStale ? text : null)
})

test.each([
  ['1、甲 2、乙 说明 2、丙 3、丁', ['3、', '4、']],
  ['１．甲 ３．乙', ['２．']],
  ['1、甲 (1)乙 ①丙 ②丁 (2)戊 2、己 1、庚 3、4月春游', []],
])('suggests the right numbers for %s', (text, due) => {
  const { front, blocks } = blocksOfDoc(docOfNodes(text.split(' ').map((line) => paragraph(line))))
  expect(misnumbered(front, blocks).map((found) => found.due)).toEqual(due)
})

const marked = (indent: number) =>
  node('paragraph', { indent }, '做好', { type: 'text', text: '慰问。', marks: [{ type: 'highlight' }] })
const formatting = (doc: Y.Doc) =>
  [...walk(RenderedDocument.parse(renderDocument(doc)).blocks)].flatMap((block) =>
    'indent' in block ? [[block.indent, block.runs]] : [],
  )

test('highlight and indent survive JSON, HTML and Word, also when the embedded structure no longer applies', async () => {
  const doc = docOfNodes([
    node('heading', { level: 0 }, '工会2027年工作计划'),
    marked(8),
    node('table', {}, row(node('tableCell', {}, marked(1)), cell('备注'))),
  ])
  const runs = [{ text: '做好' }, { text: '慰问。', highlight: true }]
  const { bytes } = await exportDoc(doc, 'docx')
  const saved = zipSync({
    ...unzipSync(bytes),
    'word/document.xml': strToU8(`${zipEntry(bytes, 'word/document.xml')}\n`),
  })
  for (const file of [bytes, saved, (await exportDoc(doc, 'json')).bytes])
    expect(formatting(docOfFile(file))).toEqual([
      [8, runs],
      [1, runs],
    ])
  expect(blocksToHtml(renderDocument(doc).blocks)).toContain(
    '<p style="margin-left:16em">做好<mark>慰问。</mark></p>',
  )
})

test.each([-1, 9, 1.5, '1;color:red'])('the indent %j is neither imported nor rendered', (indent) => {
  const nodes = [node('paragraph', { indent }, '正文')]
  expect(validateNodes(nodes).invalid).toBe('body[0].attrs.indent')
  expect(formatting(docOfNodes(nodes))).toEqual([])
})

test('Word’s first-line and hanging indents are not read as a left indent', () => {
  const indents: Record<string, string>[] = [
    { firstLine: '640' },
    { left: '420', hanging: '420' },
    { leftChars: '400', left: '840' },
  ]
  expect(indents.map(readIndent)).toEqual([0, 0, 2])
})

test('a row that a merged cell covers entirely stays a row', () => {
  const table = node('table', {}, row(cell('甲', { rowspan: 2 })), row(), row(cell('乙')))
  const [copy] = nodesOfBlocks(blocksOfDoc(docOfNodes([table])).blocks)
  expect(copy?.content?.map(({ content }) => content?.length)).toEqual([1, 0, 1])
})
