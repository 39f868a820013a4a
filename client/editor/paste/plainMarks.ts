import type { Layout } from '#shared/plan/layout.ts'
import { markTypesPerUnit, type Mark } from '#shared/plan/marks.ts'
import type { LineAligns } from '#shared/reading/inputs/alignBlocks.ts'
import { type CharMarks, marksFromChars } from '#shared/reading/inputs/html/charMarks.ts'
import { hasFormatting } from '#shared/reading/inputs/html/htmlMarks.ts'
import type { LineMarks } from '#shared/reading/inputs/marked.ts'
import { documentOfHtml } from './htmlDocument.ts'
import { lineKey } from './plainNumbers.ts'

/** The marks of each non-whitespace character of a line. */
const visibleCharMarks = (words: string, marks: readonly Mark[]): CharMarks =>
  markTypesPerUnit(words.length, marks).filter((_, at) => !/\s/u.test(words[at] ?? ''))

/** The marks and alignment for plain text that came with HTML: each line takes those of the matching HTML line. */
export function plainFormatting(text: string, html: string): { marks: LineMarks; aligns: LineAligns } {
  const found = { marks: new Map<number, readonly Mark[]>(), aligns: new Map<number, Layout>() }
  if (!hasFormatting(html) && !/align|<center|break-|@page/iu.test(html)) return found
  const document = documentOfHtml(html)
  const lines = document.text.split('\n').map((words, line) => ({ words, line }))
  const byText = Map.groupBy(lines.toReversed(), ({ words }) => lineKey(words))
  for (const [line, words] of text.split('\n').entries()) {
    const match = byText.get(lineKey(words.trim()))?.pop()
    if (match === undefined) continue
    const marks = marksFromChars(words, visibleCharMarks(match.words, document.marks?.get(match.line) ?? []))
    if (marks.length > 0) found.marks.set(line, marks)
    const align = document.aligns?.get(match.line)
    if (align !== undefined) found.aligns.set(line, align)
  }
  return found
}
