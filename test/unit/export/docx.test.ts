import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { strToU8, unzipSync, zipSync } from 'fflate'
import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'
import type { Block } from '#shared/plan/blocks/block.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { STRUCTURE_PART } from '#shared/reading/inputs/docx/structure.ts'
import { visitXml } from '#shared/reading/inputs/docx/xml.ts'
import { textOfFile } from '#shared/reading/inputs/docx/docx.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import type { Remark, Thread } from '#shared/record/threads.ts'
import { anchorOn } from '#shared/text/anchors.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { BODY } from '#shared/text/schema.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { fixOf } from '../../harness/correcting.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'
import { testId } from '../../harness/ids.ts'

const FIXTURES = join(import.meta.dirname, '../../fixtures')
const BODY_PART = 'word/document.xml'

function docWith(...blocks: Partial<Block>[]): Y.Doc {
  const doc = new Y.Doc()
  writeBlocks(
    doc,
    frontOf(doc),
    blocks.map((block) => ({ id: testId(), kind: 'paragraph', text: '', ...block })),
  )
  return doc
}

const word = async (doc: Y.Doc): Promise<Uint8Array> => (await exportDoc(doc, 'docx')).bytes

const html = async (bytes: Uint8Array): Promise<string> =>
  (
    await mammoth.convertToHtml(
      { buffer: Buffer.from(bytes) },
      { styleMap: ['u => u', 'comment-reference => sup'] },
    )
  ).value

const edit = (bytes: Uint8Array, path: string, from: string, to: string): Uint8Array =>
  zipSync({ ...unzipSync(bytes), [path]: strToU8(zipEntry(bytes, path).replace(from, to)) })

/** As saved again by a word processor, after which only the visible document counts. */
const resaved = (bytes: Uint8Array): Uint8Array => edit(bytes, BODY_PART, '<w:body>', '<w:body >')

function printedText(bytes: Uint8Array): string {
  const read = textOfFile(resaved(bytes), TextDecoder)
  return read.ok ? read.document.text : read.why
}

test.each(globSync(['readings/*.txt', 'inputs/*.docx'], { cwd: FIXTURES }))(
  '%s imports again with the same typed plan and document',
  async (name) => {
    const doc = importDoc(readFileSync(join(FIXTURES, name)))
    expect(renderPlan(importDoc(await word(doc)))).toEqual(renderPlan(doc))
  },
)

test.each(globSync('readings/*.txt', { cwd: FIXTURES }))(
  '%s prints every character and number',
  async (name) => {
    const source = readFileSync(join(FIXTURES, name), 'utf8')
    const letters = /[\p{L}\p{N}]/gu
    expect(
      printedText(await word(importDoc(source)))
        .match(letters)
        ?.join(''),
    ).toBe(source.match(letters)?.join(''))
  },
)

test('characters are spaced so that LibreOffice prints the punctuation after a full line', async () => {
  expect(zipEntry(await word(importDoc(SCHOOL_YEAR)), 'word/styles.xml')).toContain('<w:spacing w:val="-6"/>')
})

test('a corrected owner is printed, and all corrections survive the round trip', async () => {
  const fix = fixOf({ owners: ['李红'], part: 'late' })
  const doc = docWith({ kind: 'monthlyItem', months: [3], text: '春游', fix })
  const { bytes, losses } = await exportDoc(doc, 'docx', {
    letterhead: '校工会文件',
    documentNumber: '校工〔2026〕1号',
  })
  expect(await html(bytes)).toBe(
    '<p>校工会文件</p><p>校工〔2026〕1号</p><p>三月份：</p><p>春游（负责人：李红）</p>',
  )
  expect(losses).toEqual(['corrections'])
  expect(renderPlan(importDoc(bytes))).toEqual(renderPlan(doc))
})

test('a file edited in Word imports as edited, and keeps no unencrypted copy of the text', async () => {
  const bytes = edit(await word(importDoc(SCHOOL_YEAR)), BODY_PART, '教工书画展', '摄影展')
  const [actual, expected] = [bytes, SCHOOL_YEAR.replace('教工书画展', '摄影展')].map((source) =>
    JSON.stringify(
      renderPlan(importDoc(source)).plan,
      (key, value: unknown) => (key === 'block' ? null : value),
      1,
    ),
  )
  expect(actual).toBe(expected)
  for (const path of Object.keys(unzipSync(bytes))) expect(zipEntry(bytes, path)).not.toContain('书画展')
})

test.each([
  ['"text":[', '"text":[-1,'],
  ['"version":1', '"version":99'],
  ['</structure>', ''],
])('a structure part with %s changed falls back to the visible text', async (from, to) => {
  const bytes = edit(await word(importDoc(SCHOOL_YEAR)), STRUCTURE_PART, from, to)
  expect(textOfFile(bytes, TextDecoder)).toMatchObject({ document: { text: printedText(bytes) } })
})

test('headings use heading styles, and Word’s automatic numbers match ours, even irregular ones', async () => {
  const headings = [
    [1, '一、'],
    [2, '（一）'],
    [2, '（二）'],
    [1, '二、'],
    [2, '（一）'],
    [1, ''],
    [1, '二、'],
    [2, '（一）'],
    [1, '五、'],
    [1, '陆、'],
  ] as const
  const bytes = await word(
    docWith(...headings.map(([level, number]) => ({ kind: 'heading' as const, level, number, text: '节' }))),
  )
  expect(printedText(bytes).split('\n')).toEqual(headings.map(([, number]) => `${number}节`))
  // mammoth omits automatic numbers, so only the one that Word cannot count is left.
  expect(await html(bytes)).toBe(
    headings.map(([level, number]) => `<h${level}>${number === '陆、' ? number : ''}节</h${level}>`).join(''),
  )
})

test('nested lists keep their own counts', async () => {
  const items = [0, 1, 1, 0, 1].map((depth) => ({
    kind: 'listItem' as const,
    text: '项',
    list: { ordered: true, depth, index: 0 },
  }))
  expect(printedText(await word(docWith(...items)))).toBe('1. 项\n1. 项\n2. 项\n2. 项\n1. 项')
})

test('a table keeps merged cells, repeats its header and fills ragged rows', async () => {
  const cells = [
    { row: 0, column: 0, columns: 3 },
    { row: 1, column: 0, columns: 2, rows: 2 },
    { row: 1, column: 2 },
    { row: 2, column: 2 },
    { row: 3, column: 0 },
  ].map((cell, index) => ({
    kind: 'cell' as const,
    text: `${index}`,
    cell: { table: 0, header: index === 0, ...cell },
  }))
  expect((await html(await word(docWith(...cells)))).replace(/<\/?p>/gu, '')).toBe(
    '<table><thead><tr><th colspan="3">0</th></tr></thead><tbody>' +
      '<tr><td colspan="2" rowspan="2">1</td><td>2</td></tr><tr><td>3</td></tr>' +
      '<tr><td>4</td><td></td><td></td></tr></tbody></table>',
  )
})

test('marks, links and line breaks are kept', async () => {
  const marks = (['bold', 'italic', 'underline', 'strike'] as const).map((name, from) => ({
    name,
    from,
    to: from + 1,
  }))
  const link = { name: 'link', href: 'https://example.org/?a&b', from: 5, to: 6 } as const
  expect(await html(await word(docWith({ text: 'abcd\ne', marks: [...marks, link] })))).toBe(
    '<p><strong>a</strong><em>b</em><u>c</u><s>d</s><br /><a href="https://example.org/?a&amp;b">e</a></p>',
  )
})

test('markup, placeholders and control characters stay text in well-formed XML', async () => {
  const bytes = await word(
    docWith({ kind: 'heading', level: 0, text: '</w:t>&{outline-0}\u0001\uffff' }, { text: 'CURRENT' }),
  )
  expect(await html(bytes)).toBe('<p>&lt;/w:t&gt;&amp;{outline-0}</p><p>CURRENT</p>')
  for (const path of Object.keys(unzipSync(bytes)))
    expect(() => visitXml(zipEntry(bytes, path), { open() {}, close() {}, text() {} })).not.toThrow()
})

test('the page has official margins, page numbers on the outer edge and a right-aligned signature', async () => {
  const bytes = await word(importDoc('工会工作计划\n一、指导思想\n服务职工。\n青杨路小学工会\n2026年1月8日'))
  const body = zipEntry(bytes, BODY_PART)
  const margin = (side: string): number =>
    Math.round(Number(new RegExp(`pgMar[^>]*w:${side}="(\\d+)`).exec(body)?.[1]) / 56.7)
  expect(['top', 'bottom', 'left', 'right'].map(margin)).toEqual([37, 35, 28, 26])
  expect(body.match(/"Signature".*?<w:jc w:val="right"/gu)).toHaveLength(2)
  expect(zipEntry(bytes, 'word/settings.xml')).toContain('<w:evenAndOddHeaders/>')
  expect(zipEntry(bytes, 'word/footer1.xml')).toMatch(/"right".*— .*PAGE.* —/u)
  expect(zipEntry(bytes, 'word/footer2.xml')).toMatch(/"left".*— .*PAGE.* —/u)
})

const remark = (text: string): Remark => ({
  id: EventId.parse('e'.repeat(22)),
  author: UserId.parse('u'.repeat(22)),
  at: 0,
  text,
})

test('comments are exported only on request, anchored, with replies and orphans', async () => {
  const doc = docWith(
    { text: '前言' },
    { kind: 'cell', text: '三月\n组织春游活动', cell: { table: 0, row: 0, column: 0, header: false } },
    { text: '举办晚会' },
  )
  const thread = (passage: number, text: string, replies: Remark[]): Thread => ({
    ...remark(text),
    replies,
    resolved: false,
    anchor: anchorOn(passagesOfDoc(doc), { from: { passage, offset: 2 }, to: { passage, offset: 4 } }),
  })
  const threads = [thread(2, '去哪里？', [remark('南湖')]), thread(3, '太贵', [])]
  doc.getXmlFragment(BODY).delete(2)
  const now = new Date(0)
  const source = {
    id: 'plan',
    doc,
    now,
    discussion: { threads, byline: () => ({ author: '王敏', date: now }) },
  }

  const plain = await exportPlan(source, 'docx')
  expect(plain.losses).toEqual(['comments'])
  expect(zipEntry(plain.bytes, 'word/comments.xml')).not.toContain('南湖')

  const { bytes, losses } = await exportPlan(source, 'docx', { comments: true })
  expect(losses).toEqual([])
  expect(await html(bytes)).toMatch(/原文已删除：晚会.*太贵.*去哪里？.*南湖/u)
  const marked = /RangeStart w:id="0"\/>(.*)<w:commentRangeEnd w:id="0"/u.exec(zipEntry(bytes, BODY_PART))
  expect(marked?.[1]?.replace(/<[^>]+>/gu, '')).toBe('春游')
  expect(zipEntry(bytes, 'word/comments.xml')).toContain('w:author="王敏"')
  expect(zipEntry(bytes, 'word/commentsExtended.xml').match(/paraIdParent/gu)).toHaveLength(1)

  const resolved = threads.map((one) => ({ ...one, replies: [], resolved: true }))
  const discussion = { ...source.discussion, threads: resolved }
  const file = await exportPlan({ ...source, discussion }, 'docx', {
    comments: true,
    timeZone: 'Asia/Shanghai',
  })
  expect(zipEntry(file.bytes, 'word/commentsExtended.xml').match(/done="1"|paraIdParent/gu)).toEqual([
    'done="1"',
    'done="1"',
  ])
  expect(zipEntry(file.bytes, 'word/comments.xml')).toContain('w:date="1970-01-01T08:00:00Z"')
})

test('a suggestion’s comment gives the new wording, with its whole figure', async () => {
  const doc = docWith({ text: '全年慰问经费8000元。' })
  const anchor = anchorOn(passagesOfDoc(doc), {
    from: { passage: 0, offset: 6 },
    to: { passage: 0, offset: 7 },
  })
  const threads = [{ ...remark('太多'), suggestion: '7', anchor, replies: [], resolved: false }]
  const now = new Date(0)
  const discussion = { threads, byline: () => ({ author: '王敏', date: now }) }
  const { bytes } = await exportPlan({ id: 'plan', doc, now, discussion }, 'docx', { comments: true })
  expect(await html(bytes)).toMatch(/建议改为“7000元”.*太多/u)
})
