/** Writes a plan's files, in the browser or on the server. */
import { zipSync } from 'fflate'
import { encodeUtf8 } from 'lib0/string'
import { paperLang } from '#shared/plan/blocks/lang.ts'
import { usualBody } from '#shared/record/adoption/bodies.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import type { RedlineVersion } from '#shared/record/adoption/redline.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { withBody } from '#shared/record/meeting.ts'
import { writeConsultationReport } from '../export/consultationReport.ts'
import { writeDocx } from '../export/docx/writeDocx.ts'
import { type ExportedFile, exportPlan, type ExportSource } from '../export/exportPlan.ts'
import { BUNDLE_MEDIA_TYPE, exportFileName, MEDIA_TYPES, ZIP_MEDIA_TYPE } from '../export/formats.ts'
import { attendance } from './attendance.ts'
import { ballots } from './ballots.ts'
import type { Paper } from './blocks.ts'
import { comparison } from './comparison.ts'
import { type Facts, paperFactsOf } from './facts.ts'
import { hasTasks } from './hasTasks.ts'
import { type Material, MATERIAL_NAMES, materialName, type MaterialsRequest } from './materials.ts'
import { minutes } from './minutes.ts'
import { notice } from './notice.ts'
import { publicNotice } from './publicNotice.ts'
import { withAuthor } from './report.ts'
import { resolution } from './resolution.ts'
import { paperSource, type PlanWithRecord } from './source.ts'

/** What only the server has. A file that lacks its part is left out. */
export type ServerParts = {
  original?: RedlineVersion | undefined
  publicUrl?: string | undefined
  bundle?: string | undefined
  /** The budgets that the plan's year keeps could not be loaded. */
  lacksBudgets?: boolean
}

export type MaterialsSource = ExportSource & PlanWithRecord & ServerParts

type Written = Omit<ExportedFile, 'losses'> & { losses?: ExportedFile['losses'] }
/** `short` names the file inside the zip, whose own name has the plan's title. */
type Entry = Written & { short: string }

export type MaterialsFile = ExportedFile & { missing: Material[] }

const PAPERS = { notice, attendance, ballots, minutes, resolution }

/** Undefined for a file that is not such a paper, or that lacks its part. */
export function paperOf(
  { kind, past }: Material,
  facts: Facts,
  source: PlanWithRecord & ServerParts,
  text: RedlineVersion,
  today: string,
): Paper | undefined {
  const { original, publicUrl, state } = source
  const { page } = state.publicity
  if (kind === 'minutes' && past && !source.pastTitles?.has(past.id)) return undefined
  if (kind === 'comparison') return original && comparison(facts, original, text)
  if (kind === 'publicNotice') return page && publicUrl ? publicNotice(facts, page, publicUrl) : undefined
  return kind === 'plan' || kind === 'tasks' || kind === 'report' || kind === 'bundle' || kind === 'binder'
    ? undefined
    : PAPERS[kind](facts, today)
}

/** Null if none of the files can be written. Without `request.kind`, the result is a zip. */
export async function writeMaterials(
  source: MaterialsSource,
  materials: readonly Material[],
  request: MaterialsRequest,
): Promise<MaterialsFile | null> {
  const text = source.frozen ?? frozenPlanOf(source.doc)
  const { document } = text
  const { locale } = request
  const lang = paperLang(document.lang, source.committee)
  const names = MATERIAL_NAMES[lang]
  const record = { ...source, locale, state: withBody(source.state, request.body ?? usualBody(lang)) }
  // Read before the first await, so that every paper has the same text and code.
  const meetings = new Map<Round | undefined, Facts>()
  const factsFor = (past: Round | undefined): Facts => {
    const facts = meetings.get(past) ?? paperFactsOf(paperSource(record, document, past))
    meetings.set(past, facts)
    return facts
  }
  const jobs = materials.map((material) => ({ material, facts: factsFor(material.past) }))

  const write = async (material: Material, facts: Facts): Promise<Entry | null> => {
    const label = materialName(material, source.state, names)
    // The kind comes first, so that it survives the shortening of a long name.
    const title = `${label} ${facts.title ?? ''}`.trimEnd()
    const entry = (extension: string, mediaType: string, bytes: Uint8Array): Entry => ({
      name: exportFileName(title, extension),
      short: exportFileName(label, extension),
      mediaType,
      bytes: new Uint8Array(bytes),
    })
    if (material.kind === 'plan') {
      const { letterhead, documentNumber } = request
      const file = await exportPlan(source, 'docx', { letterhead, documentNumber, locale })
      return { ...file, short: file.name, losses: file.losses.filter((loss) => loss === 'missing-images') }
    }
    if (material.kind === 'tasks') {
      if (source.lacksBudgets || !hasTasks(source.doc, text.plan)) return null
      const { format = 'docx', group } = request
      const file = await exportPlan(source, format, { report: 'tasks', locale, group })
      return { ...file, short: exportFileName(label, format) }
    }
    if (material.kind === 'bundle')
      return source.bundle === undefined ? null : entry('jsonl', BUNDLE_MEDIA_TYPE, encodeUtf8(source.bundle))
    if (material.kind === 'report') {
      const { format = 'docx' } = request
      return (
        facts.report &&
        entry(
          format,
          MEDIA_TYPES[format],
          await writeConsultationReport(withAuthor(facts.report, facts), { ...document, lang }, format, {
            footer: facts.codeLine,
            locale,
          }),
        )
      )
    }
    const paper = paperOf(material, facts, source, text, request.today)
    if (paper === undefined) return null
    const { blocks, ...options } = paper
    return entry(
      'docx',
      MEDIA_TYPES.docx,
      await writeDocx({ version: document.version, lang, title, blocks }, { ...options, locale }),
    )
  }

  const written = await Promise.all(jobs.map(({ material, facts }) => write(material, facts)))
  const entries = written.filter((entry) => entry !== null)
  const [first] = entries
  if (first === undefined) return null
  const notes = {
    losses: entries.flatMap(({ losses = [] }) => losses),
    missing: materials.filter((_, index) => written[index] === null),
  }
  if (request.kind !== undefined) return { ...first, ...notes }
  const files = entries.map(({ short, bytes }, index) => [
    `${String(index + 1).padStart(2, '0')} ${short}`,
    bytes,
  ])
  return {
    name: exportFileName(`${names.all} ${document.title ?? ''}`, 'zip'),
    mediaType: ZIP_MEDIA_TYPE,
    bytes: new Uint8Array(zipSync(Object.fromEntries(files))),
    ...notes,
  }
}
