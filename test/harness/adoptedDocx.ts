import type * as Y from 'yjs'
import { exportPlan, type ExportSource } from '#shared/documents/export/exportPlan.ts'
import type { ExportOptions } from '#shared/documents/export/formats.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'

export type AdoptedDocx = { name: string; bytes: Uint8Array; code: string }

/** The Word file of `doc`, as if a meeting had adopted it. */
export async function adoptedDocx(
  doc: Y.Doc,
  options: ExportOptions = {},
  source: Partial<ExportSource> = {},
): Promise<AdoptedDocx> {
  const { canonical, fingerprint } = freeze(doc)
  const adoption = { meeting: '教职工代表大会', date: '2027-01-08', code: checkCodeOf(fingerprint) }
  const frozen = parseFrozen(canonical)
  const file = await exportPlan(
    { id: 'plan', doc, now: new Date(0), frozen, adoption, ...source },
    'docx',
    options,
  )
  return { ...file, code: adoption.code }
}
