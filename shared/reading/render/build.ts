/** Constructors for rendered blocks that do not come from a plan's text. */
import type { RenderedTable, TextBlock } from './tree.ts'

export const paragraph = (text: string, align: TextBlock['align'] = null): TextBlock => ({
  type: 'paragraph',
  id: null,
  number: '',
  align,
  runs: text === '' ? [] : [{ text }],
  note: '',
})

/** Level 0 is the title. */
export const heading = (text: string, level: 0 | 1): TextBlock => ({
  ...paragraph(text, level === 0 ? 'center' : null),
  type: 'heading',
  level,
})

export const signature = (text: string): TextBlock => ({ ...paragraph(text, 'right'), type: 'signature' })

export const renderedTable = (
  header: readonly string[],
  rows: readonly (readonly string[])[],
): RenderedTable => ({
  type: 'table',
  columns: header.length,
  rows: [header, ...rows].map((cells) =>
    cells.map((text, column) => ({
      id: null,
      header: cells === header,
      column,
      rowSpan: 1,
      columnSpan: 1,
      blocks: [paragraph(text, 'center')],
    })),
  ),
})
