/**
 * 台账: a year's papers, activities and photos in one Word file, for inspections.
 * Each paper numbers its own pages (3-1, 3-2), so a signed sheet can replace a printed one.
 */
import type { FileHash } from '#shared/plan/files/file.ts'
import { mastheadOf } from '#shared/plan/blocks/masthead.ts'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { RENDER_VERSION } from '#shared/reading/render/tree.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import type { Progress } from '../progress/rollUp.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import type { Role } from '#shared/record/roles.ts'
import type { DeferredImage } from '#shared/documents/export/docx/deferredImages.ts'
import { type DocxPart, writeParts } from '#shared/documents/export/docx/writeDocx.ts'
import { editionOf, printEdition } from '#shared/documents/export/edition.ts'
import type { ExportedFile } from '#shared/documents/export/exportPlan.ts'
import { MEDIA_TYPES } from '#shared/documents/export/formats.ts'
import type { Paper } from '#shared/documents/papers/blocks.ts'
import { paperFactsOf } from '#shared/documents/papers/facts.ts'
import {
  binderFileName,
  type Material,
  MATERIAL_NAMES,
  materialName,
} from '#shared/documents/papers/materials.ts'
import { reportPaper, withAuthor } from '#shared/documents/papers/report.ts'
import { paperSource } from '#shared/documents/papers/source.ts'
import { type MaterialsSource, paperOf } from '#shared/documents/papers/writeMaterials.ts'
import { activitiesOf, activityList, activityRecords } from './activities.ts'
import { type Attachments, readableFiles } from './attachments.ts'
import { type Chapter, contents, cover } from './front.ts'
import { goalResults, scoresPaper, spending } from './results.ts'
import { BINDER_WORDS } from './words.ts'

/** A version of the plan or a summary, with the papers of its meeting. */
export type BinderDocument = {
  source: MaterialsSource
  materials: readonly Material[]
  summary: SummaryKind | null
}

export type BinderSource = {
  /** The adopted versions, oldest first, then the summaries. */
  documents: readonly BinderDocument[]
  progress: Progress
  images: ReadonlyMap<FileHash, DeferredImage>
  /** The reader's, which decides the files that are included. */
  role: Role
  today: string
  locale?: string | undefined
}

type Part = DocxPart & { name: string }

/** The text first, then its papers in the order of events. */
function documentParts(
  { source, materials }: BinderDocument,
  { images, today, locale }: BinderSource,
): Part[] {
  const text = source.frozen ?? frozenPlanOf(source.doc)
  const { document, footer } = printEdition(text.document, editionOf(source), locale)
  const names = MATERIAL_NAMES[document.lang]
  const papers = materials.flatMap((material): Part[] => {
    if (material.kind === 'plan') return []
    const facts = paperFactsOf(paperSource({ ...source, locale }, text.document, material.past))
    const paper =
      material.kind === 'report' && facts.report
        ? { ...reportPaper(withAuthor(facts.report, facts)), footer: facts.codeLine }
        : paperOf(material, facts, source, text, today)
    return paper ? [{ ...paper, name: materialName(material, source.state, names) }] : []
  })
  const name = document.title ?? names.plan
  return [{ name, blocks: document.blocks, footer, files: images, ...mastheadOf(document) }, ...papers]
}

function workParts({ progress, images: stored, role, locale }: BinderSource): Part[] {
  const { lang } = progress.baseline
  const words = BINDER_WORDS[lang]
  const { sheet } = PROGRESS_WORDS[lang]
  const attachmentsOf = (report: Report): Attachments => ({ files: readableFiles(report, role), stored })
  const activities = activitiesOf(progress, attachmentsOf, locale)
  const parts: [name: string, paper: Paper | null][] = [
    [words.list, activityList(activities, lang)],
    [words.records, activityRecords(activities, lang)],
    [sheet.goals, goalResults(progress)],
    [words.spending, spending(progress, activities, attachmentsOf, locale)],
    [sheet.scores, scoresPaper(progress, role, stored)],
  ]
  return parts.flatMap(([name, paper]) => (paper ? { ...paper, name, files: stored } : []))
}

/** An outline, which `streamWithImages` completes. */
export async function writeBinder(binder: BinderSource): Promise<ExportedFile> {
  const { baseline, reports } = binder.progress
  const { lang } = baseline
  const words = BINDER_WORDS[lang]
  const chapter = (document: BinderDocument, index: number): Chapter<DocxPart> => ({
    name: document.summary
      ? words.summary[document.summary]
      : document.source.isAmendment
        ? words.amendment(index)
        : words.plan,
    parts: documentParts(document, binder),
  })
  const chapters = [
    ...binder.documents.filter(({ summary }) => summary === null).map(chapter),
    { name: words.work, parts: workParts(binder) },
    ...binder.documents.filter(({ summary }) => summary !== null).map(chapter),
  ]
  const mark = reports.some(({ invented }) => invented) ? words.invented : ''
  const committee = binder.documents[0]?.source.committee ?? ''
  const bytes = await writeParts(
    { version: RENDER_VERSION, lang, title: words.title },
    [
      { blocks: cover(baseline, committee, binder.today, mark, binder.locale), number: null },
      { blocks: contents(chapters, lang), number: null },
      ...chapters
        .flatMap(({ parts }) => parts)
        .map((part, index) => ({ ...part, footer: mark || part.footer, number: index + 1 })),
    ],
    binder.locale,
  )
  return {
    name: binderFileName(baseline),
    mediaType: MEDIA_TYPES.docx,
    bytes: new Uint8Array(bytes),
    losses: [],
  }
}
