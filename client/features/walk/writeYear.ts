import type { Editor } from '@tiptap/core'
import { maskedYearIn } from '#shared/plan/maskedYear.ts'

/** Writes the year wherever the text masks one as `quote` does (20xx年). */
export function writeYear(editor: Editor, quote: string, year: string): void {
  const mask = maskedYearIn(quote)?.mask.toLowerCase()
  const { doc, tr } = editor.state
  doc.descendants((node, at) => {
    if (!node.isTextblock) return true
    const text = node.textBetween(0, node.content.size, undefined, '\n')
    for (let offset = 0, found; (found = maskedYearIn(text.slice(offset)));) {
      const from = tr.mapping.map(at + 1 + offset + found.start)
      if (found.mask.toLowerCase() === mask) tr.insertText(year, from, from + found.mask.length)
      offset += found.start + found.quote.length
    }
    return false
  })
  editor.view.dispatch(tr)
}
