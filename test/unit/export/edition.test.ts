import { unzipSync, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { exportPlan, type ExportSource } from '#shared/documents/export/exportPlan.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { PLAN } from '../../fixtures/review/plan.ts'
import { importDoc, zipEntry } from '../../harness/exporting.ts'
import { testSealing } from '../../harness/stamping.ts'
import { editPart, ReviewedPlan } from '../../harness/wordReview.ts'

const meeting = { meeting: '会员大会', date: '2027-01-08' }
const adoption = { ...meeting, code: '0123-4567-89AB-CDEF-GHJK-MNPQ' }
const BODY = '\n一、工作目标\n审议《慰问办法》（草案）'
const LONG_TITLE = '云岭县第二实验中学工会2027年工作计划'

const write = (text: string, format: 'docx' | 'html', source: Partial<ExportSource> = {}) =>
  exportPlan({ id: PLAN, doc: importDoc(text), now: new Date(0), ...source }, format)

const shown = (bytes: Uint8Array, part = 'document'): string =>
  zipEntry(bytes, `word/${part}.xml`)
    .replaceAll('<w:br/>', '\n')
    .replace(/<[^>]+>/gu, '')

/** As after a save that keeps no custom XML or properties. */
const saved = (docx: Uint8Array): Uint8Array =>
  zipSync(unzipSync(docx, { filter: ({ name }) => !/custom/u.test(name) }))

test.each([
  ['工会工作计划', '工会工作计划（草案）', '工会工作计划（草案）'],
  [LONG_TITLE, `${LONG_TITLE}\n（草案）`, `${LONG_TITLE}（草案）`],
  ['工会工作计划（讨论稿）', '工会工作计划（讨论稿）', '工会工作计划（讨论稿）'],
])('the draft %s is marked once, in its title and its name', async (title, printed, name) => {
  const file = await write(title + BODY, 'docx')
  expect([shown(file.bytes).split('工作目标')[0], file.name]).toEqual([printed, `${name}.docx`])
})

test('an English draft is marked in English', async () => {
  const file = await write('Staff Committee Work Plan 2027\nWe will hold two workshops.', 'html')
  expect(file.name).toBe('Staff Committee Work Plan 2027 (draft).html')
  expect(Buffer.from(file.bytes).toString()).toContain('2027 (draft)</h1>')
})

test('an adopted file has its own name, and its code in the footers only', async () => {
  const { name, bytes } = await write(`工会工作计划${BODY}`, 'docx', { adoption })
  expect(name).toBe('工会工作计划（2027年1月8日通过）.docx')
  expect(shown(bytes)).toMatch(/^工会工作计划（2027年1月8日会员大会通过）工作目标/u)
  for (const part of ['footer1', 'footer2']) expect(shown(bytes, part)).toContain(`校验码：${adoption.code}`)
})

test('a preview cannot pass for the adopted file', async () => {
  const { name, bytes } = await write(`工会工作计划${BODY}`, 'docx', {
    edition: { kind: 'preview', meeting },
  })
  expect([name, shown(bytes, 'footer1')]).toEqual([
    '工会工作计划（预览）.docx',
    expect.stringContaining('尚未通过'),
  ])
  expect(verifyDocx(bytes, TextDecoder).answer).toBe('uncheckable')
})

test.each([
  `工会工作计划${BODY}`,
  LONG_TITLE + BODY,
  BODY.trim(),
  'Staff Work Plan 2027\nWe will hold two workshops.',
])('an import drops the draft mark, the note and the footer, and nothing else %#', async (text) => {
  const read = async (format: 'docx' | 'html', source: Partial<ExportSource>) => {
    const { bytes, name } = await write(text, format, source)
    const input = await readInput(format === 'docx' ? saved(bytes) : bytes, name, TextDecoder)
    return input.ok && [input.document.text, input.document.omitted]
  }
  for (const format of ['docx', 'html'] as const) {
    const plain = await read(format, { edition: { kind: 'unmarked' } })
    expect(JSON.stringify(plain)).toMatch(/办法》（草案）|workshops/u)
    expect(await read(format, {})).toEqual(plain)
    expect(await read(format, { adoption })).toEqual(plain)
  }
  expect(await read('docx', { edition: { kind: 'preview', meeting } })).toEqual(await read('docx', {}))
})

test.each([
  ['keeps', (xml: string) => xml, []],
  ['removes', (xml: string) => xml.replace('（草案）', ''), []],
  ['retypes', (xml: string) => xml.replace('（草案）', ' (草案)'), []],
  [
    'edits the title before',
    (xml: string) => xml.replace('工作计划', '工作要点'),
    ['云岭中学工会2027年工作要点'],
  ],
])('a reviewer who %s the draft mark suggests nothing about it', async (_name, change, suggestions) => {
  const plan = new ReviewedPlan()
  const { bytes } = await exportPlan(
    { id: PLAN, sealing: testSealing(), doc: plan.doc, now: new Date(0) },
    'docx',
  )
  expect(plan.import(editPart(bytes, change))).toHaveLength(suggestions.length)
  plan.acceptAll()
  expect(plan.text.split('\n')[0]).toBe(suggestions[0] ?? '云岭中学工会2027年工作计划')
})
