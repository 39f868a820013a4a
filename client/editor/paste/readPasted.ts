import { visibleText } from '../../../shared/inputs/html/visible.ts'
import { readHtml } from './readHtml.ts'
import { type ReadText, readText } from './readText.ts'
import { isOwnHtml } from './visibleHtml.ts'

export type Pasted = { text: string; html: string }

/** Structure that plain text loses: lists, headings, tables and Word's list paragraphs. */
const STRUCTURED_HTML = /<(?:table|[uo]l|h[1-6])[\s>]|mso-list/iu

const isMultiline = (text: string): boolean =>
  text.split('\n').filter((line) => line.trim() !== '').length > 1

/** Null for a single line, or for content copied from our own editor. */
function readBlocks({ text, html }: Pasted): ReadText | null {
  if (isOwnHtml(html)) return null
  const plain = visibleText(text)
  // Prefer the plain text, which has the numbers as displayed, unless the HTML has more structure.
  if (STRUCTURED_HTML.test(html) || (html !== '' && !isMultiline(plain))) {
    const read = readHtml(html, plain)
    return read.blocks.length > 1 ? read : null
  }
  return isMultiline(plain) ? readText(plain, html) : null
}

const hasPlanContent = ({ plan }: ReadText): boolean =>
  plan.title !== null || plan.sections.length + plan.goals.length + plan.monthly.length > 0

/** The pasted text as a plan's blocks, or null if it has no title, section, goal or monthly item. */
export function readPasted(pasted: Pasted): ReadText | null {
  const read = readBlocks(pasted)
  return read !== null && hasPlanContent(read) ? read : null
}
