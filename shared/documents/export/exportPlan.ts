/** The format registry, used by the browser, the server and the command line. */
import { encodeUtf8 } from 'lib0/string'
import type * as Y from 'yjs'
import { planRange } from '#shared/plan/calendar/spans.ts'
import type { FileContent, FileContents, FileHash } from '#shared/plan/files/file.ts'
import { type KeptBudgets, withYearBudgets } from '#shared/reading/budget/kept.ts'
import { type RenderedPlan, renderPlan } from '#shared/reading/paper/render.ts'
import { entriesByBlock } from '#shared/reading/render/printedFields.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { Sealing } from '../review/stampKeys.ts'
import { type Adoption, withAdoption } from './adoption.ts'
import { writeConsultationReport } from './consultationReport.ts'
import { writeCsv } from './csv.ts'
import { buildReport, type Discussion, marginThreads } from './discussion.ts'
import { type Edition, editionOf, printEdition } from './edition.ts'
import {
  exportFileName,
  type ExportFormat,
  type ExportOptions,
  hasFigures,
  MEDIA_TYPES,
  ReportFormat,
} from './formats.ts'
import { writeHtml } from './html.ts'
import { writeJson } from './json.ts'
import type { ExportLoss } from './losses.ts'
import { writeMarkdown } from './markdown.ts'
import { withPrintedRanges } from './printedRanges.ts'
import { checkRowCount, rowsOfDoc } from './rowLimit.ts'
import type { SheetTable } from './sheetTable.ts'
import { hasWideTable } from './tableGrid.ts'
import { writeTaskTable } from './taskTable.ts'

export type ExportSource = {
  /** Keeps the calendar UIDs of different plans apart. */
  id: string
  doc: Y.Doc
  /** For a draft's Word stamp. A text that is on no server gets none, since it has nowhere to come back to. */
  sealing?: Sealing | undefined
  /** During a ballot and after adoption, this is exported instead of a new reading of `doc`. */
  frozen?: FrozenPlan | undefined
  adoption?: Adoption | undefined
  /** Applies while there is no `adoption`. The default is a draft. */
  edition?: Edition | undefined
  /** Further sheets of a workbook. */
  sheets?: readonly SheetTable[] | undefined
  /** The budgets of its year, if today's reading must not replace them. See `hasFigures`. */
  kept?: KeptBudgets | null | undefined
  now: Date
  discussion?: Discussion
  /** Null for an image that is unavailable. */
  loadFile?: (hash: FileHash) => Promise<FileContent | null>
}

export type ExportedFile = {
  name: string
  mediaType: string
  bytes: Uint8Array<ArrayBuffer>
  losses: ExportLoss[]
}

/** A calendar was requested for a plan that names no year, without the `year` option. */
export class YearRequiredError extends Error {}

/** The option `fields` asks for another paper than the one that was frozen. */
export class FrozenFieldsError extends Error {}

type Output = ({ text: string } | { bytes: Uint8Array }) & { losses?: readonly ExportLoss[] }
type Writer = (
  input: ExportSource & RenderedPlan & { files: FileContents; footer: string },
  options: ExportOptions,
) => Output | Promise<Output>

const HAS_PAGES: ReadonlySet<ExportFormat> = new Set(['docx', 'html'])
/** These have the whole text with its images. The others have only its rows. */
const HAS_TEXT: ReadonlySet<ExportFormat> = new Set(['docx', 'md', 'html', 'json'])

function omittedBy(format: ExportFormat, { plan, annex }: RenderedPlan): ExportLoss[] {
  const entries = [...plan.goals, ...plan.monthly]
  if (!HAS_TEXT.has(format)) return entries.length === 0 ? ['prose', 'no-entries'] : ['prose']
  // JSON keeps every corrected value, and an annex shows it.
  if (format === 'json' || annex) return []
  const fields = entries.flatMap(({ fixed }) => fixed)
  return fields.some((field) => field !== 'owners' && field !== 'amount') ? ['corrections'] : []
}

const isChosen = ({ internal }: Thread, { comments, internalComments }: ExportOptions): boolean =>
  (internal ? internalComments : comments) === true

const WRITERS: Record<ExportFormat, () => Writer | Promise<Writer>> = {
  docx: async () => {
    const { writeAdoptedDocx, writePlanDocx } = await import('./docx/planDocx.ts')
    const { writeDocx } = await import('./docx/writeDocx.ts')
    return async (input, chosen) => {
      const { fields, letterhead, documentNumber, timeZone, locale } = chosen
      const { doc, document, discussion, files, footer } = input
      const wanted = discussion?.threads.filter((thread) => isChosen(thread, chosen)) ?? []
      const located =
        discussion && wanted.length > 0
          ? marginThreads(doc, { ...discussion, threads: wanted }, document.lang)
          : []
      const threads = withPrintedRanges(located, input)
      const options = { letterhead, documentNumber, threads, timeZone, locale, files, footer }
      const edition = editionOf(input)
      if (edition.kind === 'preview') return { bytes: await writeDocx(document, options) }
      if (edition.kind !== 'adopted')
        return {
          bytes: await writePlanDocx(input, doc, document, options, input.frozen ? undefined : fields),
        }
      const frozen = input.frozen ?? frozenPlanOf(doc)
      return { bytes: await writeAdoptedDocx({ frozen, adoption: edition.adoption }, doc, document, options) }
    }
  },
  xlsx: async () => {
    const { writeXlsx } = await import('./xlsx.ts')
    return async ({ plan, adoption, sheets }, { locale }) => ({
      bytes: await writeXlsx(plan, adoption, sheets, locale),
    })
  },
  ics: async () => {
    const { writeIcs } = await import('./calendar/ics.ts')
    return ({ plan, id, now, adoption }, { year, locale }) => {
      const range = planRange(plan, year)
      if (range === null) throw new YearRequiredError('the plan names no year')
      return writeIcs(plan, range, id, now, adoption, locale)
    }
  },
  csv: () => (input) => ({ text: writeCsv(input.plan, input.adoption) }),
  md: () => (input) => writeMarkdown(input.document, input.files),
  html: () => (input) => writeHtml(input.document, { footer: input.footer }, input.files),
  json: () => (input) => writeJson(input.doc, input.frozen?.plan, input.adoption, input.files),
}

/** Loads a format's library; exported so that a page can fetch it before going offline. */
export const loadWriter = async (format: ExportFormat): Promise<Writer> => WRITERS[format]()

async function loadImages({ loadFile }: ExportSource, hashes: readonly FileHash[]): Promise<FileContents> {
  const files = new Map<FileHash, FileContent>()
  for (const hash of hashes) {
    const file = await loadFile?.(hash)
    if (file) files.set(hash, file)
  }
  return files
}

/** A plan without entries is the same paper in either setting. */
function checkFrozenFields({ frozen }: ExportSource, { fields }: ExportOptions): void {
  if (frozen === undefined || fields === undefined || entriesByBlock(frozen.plan).size === 0) return
  if (fields !== (frozen.annex ? 'annex' : 'inline')) throw new FrozenFieldsError(`not frozen as ${fields}`)
}

/**
 * Writes a plan in one format and lists what the file omits. Throws YearRequiredError, FrozenFieldsError or
 * TooManyRowsError.
 */
export async function exportPlan(
  source: ExportSource,
  format: ExportFormat,
  options: ExportOptions = {},
): Promise<ExportedFile> {
  if (options.report !== 'consultation') checkRowCount(format, () => rowsOfDoc(source.doc))
  checkFrozenFields(source, options)
  // Load first: the document may change during any await.
  const write = await loadWriter(format)
  const render = () => {
    const rendered = source.frozen ?? renderPlan(source.doc, options.fields)
    const hasImages = HAS_TEXT.has(format) && !options.report
    return { ...rendered, images: hasImages ? imageFiles(rendered.document.blocks) : [] }
  }
  const first = render()
  const files: FileContents = first.images.length === 0 ? new Map() : await loadImages(source, first.images)
  const { images, ...rendered } = first.images.length === 0 ? first : render()
  const { document, typed, annex } = rendered
  if (options.report === 'consultation' && source.discussion) {
    const report = buildReport(source.doc, document, source.discussion, options.locale)
    const bytes = new Uint8Array(
      await writeConsultationReport(report, document, ReportFormat.parse(format), { locale: options.locale }),
    )
    const name = exportFileName(`${report.title} ${document.title ?? ''}`, format)
    return { name, mediaType: MEDIA_TYPES[format], bytes, losses: [] }
  }
  const kept = source.adoption && hasFigures({ ...options, format }) ? source.kept : null
  const costed = withYearBudgets(rendered, kept)
  if (options.report === 'tasks') {
    const text = { ...rendered, plan: costed }
    const file = await writeTaskTable(text, editionOf(source), ReportFormat.parse(format), options)
    return { ...file, mediaType: MEDIA_TYPES[format], bytes: new Uint8Array(file.bytes) }
  }
  checkRowCount(format, () => annex?.rows.length ?? 0)
  const { suffix, ...printed } = HAS_PAGES.has(format)
    ? printEdition(document, editionOf(source), options.locale)
    : { document: withAdoption(document, source.adoption, options.locale), footer: '', suffix: '' }
  const output = await write({ ...source, ...printed, typed, annex, plan: costed, files }, options)
  const losses = new Set([...omittedBy(format, rendered), ...(output.losses ?? [])])
  if (format === 'docx' && hasWideTable(document)) losses.add('wide-tables')
  if (images.some((hash) => !files.has(hash))) losses.add('missing-images')
  const threads = source.discussion?.threads ?? []
  if (format !== 'docx' || !(options.comments || options.internalComments)) {
    if (threads.length > 0) losses.add('comments')
  } else if (threads.some((thread) => thread.internal && !isChosen(thread, options)))
    losses.add('internal-comments')
  return {
    name: exportFileName(document.title, format, suffix),
    mediaType: MEDIA_TYPES[format],
    bytes: new Uint8Array('text' in output ? encodeUtf8(output.text) : output.bytes),
    losses: [...losses],
  }
}
