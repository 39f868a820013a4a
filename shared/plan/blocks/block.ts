import type { Align } from './align.ts'
import type { BlockId } from '../ids.ts'
import type { ImageAttrs } from './image.ts'
import { hasSignatureLayout, type Orientation } from './layout.ts'
import type { Mark } from './marks.ts'
import type { Masthead } from './masthead.ts'
import type { LineRow } from './row.ts'
import type { StoredPeriod } from './storedPeriod.ts'
import type { SummaryRef } from './summaryRef.ts'
import type { Decisions } from '../decisions/decisions.ts'

/**
 * A plan's text as plain data: one Block per text block, flat, in document order.
 * It is what readings read and what an import makes; the editor's nodes and the Yjs
 * document are other forms of the same thing (shared/text).
 *
 * Invariants:
 * 1. Joining `sourceOf(block)` of all blocks gives back the imported source text, character by character.
 * 2. `number: null` means "draw the number that the place asks for"; a string is drawn verbatim ('' = none).
 */
export type BlockKind = 'heading' | 'paragraph' | 'goal' | 'monthlyItem' | 'listItem' | 'cell'

/** An image beside a block or its table, or inside a cell or list item. */
export type PlacedImage = ImageAttrs & { place: 'before' | 'inside' | 'after' }

export type Block = {
  id: BlockId
  kind: BlockKind
  /** The words, hard breaks as \n, without number, month heading, lead and tail. */
  text: string
  /** All inline formats in an import. From a document only those that affect readings: strikethrough and `readAs`. */
  marks?: readonly Mark[]
  /** Only in imports and comparisons. Readings ignore images, so one never interrupts a month or a numbered run. */
  images?: readonly PlacedImage[]
  /** Absent means automatic: the title is centred and the signature right-aligned. */
  align?: Align
  /** Left indent level from 1 (layout.ts); absent is none. */
  indent?: number
  /** Starts a new page (layout.ts). A table's first cell has it for the table. */
  page?: Orientation
  /** Headings only: 0 is the title line, 1 一、, 2 (一), 3 1、, 4 (1). */
  level?: HeadingLevel
  /** Headings, goals and monthly items: the number as it is in the source with the space after it, '' for none, null for automatic. */
  number?: string | null
  /** Source characters before number and text (line ends, blank lines, indentation); null is one line end, or nothing for the first block. */
  lead?: string | null
  /** Source characters after the text; null is nothing. Only a last block has one on import. */
  tail?: string | null
  /** Monthly items only: calendar months 1..12 given by the month heading, ascending in the order of the source; [] when there is none. */
  months?: readonly number[]
  /** Monthly items only, on the first of a month's run: the heading's source characters up to the item's number (三月份：\n); null is the automatic heading. */
  monthHeading?: string | null
  /** Goals, monthly items, paragraphs and cells: what the line was decided to be (row.ts). Absent if it is undecided. */
  row?: LineRow
  /** The stored corrections as one value (shared/plan/decisions/correction.ts); null is none. */
  fix?: string | null
  /** List items only: the list they are in. */
  list?: { ordered: boolean; depth: number; index: number }
  /**
   * Table cells only: which table of the document, row and column, from 0; `header` for a heading cell. A
   * merged cell says how many `rows` and `columns` it covers; 1 when left out.
   */
  cell?: {
    table: number
    row: number
    column: number
    header: boolean
    rows?: number
    columns?: number
    /** What the column holds, if the user chose that. */
    role?: ColumnRole
    /** The widths of the columns that it covers (columns.ts). */
    widths?: readonly number[]
  }
}

export const COLUMN_ROLES = ['month', 'task', 'goal', 'owner', 'amount', 'other'] as const
export type ColumnRole = (typeof COLUMN_ROLES)[number]
export const parseColumnRole = (value: unknown): ColumnRole | undefined =>
  COLUMN_ROLES.find((role) => role === value)

/** How many columns or rows a merged cell may cover; more is no table of a plan. */
export const CELL_COLUMNS = 100
export const CELL_ROWS = 1_000

export const HEADING_LEVELS = [0, 1, 2, 3, 4] as const
export type HeadingLevel = (typeof HEADING_LEVELS)[number]

/** Where bracketed fields are printed: in an attached table, or in their sentences. */
export const FIELD_PLACEMENTS = ['annex', 'inline'] as const
export type FieldPlacement = (typeof FIELD_PLACEMENTS)[number]

/** Data outside the body: corrections over what the text itself says, and how numbers are drawn. */
export type Front = Masthead & {
  title: string | null
  organisation: string | null
  period: StoredPeriod | null
  kind: PlanKind | null
  /** One sample number per level 1..4, e.g. ['一、', '(一)', '1、', '(1)'], '' for a level without numbers (shared/plan/numbering/numbering.ts). */
  numbering: readonly string[]
  /** Without this setting, fields are printed exactly as they were typed. */
  fields?: FieldPlacement | undefined
  /** Set when a plan is created. Without it, the annex has every column and whole sentences. */
  annexForm?: 'compact' | undefined
  /** Set with `annexForm`. Without it, a compact annex shortens fewer titles, and does not add up the text's costs. */
  annexVersion?: 2 | undefined
  /** Absent in a plan. Set only when the document is created. */
  summary?: SummaryRef | undefined
  /** Absent when there are none. */
  decisions?: Decisions | undefined
}

/** The annex of a new plan. */
export const NEW_ANNEX = { annexForm: 'compact', annexVersion: 2 } as const satisfies Partial<Front>

/** The templates' kinds: what sort of committee plan this is. */
export type PlanKind = 'school-semester' | 'company-year' | 'home-scheme' | 'other'

export const DEFAULT_NUMBERING: readonly string[] = ['一、', '（一）', '1. ', '（1）']
/** Headings of English plans have no numbers. */
export const ENGLISH_NUMBERING: readonly string[] = ['', '', '1. ', '(1) ']

/** Whether the user gave this block the 落款 style. */
export const isSetSignature = (block: Block): boolean =>
  block.kind === 'paragraph' && hasSignatureLayout(block) && block.text.trim() !== ''

/** Whether there is at most a title. */
export const hasNoText = (blocks: readonly Block[]): boolean =>
  blocks.every(({ kind, level, text }) =>
    kind === 'heading' ? level === 0 : kind === 'paragraph' && text === '',
  )
