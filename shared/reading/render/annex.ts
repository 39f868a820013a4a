/** Identifies the parts of a plan's annex. They are ordinary rendered blocks that differ only by their ids. */
import { z } from 'zod'
import { BlockId } from '#shared/plan/ids.ts'
import type { RenderedBlock, RenderedDocument, RenderedTable } from './tree.ts'

export const ANNEX_COLUMNS = ['number', 'title', 'target', 'time', 'owners', 'budget', 'notes'] as const
export type AnnexColumn = (typeof ANNEX_COLUMNS)[number]

/** What the annex's table lists. A header is above its `rows`, and the totals are below them. */
export const AnnexIndex = z.object({
  /** `time` holds the frequency too, and `notes` the status and the budget's working. */
  columns: z.array(z.enum(ANNEX_COLUMNS)),
  /** `index` counts the entries of that kind in the block. */
  rows: z.array(
    z.object({ block: BlockId, kind: z.enum(['goal', 'monthlyItem']), index: z.int().nonnegative() }),
  ),
})
export type AnnexIndex = z.infer<typeof AnnexIndex>

/** `note` is the line that names the annex before the signature. `label` starts its page. */
export const ANNEX_IDS = {
  note: BlockId.parse('annex-note'),
  label: BlockId.parse('annex-label'),
  title: BlockId.parse('annex-title'),
}

/** The header is row 0, so an entry's row is its printed number. */
export const annexCellId = (row: number, column: AnnexColumn): BlockId =>
  BlockId.parse(`annex-${row}-${column}`)

/** A title as it may stand in its sentence: an English annex gives it a capital. */
export const uncapitalised = (title: string): string =>
  title.replace(/^[A-Z]/u, (letter) => letter.toLowerCase())

export const isAnnexTable = (block: RenderedBlock): boolean =>
  block.type === 'table' && block.rows[0]?.[0]?.id === annexCellId(0, 'number')

/** The id of the first paragraph in a compact annex. A frozen plan without it keeps the layout that it was adopted in. */
export const COMPACT_ANNEX_ID = BlockId.parse('annex-compact')

export function isCompactAnnex({ rows }: RenderedTable): boolean {
  const first = rows[0]?.[0]?.blocks[0]
  return first?.type === 'paragraph' && first.id === COMPACT_ANNEX_ID
}

/** A printed document. `typed` is its text with all fields and without an annex, if that differs. */
export type PrintedDocument = { document: RenderedDocument; typed?: RenderedBlock[] | undefined }

/** The document that a plan's entries were read from. Anything that reads a rendered plan's text needs this one. */
export const asTyped = ({ document, typed }: PrintedDocument): RenderedDocument =>
  typed ? { ...document, blocks: typed } : document
