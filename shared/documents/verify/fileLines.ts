import {
  type BodyBlock,
  isTrackedDeletion,
  type WordParagraph,
} from '#shared/reading/inputs/docx/bodyTree.ts'
import { listOf, type Numbering } from '#shared/reading/inputs/docx/numbering.ts'
import type { Styles } from '#shared/reading/inputs/docx/styles.ts'
import { pictureLine, rowLines, styled, tidy } from './lines.ts'

/** Word draws the bullet of the Symbol font from this private code. */
const SYMBOL_BULLET = '\uf0b7'

/** What a reader sees of a Word body, with its automatic numbers. Call in document order. */
export class FileLines {
  /** False once a number was met that Word may draw differently. */
  isExact = true
  private readonly styles: Styles
  private readonly numbering: Numbering

  constructor(styles: Styles, numbering: Numbering) {
    this.styles = styles
    this.numbering = numbering
  }

  of(blocks: readonly BodyBlock[]): string[] {
    return blocks.flatMap((block) => {
      if (block.kind === 'paragraph')
        return [tidy(this.numberOf(block) + wordParagraphText(block))].filter(Boolean)
      return block.rows.flatMap(({ before, cells }) =>
        rowLines([
          ...Array.from({ length: before }, () => ({ lines: [], columns: 1, isBelow: false })),
          // Word does not show the text of a cell that is merged into its neighbour.
          ...cells.map((cell) => ({ ...cell, lines: cell.isBehind ? ['←'] : this.of(cell.blocks) })),
        ]),
      )
    })
  }

  numberOf(paragraph: WordParagraph): string {
    const list = listOf(paragraph, this.styles)
    if (list === null) return ''
    const { text, isSpaced, isExact } = this.numbering.next(list)
    this.isExact &&= isExact
    return text.replace(SYMBOL_BULLET, '•') + (isSpaced ? ' ' : '')
  }
}

/** `without` names the fields whose figures are left out. */
export const wordParagraphText = ({ pieces }: WordParagraph, without: readonly string[] = []): string =>
  pieces
    .map((piece) => {
      if (piece.kind === 'picture') return pictureLine(piece.image?.file ?? '')
      if (piece.kind === 'pageBreak') return ' '
      if (piece.kind === 'object') return piece.text
      if (piece.kind !== 'text' || piece.omitted === 'hidden' || isTrackedDeletion(piece)) return ''
      return without.includes(piece.field) && /^\d*$/u.test(piece.text)
        ? ' '
        : styled(piece.text, piece.omitted === 'struck', piece.script)
    })
    .join('')
