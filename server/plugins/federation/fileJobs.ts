/** Writes a federation's downloads in a worker. */
import type { Adoption } from '#shared/documents/export/adoption.ts'
import { writeFrozenDocx } from '#shared/documents/export/docx/planDocx.ts'
import { printEdition } from '#shared/documents/export/edition.ts'
import { exportFileName } from '#shared/documents/export/formats.ts'
import { writeTablesXlsx } from '#shared/documents/export/xlsx.ts'
import type { FileContents } from '#shared/plan/files/file.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import type { Overview, WorkbookRequest } from '#shared/plugins/federation/schemas.ts'
import { overviewTables } from './overviewTables.ts'

export type NamedFile = { name: string; bytes: Uint8Array }

type WordJob = { committee: string; frozen: FrozenPlan; adoption: Adoption; files: FileContents }

/** From the frozen plan alone: the plan's own text also holds what a federation must not see, such as draft notes. */
export async function writeSubmission({ committee, frozen, adoption, files }: WordJob): Promise<NamedFile> {
  const { document, footer, suffix } = printEdition(frozen.document, { kind: 'adopted', adoption })
  return {
    name: exportFileName(`${committee} ${frozen.document.title ?? ''}`, 'docx', suffix),
    bytes: await writeFrozenDocx({ frozen, adoption }, document, { footer, files }),
  }
}

type WorkbookJob = { overview: Overview; federation: string; request: WorkbookRequest }

export async function writeOverview({ overview, federation, request }: WorkbookJob): Promise<NamedFile> {
  const tables = overviewTables(overview, federation, request)
  return {
    name: exportFileName(tables[0]?.title ?? '', 'xlsx'),
    bytes: await writeTablesXlsx(tables, request.lang),
  }
}
