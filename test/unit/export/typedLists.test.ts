/** A list that has both goals and paragraphs, in Word and on a web page. */
import { describe, expect, test } from 'vitest'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { PLAN } from '../../fixtures/review/plan.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'
import { plainText } from '../../harness/plainText.ts'
import { testSealing } from '../../harness/stamping.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'

/** The last line of each is long enough to be prose. */
const ENGLISH = [
  'Recruit 20 new volunteers.',
  'Raise £8,000 for the library.',
  'Be a good neighbour. '.repeat(8).trim(),
]
const CHINESE = ['发展会员20人。', '举办讲座4场。', '争创先进教工之家。'.repeat(7)]
const englishPlan = (lines: string[]): string =>
  ['Oakfield PTA work plan 2027', '## Goals', ...lines].join('\n')
const chinesePlan = (lines: string[]): string => ['工会2027年工作计划', '一、工作目标', ...lines].join('\n')
const textOf = (source: string | Uint8Array): string => plainText(renderDocument(importDoc(source)))

describe.each([
  ['1.', ENGLISH, englishPlan(ENGLISH.map((line, at) => `${at + 1}. ${line}`))],
  ['a dash', ENGLISH, englishPlan(ENGLISH.map((line) => `- ${line}`))],
  ['1、', CHINESE, chinesePlan(CHINESE.map((line, at) => `${at + 1}、${line}`))],
])('a mixed list with %s', (_, lines, source) => {
  const doc = importDoc(source)
  /** The distinct matches of `look` in the parts that have the list's lines. */
  const looksIn = (parts: string[], look: RegExp): Set<string | undefined> =>
    new Set(lines.map((line) => look.exec(parts.find((part) => part.includes(line)) ?? '')?.[0]))

  test('has one look and one indent', async () => {
    const types = renderDocument(doc).blocks.map(({ type }) => type)
    expect(types.slice(-3)).toEqual(['goal', 'goal', 'paragraph'])
    const xml = zipEntry((await exportDoc(doc, 'docx')).bytes, 'word/document.xml')
    const html = new TextDecoder().decode((await exportDoc(doc, 'html')).bytes)
    // A Chinese list keeps Word's numbers, whose level has the indent of the paragraph's style.
    const [numbered, indents] = [/<w:numPr>.*?<\/w:numPr>/gu, /<w:ind [^>]*>/gu]
    const partOf = async (name: string) => zipEntry((await exportDoc(doc, 'docx')).bytes, `word/${name}.xml`)
    const [list = ''] =
      /<w:abstractNum [^>]*>(?:(?!<w:abstractNum ).)*?"%1、".*?<\/w:lvl>/u.exec(
        (await partOf('numbering')).split('"Heading4"').at(-1) ?? '',
      ) ?? []
    const [style = ''] = /w:styleId="BodyText".*?<\/w:style>/u.exec(await partOf('styles')) ?? []
    expect(list.match(indents)).toEqual(lines === CHINESE ? style.match(indents) : null)
    const paragraphs = (lines === CHINESE ? xml.replace(numbered, '') : xml).split('</w:p>')
    expect([...looksIn(paragraphs, /<w:pPr>.*?<\/w:pPr>/u)]).toEqual([expect.stringContaining('BodyText')])
    expect([...looksIn(html.split('\n'), /^<p[^>]*>/u)]).toEqual([expect.stringContaining('<p')])
  })

  test('is imported, reviewed and verified as it was written', async () => {
    const plan = new ReviewedPlan(doc, false)
    const { bytes } = await exportPlan(
      { id: PLAN, sealing: testSealing(), doc: plan.doc, now: new Date(0) },
      'docx',
    )
    const edited = editPart(bytes, (xml) => xml.replace(/20(?=人| new)/u, '30'))
    expect(textOf(edited)).toBe(textOf(source.replace(/20(?=人| new)/u, '30')))
    expect([plan.import(bytes).length, plan.import(edited).length]).toEqual([0, 1])
    const adopted = await adoptedDocx(doc)
    expect(verifyDocx(adopted.bytes, TextDecoder, adopted.code).answer).toBe('same')
  })
})

test('the words of lines 9 and 10 start at one place', async () => {
  const doc = importDoc(englishPlan([`9. ${ENGLISH[0]}`, `10. ${ENGLISH[2]}`]))
  const xml = zipEntry((await exportDoc(doc, 'docx')).bytes, 'word/document.xml')
  const lefts = xml.match(/w:left="\d+"(?= w:hanging)/gu)
  expect(lefts).toEqual([lefts?.[0], lefts?.[0]])
})
