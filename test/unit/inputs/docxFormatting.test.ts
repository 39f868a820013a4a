import { strToU8, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { withoutLines } from '#shared/reading/inputs/collection.ts'
import { textOfFile } from '#shared/reading/inputs/docx/docx.ts'
import { blocksOfDocument } from '#shared/reading/inputs/textToBlocks.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { BODY } from '#shared/text/schema.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { testId } from '../../harness/ids.ts'

const W =
  'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"'
const RELS = `<Relationships><Relationship Id="rId1" Target="https://example.org/a" TargetMode="External"/>
<Relationship Id="rId2" Target="javascript:alert(1)" TargetMode="External"/></Relationships>`
const NUMBERING = `<w:numbering ${W}><w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="decimal"/><w:lvlText w:val="%1、"/></w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>`

const r = (words: string, formatting = ''): string =>
  `<w:r><w:rPr>${formatting}</w:rPr><w:t xml:space="preserve">${words}</w:t></w:r>`
const p = (runs: string, properties = ''): string => `<w:p><w:pPr>${properties}</w:pPr>${runs}</w:p>`
const row = (...cells: string[]): string =>
  `<w:tr>${cells.map((cell) => `<w:tc>${cell}</w:tc>`).join('')}</w:tr>`

const part = (xml: string): Uint8Array => strToU8(`<?xml version="1.0"?>${xml}`)

function documentOf(body: string) {
  const read = textOfFile(
    zipSync({
      'word/document.xml': part(`<w:document ${W}><w:body>${body}</w:body></w:document>`),
      'word/numbering.xml': part(NUMBERING),
      'word/_rels/document.xml.rels': part(RELS),
    }),
    TextDecoder,
  )
  if (!read.ok) throw new Error(read.why)
  return read.document
}

/** Each block's text, with formatted runs written as `[bold:text]`. */
function formattedLines(document: ReturnType<typeof documentOf>): string[] {
  const { front, blocks } = blocksOfDocument(document, testId)
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  // Formatting changes neither the text nor the goals.
  const stored = blocksOfDoc(doc)
  expect(stored.blocks.map(({ text }) => text)).toEqual(blocks.map(({ text }) => text))
  expect(readPlan(front, stored.blocks).goals).toEqual(readPlan(front, blocks).goals)
  const lines: string[] = []
  const walk = (element: Y.XmlFragment): void => {
    for (const child of element.toArray()) {
      if (child instanceof Y.XmlText)
        lines.push(
          (child.toDelta() as { insert: string; attributes?: Record<string, { href?: string }> }[])
            .map(({ insert, attributes = {} }) => {
              const formatting = Object.entries(attributes).map(([name, { href }]) => href ?? name)
              return formatting.length === 0 ? insert : `[${formatting.sort().join(' ')}:${insert}]`
            })
            .join(''),
        )
      else if (child instanceof Y.XmlElement) walk(child)
    }
  }
  walk(doc.getXmlFragment(BODY))
  return lines
}

const B = '<w:b/>'
const LINK = `<w:hyperlink r:id="rId1">${r('办法', '<w:u w:val="single"/><w:rStyle w:val="a"/>')}</w:hyperlink>`
const FIELD = `<w:r><w:fldChar w:fldCharType="begin"/></w:r><w:r><w:instrText> HYPERLINK "https://example.org/b" </w:instrText></w:r><w:r><w:fldChar w:fldCharType="separate"/></w:r>${r('附表')}<w:r><w:fldChar w:fldCharType="end"/></w:r>${r('。')}`

/** A line with `length` alternations of bold and plain runs. */
const alternating = (length: number) =>
  formattedLines(documentOf(p(Array.from({ length }, () => r('甲', B) + r('乙')).join(''))))[0]

describe('[T13] .docx import keeps inline formatting', () => {
  test('in paragraphs, numbered lists, and hyperlink elements and fields', () =>
    expect(
      formattedLines(
        documentOf(
          p(r('一、', B) + r('工作目标', B)) +
            p(
              r('新发展') + r('会员', B) + r('20名', `${B}<w:i/>`) + r('。', '<w:b w:val="0"/>'),
              '<w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr><w:rPr><w:strike/></w:rPr>',
            ) +
            p(r('见') + LINK + r('与') + FIELD) +
            p(`<w:hyperlink r:id="rId2">${r('不去')}</w:hyperlink>`),
        ),
      ),
    ).toEqual([
      '工作目标',
      '新发展[bold:会员][bold italic:20名]。',
      '见[https://example.org/a:办法]与[https://example.org/b:附表]。',
      '不去',
    ]))

  test('in a table, except the header row’s bold', () =>
    expect(
      formattedLines(
        documentOf(
          `<w:tbl>${row(p(r('月份', B)), p(r('工作', B)))}${row(
            p(r('三月')),
            p(r(' 庆祝') + r('妇女节', B)) + p(r('由') + LINK + r('定')),
          )}</w:tbl>`,
        ),
      ),
    ).toEqual(['月份', '工作', '三月', '庆祝[bold:妇女节]', '由[https://example.org/a:办法]定']))

  test('when earlier lines are removed', () => {
    const document = documentOf(p(r('点击下载')) + p(r('甲')) + p(r('乙') + r('丙', B)))
    expect(formattedLines(withoutLines(document, [0]))).toEqual(['甲', '乙[bold:丙]'])
  })

  test('[P7] up to a limit on runs, beyond which only the text is kept', () => {
    expect(alternating(4_000)).toMatch(/^\[bold:甲\]乙\[bold:甲\]/u)
    expect(alternating(20_000)).toMatch(/^甲乙甲/u)
  })
})
