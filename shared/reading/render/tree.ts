import { z } from 'zod'
import { ALIGNMENTS } from '#shared/plan/blocks/align.ts'
import { CELL_COLUMNS, CELL_ROWS, HEADING_LEVELS } from '#shared/plan/blocks/block.ts'
import { FileHash, Pixels } from '#shared/plan/files/file.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { ImageSize } from '#shared/plan/blocks/image.ts'
import { MAX_INDENT, type Orientation, ORIENTATIONS } from '#shared/plan/blocks/layout.ts'
import { MAX_LETTERHEAD_LENGTH } from '#shared/plan/blocks/masthead.ts'
import { Month, Plan } from '#shared/plan/plan.ts'
import { mayLink } from '#shared/text/mayLink.ts'

/**
 * The rendered document: what a plan says, as plain JSON with everything resolved. It is canonical (fixed key
 * order, adjacent runs merged), so equal documents serialize to equal strings whatever their editing history.
 */
export const RENDER_VERSION = 1

const Flag = z.literal(true).exactOptional()

/** Text with one set of marks. A line break is `\n`. */
export const RenderedRun = z.strictObject({
  text: z.string().min(1),
  bold: Flag,
  italic: Flag,
  underline: Flag,
  strike: Flag,
  highlight: Flag,
  superscript: Flag,
  subscript: Flag,
  red: Flag,
  href: z.string().refine(mayLink).exactOptional(),
})
export type RenderedRun = z.infer<typeof RenderedRun>

/** Null where the document stores none, as for an imported paragraph inside a cell. */
const Id = BlockId.nullable()

/** On a top-level block that starts a new page (shared/plan/blocks/layout.ts). */
const Page = z.enum(ORIENTATIONS).exactOptional()

const textFields = {
  id: Id,
  /** As printed, with any space after it ('一、', '1. '); '' for none. */
  number: z.string(),
  /** Null is the output format's default for body text. */
  align: z.enum(ALIGNMENTS).nullable(),
  /** Left indent level; absent is none. */
  indent: z.int().min(1).max(MAX_INDENT).exactOptional(),
  page: Page,
  runs: z.array(RenderedRun),
  /** The corrected owners and amount that the text omits, with brackets; '' for none. */
  note: z.string(),
}

/** Level 0 is the title. */
const Heading = z.strictObject({
  type: z.literal('heading'),
  level: z.literal(HEADING_LEVELS),
  ...textFields,
})
/** A `signature` is one line of the 落款: the issuer or the date. */
const Paragraph = z.strictObject({
  type: z.enum(['paragraph', 'signature', 'goal', 'monthlyItem']),
  ...textFields,
})
export type TextBlock = z.infer<typeof Heading> | z.infer<typeof Paragraph>

const MonthHeading = z.strictObject({
  type: z.literal('monthHeading'),
  text: z.string(),
  months: z.array(Month),
  page: Page,
})
export type MonthHeading = z.infer<typeof MonthHeading>

/** `file` is the content's hash, so a fingerprint covers the image itself. See shared/plan/blocks/image.ts. */
const ImageBlock = z.strictObject({
  type: z.literal('image'),
  id: Id,
  file: FileHash,
  width: Pixels,
  height: Pixels,
  size: ImageSize,
  alt: z.string(),
  align: z.enum(ALIGNMENTS),
})
export type ImageBlock = z.infer<typeof ImageBlock>

export type ListItem = { id: BlockId | null; blocks: RenderedBlock[] }
export type List = { type: 'list'; ordered: boolean; start: number; items: ListItem[] }

/** A merged cell appears once, in the row where it starts. `column` counts from 0. */
export type TableCell = {
  id: BlockId | null
  header: boolean
  column: number
  rowSpan: number
  columnSpan: number
  blocks: RenderedBlock[]
}
/** `widths` are the columns' shares. Without them, a writer takes the widths from the content. */
export type RenderedTable = {
  type: 'table'
  columns: number
  rows: TableCell[][]
  widths?: number[]
  page?: Orientation
}

export type RenderedBlock = TextBlock | MonthHeading | ImageBlock | List | RenderedTable

export const Blocks: z.ZodType<RenderedBlock[]> = z.lazy(() =>
  z.array(z.discriminatedUnion('type', [Heading, Paragraph, MonthHeading, ImageBlock, List, RenderedTable])),
)

const List = z.strictObject({
  type: z.literal('list'),
  ordered: z.boolean(),
  start: z.int().nonnegative(),
  items: z.array(z.strictObject({ id: Id, blocks: Blocks })),
})

const TableCell = z.strictObject({
  id: Id,
  header: z.boolean(),
  column: z.int().nonnegative(),
  rowSpan: z.int().min(1).max(CELL_ROWS),
  columnSpan: z.int().min(1).max(CELL_COLUMNS),
  blocks: Blocks,
})
const RenderedTable = z.strictObject({
  type: z.literal('table'),
  columns: z.int().positive(),
  rows: z.array(z.array(TableCell)),
  widths: z.array(z.int().positive()).exactOptional(),
  page: Page,
})

const MastheadLine = z.string().max(MAX_LETTERHEAD_LENGTH).optional()

export const RenderedDocument = z.strictObject({
  version: z.literal(RENDER_VERSION),
  lang: Plan.shape.lang,
  /** The plan's name, for file names and metadata. The printed title is among the blocks. */
  title: z.string().nullable(),
  letterhead: MastheadLine,
  documentNumber: MastheadLine,
  blocks: Blocks,
})
export type RenderedDocument = z.infer<typeof RenderedDocument>
