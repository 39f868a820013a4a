import { DownloadRequest } from '#shared/documents/export/formats.ts'
import { LOSS_MESSAGES } from '#shared/documents/export/losses.ts'
import { MAX_EXPORT_ROWS } from '#shared/plan/validation/limits.ts'
import { firstFault } from '#shared/wire/firstFault.ts'
import { GongniError } from './error.ts'
import type { PlanDocument } from './planDocument.ts'
import { documentStateOf } from './state.ts'

type Format = 'docx' | 'xlsx' | 'csv' | 'ics' | 'md' | 'html' | 'json'

type ExportOptions = {
  /** Calendar: the year in which the plan starts. Required if the plan names none. */
  year?: number | undefined
  /** Word, HTML and Markdown: whether bracketed fields print in an attached task table or in their sentences. */
  fields?: 'annex' | 'inline' | undefined
  /** Word, Excel and HTML: the task table instead of the plan. */
  report?: 'tasks' | undefined
  /** How the task table's rows are grouped. The default, `none`, keeps the order of the text. */
  group?: 'month' | 'owner' | 'section' | 'none' | undefined
  /** An English plan: the region of the dates that the file adds, such as en-US. The default is en-GB. */
  locale?: string | undefined
}

type ExportedFile = {
  /** A file name made from the plan's title. */
  name: string
  mediaType: string
  bytes: Uint8Array<ArrayBuffer>
  /** What the format does not carry. */
  losses: { kind: string; message: string }[]
}

const OPTIONS: readonly string[] = [
  'year',
  'fields',
  'report',
  'group',
  'locale',
] satisfies (keyof ExportOptions)[]

function requestOf(format: Format, options: ExportOptions): DownloadRequest {
  const unknown = Object.keys(options).find((name) => !OPTIONS.includes(name))
  if (unknown !== undefined) throw new GongniError('invalid-argument', `\`${unknown}\`: Unknown option`)
  // The other reports need a plan's record, which a file does not have.
  if ((options.report ?? 'tasks') !== 'tasks')
    throw new GongniError('invalid-argument', '`report`: Expected "tasks"')
  const input = { ...options, format }
  const parsed = DownloadRequest.safeParse(input)
  if (parsed.success) return parsed.data
  const { field, reason } = firstFault(parsed.error.issues, input)
  throw new GongniError('invalid-argument', `\`${field}\`: ${reason}`)
}

/** Writes a document in one of the export formats. Rejects with GongniError. */
export async function exportDocument(
  document: PlanDocument,
  format: Format,
  options: ExportOptions = {},
): Promise<ExportedFile> {
  const job = { plan: documentStateOf(document).stored, request: requestOf(format, options), now: Date.now() }
  const { runExportJob } = await import('../features/export/exportJob.ts')
  const file = await runExportJob(job)
  if (file === 'year-required')
    throw new GongniError(file, 'The plan’s period is not clear. Give the `year` in which it starts.')
  if (file === 'too-many-rows')
    throw new GongniError(
      file,
      `A Word or Excel file takes at most ${MAX_EXPORT_ROWS} rows. Use csv or html.`,
    )
  if (file === 'frozen-fields') throw new Error('a document that was read from a file cannot be frozen')
  return { ...file, losses: file.losses.map((kind) => ({ kind, message: LOSS_MESSAGES.en[kind] })) }
}
