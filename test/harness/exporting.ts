import { strFromU8, unzipSync } from 'fflate'
import * as Y from 'yjs'
import { type ExportedFile, exportPlan } from '#shared/documents/export/exportPlan.ts'
import type { ExportFormat, ExportOptions } from '#shared/documents/export/formats.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { importPlan } from '#shared/writing/import/importPlan.ts'
import { fileText } from './fileText.ts'
import { testId } from './ids.ts'
import { testSealing } from './stamping.ts'

/** The document that importing a text or a file gives. */
export function importDoc(source: string | Uint8Array): Y.Doc {
  const read = fileText(source)
  if (!read.ok) throw new Error(read.why)
  const { front, blocks, nodes } = importPlan(read.document, testId)
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks, nodes)
  return doc
}

export const exportDoc = (doc: Y.Doc, format: ExportFormat, options?: ExportOptions): Promise<ExportedFile> =>
  exportPlan(
    { id: 'plan', sealing: testSealing(), doc, now: new Date(0), edition: { kind: 'unmarked' } },
    format,
    options,
  )

export const zipEntry = (bytes: Uint8Array, path: string): string =>
  strFromU8(unzipSync(bytes)[path] ?? new Uint8Array())
