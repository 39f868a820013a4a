import type { NoticePart } from '../reader/frontMatter.ts'
import type { RenderedBlock } from './tree.ts'

/** What an output needs beyond the stored layout. Only Word has all of it, and it is never stored. */
export type PrintLayout = {
  /** Paragraphs and headings: a part that GB/T 9704 sets in its own way. */
  part?: NoticePart
  /** Paragraphs: no first-line indent. */
  flush?: boolean
  /** Paragraphs: how far the lines after the first are indented, in characters. */
  hanging?: number
  /** Paragraphs: stays whole, and on the page of the next block. */
  keepNext?: boolean
  /** Paragraphs: the space above and below, in lines of body text. */
  before?: number
  after?: number
  /** Paragraphs: the font size in points. The line height follows it. */
  points?: number
  /** Tables: each column's share of the width. */
  widths?: readonly number[]
  /** Tables: the least height of the rows below the header, in millimetres. */
  rowHeight?: number
  /** Tables: dashed lines between the rows, to cut along, instead of a grid. */
  cutLines?: boolean
  /** Tables: the paragraph that Word needs after a last table has no height, so that it starts no blank page. */
  slimEnd?: boolean
}

export type LaidOut<Block = RenderedBlock> = Block & { layout?: PrintLayout }

export const laidOut = <Block extends RenderedBlock>(
  block: LaidOut<Block>,
  layout: PrintLayout,
): LaidOut<Block> => ({
  ...block,
  layout: { ...block.layout, ...layout },
})
