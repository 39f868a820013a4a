/** Constructors for rendered blocks that do not come from a plan's text. */
import type { TextBlock } from './tree.ts'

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
