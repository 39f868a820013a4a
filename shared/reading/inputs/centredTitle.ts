import { type MarkedHeadings, splitLines } from '../reader/lines.ts'
import { joinTitleLines } from '../reader/repairs/titleLines.ts'
import type { DocumentText } from './docx/document.ts'

const SEARCH_LINES = 8
/** The end of a red head or of a 文号, and the label of an annex. */
const ABOVE_TITLE = /(?:文件|[号號])$|^附[件表]|[—―─━_]{3}/u

/** The document's headings, with a title that was typed as several centred paragraphs marked on each of them. */
export function withCentredTitle({ text, marked, aligns, marks, isExport }: DocumentText): MarkedHeadings {
  const lines = text.split('\n', SEARCH_LINES).map((line) => line.trim())
  const isPart = (line: string, at: number): boolean =>
    (marked.has(at) ? marked.get(at) === 0 : aligns?.get(at)?.align === 'center') &&
    !ABOVE_TITLE.test(line) &&
    !marks?.get(at)?.some(({ name }) => name === 'red')
  const centred = new Map(lines.flatMap((line, at) => (isPart(line, at) ? [[at, 0] as const] : [])))
  // Gongni writes a title as one paragraph.
  if (isExport || centred.size < 2) return marked
  const title = joinTitleLines(splitLines(lines.join('\n')).lines, centred).find((line) =>
    line.text.includes('\n'),
  )
  if (title === undefined) return marked
  const parts = title.text.split('\n').map((_, index) => [title.sourceLine + index, 0] as const)
  return new Map([...marked, ...parts.filter(([at]) => centred.has(at))])
}
