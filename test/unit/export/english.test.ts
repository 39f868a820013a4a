import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { adoptionNote } from '#shared/documents/export/adoption.ts'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'
import { writeDocx } from '#shared/documents/export/docx/writeDocx.ts'
import { closeSet } from '#shared/documents/papers/blocks.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { englishLocale } from '#shared/plan/calendar/locale.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { PLAN } from '../../fixtures/review/plan.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'
import { plainText } from '../../harness/plainText.ts'
import { testSealing } from '../../harness/stamping.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'

const SOURCE = `Oakfield PTA work plan 2027
We meet in the school hall.
1. Goals
1. Raise funds for the library (Target: £8,000; Lead: Anne)
2. Recruit at least 20 new volunteers by October.
2. Calendar
March:
1. Quiz night (Lead: Tom; Budget: £300)
2. Uniform sale
June:
• Summer fair
• Picnic
3. Money
The treasurer reports at each meeting.
- Receipts are kept for six years.`

const textOf = (doc: ReturnType<typeof importDoc>): string => plainText(renderDocument(doc))

test.each([
  ['Meeting of Oakfield PTA', 'at the meeting of Oakfield PTA'],
  ['Members’ meeting of Oakfield PTA', 'at the members’ meeting of Oakfield PTA'],
  ['Annual General Meeting', 'at the Annual General Meeting'],
  ['The 2026 AGM', 'at the 2026 AGM'],
  ['Oakfield PTA', 'by Oakfield PTA'],
])('the adoption note names “%s” in a sentence', (meeting, words) => {
  expect(adoptionNote({ meeting, date: '2026-12-28' }, 'en')).toBe(`(Adopted on 28 December 2026 ${words})`)
})

test.each([
  [['en-US', 'en'], 'en-US'],
  [['zh-CN', 'en', ' en-au;q=0.8'], 'en-AU'],
  [['en'], 'en-GB'],
  [['*'], 'en-GB'],
])('the languages %j give %s', (languages, locale) => {
  expect(englishLocale(languages)).toBe(locale)
})

test('a Word file has English type, hanging lists and plain page numbers', async () => {
  const { bytes } = await exportDoc(importDoc(SOURCE), 'docx')
  const part = (name: string): string => zipEntry(bytes, `word/${name}.xml`)
  expect(part('styles')).toMatch(/<w:rPrDefault>.*?"Arial".*?<w:sz w:val="22"\/>.*?<w:lang w:val="en-GB"/u)
  for (const name of ['document', 'styles', 'numbering', 'footer1'])
    expect(part(name), name).not.toMatch(/\p{sc=Han}|—|"exact"|"both"|chinese|firstLine(?:Chars)?="[1-9]/u)
  expect(part('document').match(/"Heading1"/gu)).toHaveLength(3)
  expect(part('document').match(/w:hanging="[1-9]/gu)).toHaveLength(10)
  expect(part('footer1')).toContain('PAGE')
})

test('the task table writes a sum with its thousands', async () => {
  const { bytes } = await exportDoc(importDoc(SOURCE), 'docx', { report: 'tasks' })
  expect(zipEntry(bytes, 'word/document.xml')).toContain('>£8,000<')
})

test('a web page has hanging lists and plain page numbers', async () => {
  const html = new TextDecoder().decode((await exportDoc(importDoc(SOURCE), 'html')).bytes)
  expect(html).toContain('<p class="hanging"><span class="number">2. </span>Uniform sale</p>')
  expect(html).toContain('content: counter(page);')
})

test('a file that was edited in Word imports with its letterhead and without new indents', async () => {
  const { bytes } = await exportDoc(importDoc(SOURCE), 'docx', { letterhead: 'Oakfield School' })
  const doc = importDoc(editPart(bytes, (xml) => xml.replace('Quiz', 'Bingo')))
  const { letterhead, blocks } = renderDocument(doc)
  expect(letterhead).toBe('Oakfield School')
  expect(plainText({ ...renderDocument(importDoc(SOURCE)), blocks })).toBe(
    textOf(importDoc(SOURCE.replace('Quiz', 'Bingo'))),
  )
  expect(blocks.filter((block) => 'indent' in block && block.indent)).toEqual([])
})

const change = (text: string): string => text.replace('Picnic', 'Barbecue').replace('six', 'seven')

test('a reviewed file suggests only what was changed in it', async () => {
  const plan = new ReviewedPlan(importDoc(SOURCE), false)
  const { bytes } = await exportPlan(
    { id: PLAN, sealing: testSealing(), doc: plan.doc, now: new Date(0) },
    'docx',
  )
  expect(plan.import(bytes)).toEqual([])
  plan.import(editPart(bytes, change))
  plan.acceptAll()
  expect(plan.text).toBe(textOf(importDoc(change(SOURCE))))
})

const RECORD = {
  meeting: 'AGM',
  date: '2027-01-08',
  eligible: 7,
  present: 7,
  yes: 7,
  no: 0,
  abstain: 0,
  invalid: 0,
}
const CORRECTION = {
  on: '2027-01-09',
  reason: 'Miscounted',
  before: RECORD,
  after: { ...RECORD, yes: 6, no: 1 },
}

const ADOPTED = importDoc(SOURCE)
const british = await adoptedDocx(ADOPTED)
const american = await adoptedDocx(
  ADOPTED,
  { locale: 'en-US' },
  { adoption: { ...RECORD, code: british.code, corrections: [CORRECTION] } },
)
const released = {
  bytes: readFileSync(new URL('../../fixtures/released/087eeb9/english.docx', import.meta.url)),
  code: 'BF4H-ESE4-WC29-0SE3-CQ62-6WG2',
}

test('a region changes the dates that an export adds, and its proofing language', () => {
  expect(zipEntry(british.bytes, 'word/document.xml')).toContain('Adopted on 8 January 2027')
  expect(zipEntry(american.bytes, 'word/document.xml')).toMatch(
    /Adopted on January 8, 2027.*Corrected on January 9, 2027/u,
  )
  expect(zipEntry(american.bytes, 'word/styles.xml')).toContain('<w:lang w:val="en-US"')
})

describe.each(Object.entries({ british, american, released }))('the %s adopted file', (_name, file) => {
  const answer = (from: string | RegExp = '', to = '', part = 'document'): string => {
    const bytes = editPart(file.bytes, (xml) => xml.replace(from, to), `word/${part}.xml`)
    return verifyDocx(bytes, TextDecoder, file.code).answer
  }

  test('verifies', () => {
    expect(answer()).toBe('same')
  })

  test('differs with another sum, other numbers or another footer', () => {
    expect(answer('£8,000', '£9,000')).toBe('differs')
    expect(answer(/(?<=<w:start(?:Override)? w:val=")1/gu, '5', 'numbering')).toBe('differs')
    expect(answer('Verification code', 'Void', 'footer1')).toBe('differs')
  })

  test('cannot be checked with text that is too small or pushed off the page', () => {
    expect(answer(/<w:sz w:val="\d+"/u, '<w:sz w:val="2"', 'styles')).toBe('uncheckable')
    expect(answer(/<w:ind [^>]*>/gu, '<w:ind w:left="425" w:hanging="4000"/>', 'numbering')).toBe(
      'uncheckable',
    )
  })
})

test('a heading on a closely set paper, such as the minutes, is as large as its number', async () => {
  const document = renderDocument(importDoc(SOURCE))
  const xml = zipEntry(
    await writeDocx({ ...document, blocks: closeSet(document.blocks) }, {}),
    'word/document.xml',
  )
  const headings = xml.split('</w:p>').filter((paragraph) => paragraph.includes('"Heading1"'))
  expect(headings.map((paragraph) => paragraph.includes('<w:sz '))).toEqual([false, false, false])
})
