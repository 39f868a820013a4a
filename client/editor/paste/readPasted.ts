import type { Editor } from '@tiptap/core'
import type { Slice } from '@tiptap/pm/model'
import { visibleText } from '#shared/reading/inputs/html/visible.ts'
import { nodesOfBlocks } from '#shared/text/toNodes.ts'
import { continuesList } from './entries.ts'
import { pasteFragment } from './fragment.ts'
import { canInsertBlocks } from './insertBlocks.ts'
import type { Pasted } from './ordinaryPaste.ts'
import { readHtml } from './readHtml.ts'
import { type PastedPlan, readPastedText } from './readPastedText.ts'
import { isOwnHtml } from './visibleHtml.ts'

/** Structure that plain text loses: lists, headings, tables and Word's list paragraphs. */
const STRUCTURED_HTML = /<(?:table|[uo]l|h[1-6])[\s>]|mso-list/iu

const isMultiline = (text: string): boolean =>
  text.split('\n').filter((line) => line.trim() !== '').length > 1

const hasPlanContent = ({ plan }: PastedPlan): boolean =>
  plan.title !== null || plan.sections.length + plan.goals.length + plan.monthly.length > 0

/** Prefers the plain text, which has the numbers as displayed, unless the HTML has more structure. */
export function readContent({ text, html }: Pasted): PastedPlan | null {
  const plain = visibleText(text)
  if (STRUCTURED_HTML.test(html) || (html !== '' && !isMultiline(plain))) return readHtml(html, plain)
  return isMultiline(plain) ? readPastedText(plain, html) : null
}

/**
 * Returns the blocks of a pasted plan: one with a title, section, goal or monthly item. Anything smaller is pasted
 * here, which gives true, or is left to the usual paste.
 */
export function readPasted(editor: Editor, { text, html }: Pasted, slice: Slice): PastedPlan | boolean {
  const isStructured = STRUCTURED_HTML.test(html)
  if (isOwnHtml(html)) return pasteFragment(editor, slice.content.content, { isOwn: true, isStructured })
  const read = readContent({ text, html })
  const isOneLine = read === null || read.blocks.length <= 1
  // One line is no heading or month, so it keeps all its words.
  if (isOneLine)
    return pasteFragment(editor, slice.content.content, {
      isOwn: false,
      isStructured: isStructured || slice.content.childCount > 1,
    })
  const nodes = nodesOfBlocks(read.blocks).map((json) => editor.schema.nodeFromJSON(json))
  if (hasPlanContent(read) && canInsertBlocks(editor.state) && !continuesList(editor, nodes)) return read
  return pasteFragment(editor, nodes, { isOwn: false, isStructured })
}
