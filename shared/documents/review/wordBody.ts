/** A Word body as the review compares it: plain text with its authors and comments, without automatic numbers. */
import { readBody } from '#shared/reading/inputs/docx/body.ts'
import type {
  BodyBlock,
  WordParagraph,
  ParagraphPiece,
  TextPiece,
} from '#shared/reading/inputs/docx/bodyTree.ts'
import type { Styles } from '#shared/reading/inputs/docx/styles.ts'
import { Omissions } from '#shared/reading/inputs/omissions.ts'

/** A tracked change, by its place in the paragraph's text. A deletion is empty. */
type Revision = { author: string; from: number; to: number }
export type WordCell = { blocks: WordBlock[]; span: number; continues: boolean }
/** A paragraph, or a table if it has `rows`. Blank paragraphs are left out. */
export type WordBlock = {
  text: string
  style: string
  numbered: boolean
  revisions: Revision[]
  rows?: WordCell[][]
}
/** `original` is the commented text before the tracked changes. */
export type CommentRange = { block: WordBlock; from: number; text: string; original: string }

/** Bounds the work for ranges that never end. */
const MAX_OPEN_RANGES = 200

export const textBlock = (text = ''): WordBlock => ({ text, style: '', numbered: false, revisions: [] })

export const wordCellText = ({ blocks }: { blocks: readonly { text: string }[] }): string =>
  blocks.map(({ text }) => text.trim()).join('\n')

/** A table of plain text, in which a line break separates a cell's paragraphs. */
export function tableBlock(texts: readonly (readonly string[])[]): WordBlock {
  const paragraphs = (text: string): WordBlock[] =>
    text.split('\n').flatMap((line) => (line.trim() === '' ? [] : textBlock(line.trim())))
  const rows = texts.map((row) =>
    row.map((text) => ({ blocks: paragraphs(text), span: 1, continues: false })),
  )
  return { ...textBlock(rows.flat().map(wordCellText).join('\t')), rows }
}

export class WordBody {
  readonly blocks: WordBlock[]
  readonly ranges = new Map<string, CommentRange>()
  readonly deletions: { author: string; text: string }[] = []
  readonly omissions = new Omissions()
  /** All struck-through text. */
  struck = ''
  images = 0
  private readonly wasStruck: string | undefined
  private readonly openRanges = new Map<string, CommentRange>()
  private readonly read = new Map<WordParagraph, WordBlock>()
  private block = textBlock()

  /** Reviewers also delete by striking through: struck text counts as deleted unless it is in `wasStruck`. */
  constructor(xml: string, wasStruck?: string, styles?: Styles) {
    this.wasStruck = wasStruck
    const { blocks, paragraphs } = readBody(xml, styles && { styles })
    for (const paragraph of paragraphs) this.readParagraph(paragraph)
    this.blocks = this.convert(blocks)
  }

  private readParagraph(paragraph: WordParagraph): void {
    const { block } = this
    const { pieces, isBoxed, style, number } = paragraph
    for (const piece of pieces) {
      if (!isBoxed) this.readPiece(piece)
      else if (piece.kind === 'text') this.omissions.add('textbox', piece.text)
    }
    // A blank paragraph's comments pass to the next one.
    if (block.text.trim() === '') return void Object.assign(block, textBlock())
    this.read.set(
      paragraph,
      Object.assign(block, { style: style ?? '', numbered: (number.list ?? '0') !== '0' }),
    )
    this.block = textBlock()
  }

  private readPiece(piece: ParagraphPiece): void {
    if (piece.kind === 'text') this.write(piece)
    else if (piece.kind === 'picture') this.images++
    else if (piece.kind === 'comment' && piece.edge === 'end') this.openRanges.delete(piece.id)
    else if (piece.kind === 'comment' && !this.ranges.has(piece.id)) {
      const range = { block: this.block, from: this.block.text.length, text: '', original: '' }
      this.ranges.set(piece.id, range)
      if (piece.edge === 'start' && this.openRanges.size < MAX_OPEN_RANGES)
        this.openRanges.set(piece.id, range)
    }
  }

  private write({ text, omitted, changes }: TextPiece): void {
    const { block } = this
    if (omitted === 'contents') return
    if (omitted === 'struck') this.struck += text
    const deletion = changes.findLast(({ deletes }) => deletes)
    const isKept =
      !deletion && (omitted === null || (omitted === 'struck' && (this.wasStruck ?? text).includes(text)))
    const from = block.text.length
    if (isKept) block.text += text
    if (deletion) this.deletions.push({ author: deletion.author, text })
    for (const { author } of changes) block.revisions.push({ author, from, to: block.text.length })
    for (const range of this.openRanges.values()) {
      if (isKept) range.text += text
      if (changes.every(({ deletes }) => deletes)) range.original += text
    }
  }

  private convert(blocks: readonly BodyBlock[]): WordBlock[] {
    return blocks.flatMap((block) => {
      if (block.kind === 'paragraph') return this.read.get(block) ?? []
      const rows = block.rows.map(({ cells }) =>
        cells.map((cell) => ({
          blocks: this.convert(cell.blocks),
          span: cell.columns,
          continues: cell.isBelow,
        })),
      )
      return { ...textBlock(), text: rows.flat().map(wordCellText).join('\t'), rows }
    })
  }
}
