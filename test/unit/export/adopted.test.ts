import { unzipSync, zipSync } from 'fflate'
import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { adoptionOf } from '#shared/documents/export/adoption.ts'
import { exportPlan } from '#shared/documents/export/exportPlan.ts'
import type { ExportFormat } from '#shared/documents/export/formats.ts'
import { STRUCTURE_PART } from '#shared/reading/inputs/docx/structure.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { exportDoc, importDoc, zipEntry } from '../../harness/exporting.ts'
import { plainText } from '../../harness/plainText.ts'

const adoption = {
  meeting: '工会委员会\n第三次会议',
  date: '2026-01-08',
  code: '0123-4567-89AB-CDEF-GHJK-MNPQ',
}

const adopted = async (source: string, format: ExportFormat, amended?: true): Promise<Buffer> =>
  Buffer.from(
    (
      await exportPlan(
        { id: 'plan', doc: importDoc(source), now: new Date(0), adoption: { ...adoption, amended } },
        format,
      )
    ).bytes,
  )

const imported = (file: string | Uint8Array): string => plainText(renderDocument(importDoc(file)))

const withoutStructure = (docx: Uint8Array): Uint8Array =>
  zipSync(unzipSync(docx, { filter: ({ name }) => name !== STRUCTURE_PART }))

test.each(['docx', 'xlsx', 'csv', 'ics', 'md', 'html', 'json'] as const)(
  '%s carries the date and code',
  async (format) => {
    const bytes = await adopted(SCHOOL_YEAR, format)
    let text = bytes.toString().replaceAll('\r\n ', '')
    if (format === 'docx') text = zipEntry(bytes, 'word/document.xml') + zipEntry(bytes, 'word/footer1.xml')
    if (format === 'xlsx') text = JSON.stringify(await readExcelFile(bytes))
    expect(text).toContain(adoption.code)
    expect(text).toMatch(/2026年1月8日|2026-01-08/u)
  },
)

test.each([
  ['simplified', SCHOOL_YEAR],
  ['traditional', '工會2026年工作計劃\n一、工作目標\n舉辦兩場專題講座，關心會員。'],
  ['English', 'Staff Committee Work Plan 2026\nWe will hold two workshops.'],
  ['untitled', '一、工作目标\n新建兴趣小组6个。'],
])('an adopted %s plan imports as its draft does', async (_name, source) => {
  for (const format of ['docx', 'md', 'json'] as const) {
    const [draft, file] = [(await exportDoc(importDoc(source), format)).bytes, await adopted(source, format)]
    expect(imported(file)).toBe(imported(draft))
    if (format === 'docx') expect(imported(withoutStructure(file))).toBe(imported(withoutStructure(draft)))
  }
})

test.each([
  [SCHOOL_YEAR, '第三次会议修订通过）'],
  ['Staff Committee Work Plan 2026\nWe will hold two workshops.', ', as amended)'],
])('an adopted amendment says so, and imports as a draft %#', async (source, note) => {
  const file = await adopted(source, 'docx', true)
  expect(zipEntry(file, 'word/document.xml')).toContain(note)
  expect(imported(file)).toBe(imported(await adopted(source, 'docx')))
})

test('an import keeps a note that the author wrote', () => {
  expect(imported('工作计划\n（2026年1月8日教代会通过）\n正文。')).toContain('教代会通过')
})

test('only a round that amends a plan is marked as an amendment', () => {
  const fingerprint = 'ab'.repeat(32)
  const round = { status: 'adopted', meeting: '委员会', end: { date: '2026-01-08' }, fingerprint } as Round
  expect(adoptionOf(round)).not.toHaveProperty('amended')
  const amends = { plan: 'original', fingerprint } as Round['amends']
  expect(adoptionOf({ ...round, amends })).toHaveProperty('amended', true)
})
