import type { Attachment, FileHash } from '#shared/plan/files/file.ts'
import { PAGE_WIDTH } from '#shared/plan/blocks/image.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { ImageBlock, RenderedTable } from '#shared/reading/render/tree.ts'
import { mayReadFiles } from '#shared/record/audience.ts'
import type { Progress } from '../progress/rollUp.ts'
import type { ScoreRow } from '../progress/scoreSheet.ts'
import type { Report } from '#shared/record/progress/state.ts'
import type { Role } from '#shared/record/roles.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { type PaperCell, cell, grid, label } from '#shared/documents/papers/blocks.ts'
import { PAPER_WORDS } from '#shared/documents/papers/words.ts'
import { BINDER_WORDS } from './words.ts'

/** A label and a value, twice. */
const FORM_WIDTHS = [4, 7, 4, 7]

/** 70 mm in CSS pixels, so that three rows of upright photos fit a page. */
const PHOTO_HEIGHT = 264

/** `stored` has the images that the file can include. */
export type Attachments = { files: readonly Attachment[]; stored: { has: (hash: FileHash) => boolean } }

export const readableFiles = (report: Report, role: Role): readonly Attachment[] =>
  mayReadFiles(role, report) ? (report.files ?? []) : []

export const evidenceOf = ({ files }: ScoreRow, role: Role): readonly Attachment[] =>
  seesAllPlans(role) ? files : []

/** Without the score sheet's files, if `role` may not open them. */
export function withEvidenceFor(progress: Progress, role: Role): Progress {
  const { scores } = progress
  const rows = (scores?.rows ?? []).map((row) => ({ ...row, files: [...evidenceOf(row, role)] }))
  return { ...progress, scores: scores && { ...scores, rows } }
}

export const photosOf = ({ files, stored }: Attachments): Attachment[] =>
  files.filter(({ hash }) => stored.has(hash))

function photo({ hash, width = 1, height = 1, name }: Attachment): ImageBlock {
  const size = Math.min(100, Math.ceil((100 * PHOTO_HEIGHT * width) / height / PAGE_WIDTH))
  return { type: 'image', id: null, file: hash, width, height, size, alt: name, align: 'center' }
}

export const formRow = (name: string, text: string): PaperCell[] => [label(name), cell(text, 'left', 3)]

/** The rows of text stay on the page of the first photos. */
export function form(rows: readonly PaperCell[][]): RenderedTable {
  const kept = rows.map((cells, index) =>
    cells.map((one) => ({
      ...one,
      blocks: one.blocks.map((block) => laidOut(block, { keepNext: index < rows.length - 1 })),
    })),
  )
  return grid(kept, { widths: FORM_WIDTHS })
}

/** Rows of a form: the names of the files that it cannot show, then the photos in pairs. */
export function attachmentRows(attachments: Attachments, lang: Plan['lang']): PaperCell[][] {
  const words = BINDER_WORDS[lang]
  const photos = photosOf(attachments)
  const names = attachments.files
    .filter((file) => !photos.includes(file))
    .map(({ name }) => name + PAPER_WORDS[lang].aside(words.unavailable))
  const pairs = Map.groupBy(photos, (_, index) => index >> 1)
  return [
    ...(names.length > 0 ? [formRow(words.files, names.join('\n'))] : []),
    ...[...pairs.values()].map((pair) =>
      pair.map((file) => ({ blocks: [photo(file)], span: 4 / pair.length })),
    ),
  ]
}
