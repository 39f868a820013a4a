import type { Editor } from '@tiptap/core'
import { maskedYearIn, proposedYears, yearsNamed } from '#shared/plan/check/maskedYear.ts'
import type { ReadPlan } from '#shared/questions/question.ts'
import { planYear } from '../../lib/planYear.ts'

/** The years that fit the mask in `quote`: those that the plan names, or else those around today. */
export function yearChoices(quote: string, { plan, blocks }: ReadPlan, today = new Date()): string[] {
  const mask = maskedYearIn(quote)?.mask ?? ''
  const named = proposedYears(mask, yearsNamed(plan, blocks))
  const year = planYear(today)
  return named.length > 0 ? named : proposedYears(mask, [year, year - 1, year + 1].map(String))
}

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
