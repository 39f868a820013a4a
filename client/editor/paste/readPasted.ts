import { visibleText } from '../../../shared/inputs/html/visible.ts'
import { readHtml } from './readHtml.ts'
import { type ReadText, readText } from './readText.ts'
import { isOwnHtml } from './visibleHtml.ts'

export type Pasted = { text: string; html: string }

/** What only HTML tells: lists that a browser numbers, headings, tables, Word's paragraphs of a list. */
const TELLS_MORE = /<(?:table|[uo]l|h[1-6])[\s>]|mso-list/iu

/** Whether something has lines of its own to read. */
const hasLines = (text: string): boolean => text.split('\n').filter((line) => line.trim() !== '').length > 1

/** A pasted text as blocks; null where it is one line, or our own. */
function readBlocks({ text, html }: Pasted): ReadText | null {
  if (isOwnHtml(html)) return null
  const plain = visibleText(text)
  // Programs that give both write into the text what they draw; HTML is the second choice where it says no more.
  if (TELLS_MORE.test(html) || (html !== '' && !hasLines(plain))) {
    const read = readHtml(html, plain)
    return read.blocks.length > 1 ? read : null
  }
  return hasLines(plain) ? readText(plain, html) : null
}

const saysSomething = ({ plan }: ReadText): boolean =>
  plan.title !== null || plan.sections.length + plan.goals.length + plan.monthly.length > 0

/** The pasted text as a plan's blocks, or null if it has no title, section, goal or monthly item. */
export function readPasted(pasted: Pasted): ReadText | null {
  const read = readBlocks(pasted)
  return read !== null && saysSomething(read) ? read : null
}
