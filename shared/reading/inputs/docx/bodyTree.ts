/** The content of a Word part, as `readBody` gives it to the import, the review and verification. */
import type { Align } from '#shared/plan/blocks/align.ts'
import type { ImageAttrs } from '#shared/plan/blocks/image.ts'
import type { MarkType } from '#shared/plan/blocks/marks.ts'
import type { OmissionKind } from '../omissions.ts'
import type { NumberOf } from './styles.ts'

/** A tracked change. A move is a deletion in one place and an insertion in another. */
export type TrackedChange = { author: string; deletes: boolean; isMove: boolean }

export type TextPiece = {
  kind: 'text'
  text: string
  looks: MarkType[]
  /** Superscript or subscript; '' on the baseline. */
  script: string
  omitted: OmissionKind | null
  /** The name of the field whose result this is, such as PAGE; '' for typed text. */
  field: string
  changes: readonly TrackedChange[]
}

/** A picture's `image` is null if it cannot be read, and always where no pictures are loaded. */
export type ParagraphPiece =
  | TextPiece
  | { kind: 'pageBreak'; isColumn: boolean }
  | { kind: 'picture'; image: ImageAttrs | null }
  | { kind: 'comment'; id: string; edge: 'start' | 'end' | 'reference' }
  /** Something that no reader here takes as text, such as an equation. */
  | { kind: 'object'; omitted: OmissionKind; text: string }

export type WordParagraph = {
  kind: 'paragraph'
  style: string | null
  /** Its own list and level; list '0' switches off the style's number. */
  number: Partial<NumberOf>
  align: Align | null
  indent?: number
  startsPage?: boolean
  pieces: ParagraphPiece[]
  /** The content of the text boxes that are anchored here. */
  boxes: BodyBlock[]
  isBoxed: boolean
  /** Some of its text is not deleted. */
  hasText: boolean
}

/** `isBelow` and `isBehind`: the cell continues a merged one above it or before it. */
export type BodyCell = {
  blocks: BodyBlock[]
  width?: number
  columns: number
  isBelow: boolean
  isBehind: boolean
}
/** `before` counts the columns that the row leaves out at its start. */
export type BodyRow = { before: number; cells: BodyCell[] }
/** `grid` has the columns' widths. Unless `isFixed`, Word adapts them to the content. */
export type BodyTable = { kind: 'table'; rows: BodyRow[]; grid: number[]; isFixed: boolean }
export type BodyBlock = WordParagraph | BodyTable

/** `end` counts the body's blocks up to the end of the section. */
export type WordSection = { end: number; isLandscape: boolean; isContinuous: boolean }

export type WordBodyTree = {
  sections: WordSection[]
  /** With all tracked changes accepted, except that deleted text stays, as pieces that say so. */
  blocks: BodyBlock[]
  /** In document order, also those that a tracked change removes. */
  paragraphs: WordParagraph[]
  isTracked: boolean
}

export const isTrackedDeletion = ({ changes }: TextPiece): boolean => changes.some(({ deletes }) => deletes)

export const textPieces = ({ pieces }: WordParagraph): TextPiece[] =>
  pieces.filter((piece) => piece.kind === 'text')

/** Appends to `first`, whose paragraph mark is deleted. Its format stays, unless all its text is deleted too. */
export function join(first: WordParagraph, second: WordParagraph): WordParagraph {
  const { pieces, boxes, hasText } = first
  for (const piece of second.pieces) pieces.push(piece)
  for (const box of second.boxes) boxes.push(box)
  return hasText ? first : { ...second, pieces, boxes }
}
