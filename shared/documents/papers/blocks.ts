/** The parts that papers are built from. */
import type { FileContents } from '#shared/plan/files/file.ts'
import { heading, paragraph, signature } from '#shared/reading/render/build.ts'
import { laidOut, type PrintLayout } from '#shared/reading/render/layout.ts'
import type { RenderedBlock, RenderedTable, TableCell, TextBlock } from '#shared/reading/render/tree.ts'
import type { Facts } from './facts.ts'
import { breakTitle } from './title.ts'
import { PEN_BLANK } from './words.ts'

/** A paper's content and page setup. */
export type Paper = {
  blocks: RenderedBlock[]
  footer?: string
  landscape?: boolean
  /** A sheet to cut up: narrow margins and no page number. */
  slips?: boolean
  files?: FileContents
}

/** 三号, 四号 and 五号. */
export const POINTS = { body: 16, small: 14, note: 10.5 }

/** Each line is a list of parts, between which it may be broken again. */
export const title = (...lines: (readonly string[])[]): TextBlock =>
  heading(lines.map((parts) => breakTitle(parts)).join('\n'), 0)

/** Body paragraphs. False leaves one out. */
export const prose = (...texts: (string | false)[]): TextBlock[] =>
  texts
    .flatMap((text) => (text === false ? [] : text.split('\n').filter(Boolean)))
    .map((text) =>
      // Justifying would stretch a line that ends before a blank.
      paragraph(text, text.includes('____') ? 'left' : null),
    )

export const flush = (text: string, layout: PrintLayout = {}): TextBlock =>
  laidOut(paragraph(text, 'left'), { flush: true, ...layout })

export const field = ({ words }: Facts, label: string, value: string): string =>
  label + words.colon + (value || PEN_BLANK + PEN_BLANK)

export const numbered = ({ words }: Facts, texts: readonly string[]): TextBlock[] =>
  texts.map((text, index) => ({ ...paragraph(text), number: words.item(index) }))

export const sections = ({ words }: Facts, ...parts: [string, RenderedBlock[]][]): RenderedBlock[] =>
  parts.flatMap(([name, blocks], index) => [{ ...heading(name, 1), number: words.section(index) }, ...blocks])

/** Keeps the paragraphs on the page of whatever follows them. */
export const keptWithNext = (blocks: readonly TextBlock[]): TextBlock[] =>
  blocks.map((block) => laidOut(block, { keepNext: true }))

/** Closer lines than a plan's, so that a short paper fits one page. */
export const closeSet = (blocks: readonly RenderedBlock[]): RenderedBlock[] =>
  blocks.map((block) => laidOut(block, { points: POINTS.body }))

/** 落款, with room above it for a stamp. */
export const signed = (issuer: string, date: string): TextBlock[] => [signature(issuer), signature(date)]

export type PaperCell = { blocks: RenderedBlock[]; header?: boolean; span?: number }

export const label = (text: string): PaperCell => ({ blocks: [paragraph(text, 'center')], header: true })

export const cell = (text: string, align: 'left' | 'center' = 'center', span = 1): PaperCell => ({
  blocks: text.split('\n').map((line) => paragraph(line, align)),
  span,
})

export function grid(
  rows: readonly (readonly PaperCell[])[],
  layout: PrintLayout & Required<Pick<PrintLayout, 'widths'>>,
): RenderedTable {
  const place = (cells: readonly PaperCell[]): TableCell[] => {
    let next = 0
    return cells.map(({ blocks, header = false, span = 1 }) => {
      const column = next
      next += span
      return { id: null, header, column, rowSpan: 1, columnSpan: span, blocks }
    })
  }
  return laidOut<RenderedTable>(
    { type: 'table', columns: layout.widths.length, rows: rows.map(place) },
    { slimEnd: true, ...layout },
  )
}
