import { unwrap } from '../reader/lines.ts'
import { blockRule } from './rule.ts'

/** A line break, with the line before it and, unconsumed, the line after it. */
const BREAK = /(.*\S)([^\S\n]*\n\s*)(?=(.+))/guy

/** An import keeps every character, so a sentence that a web page wrapped is read whole but printed in pieces. */
export const splitSentences = blockRule((_, { kind, text }) => {
  if (kind === 'heading' || kind === 'cell' || !text.includes('\n')) return []
  const lead = text.length - text.trimStart().length
  return [...text.slice(lead).matchAll(BREAK)].flatMap(
    ({ index, 1: above = '', 2: gap = '', 3: below = '' }) => {
      const joined = unwrap(above + gap + below).text
      // A break after a comma may be meant.
      if (joined.includes('\n') || /[，,]$/u.test(above)) return []
      const start = lead + index + above.length
      const replacement = joined.slice(above.length, -below.length)
      return [{ kind: 'split-sentence', start, end: start + gap.length, replacement, group: '' }]
    },
  )
})
