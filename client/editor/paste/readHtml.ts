import { alignField } from '#shared/plan/align.ts'
import type { Block } from '#shared/plan/block.ts'
import { shifted } from '#shared/plan/marks.ts'
import type { DocumentText } from '#shared/reading/inputs/docx/document.ts'
import { BULLET } from '#shared/reading/inputs/html/lineWriter.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { clutterOf } from './clutter.ts'
import { documentOfHtml } from './htmlDocument.ts'
import { withPlainNumbers } from './plainNumbers.ts'
import { pastedBlocks, type ReadText, withPastedTables } from './readText.ts'

const MAX_LIST_DEPTH = 8

/** Turns bulleted paragraphs back into list items. A goal keeps the bullet as its number. */
function restoreLists(blocks: readonly Block[]): Block[] {
  return blocks.map((block, index): Block => {
    if (!block.text.startsWith(BULLET)) return block
    const text = block.text.slice(BULLET.length)
    const marks = shifted(block.marks ?? [], -BULLET.length)
    if (block.kind === 'goal') return { ...block, text, marks, number: BULLET }
    if (block.kind !== 'paragraph') return block
    const indent = /[^\n]*$/u.exec(block.lead ?? '')?.[0].length ?? 0
    const depth = Math.min(MAX_LIST_DEPTH, Math.floor(indent / 2))
    return {
      id: block.id,
      kind: 'listItem',
      text,
      marks,
      list: { ordered: false, depth, index },
      ...alignField(block.align),
    }
  })
}

/** Adds the plain text's list numbers to a document's lines, and shifts their marks to match. */
function withListNumbers(document: DocumentText, plain: string): DocumentText {
  const text = withPlainNumbers(document.text, plain)
  const [before, after] = [document.text.split('\n'), text.split('\n')]
  const marks = new Map(
    [...(document.marks ?? [])].map(([line, lineMarks]) => {
      const offset = (after[line]?.length ?? 0) - (before[line]?.length ?? 0)
      return [line, shifted(lineMarks, offset).filter(({ from }) => from >= 0)] as const
    }),
  )
  return { ...document, text, marks }
}

/** Reads HTML with its numbers, lists, headings, tables and formatting. `plain` is the clipboard's text version. */
export function readHtml(html: string, plain: string): ReadText {
  const document = withPastedTables(withListNumbers(documentOfHtml(html), plain))
  const read = pastedBlocks(document)
  const blocks = restoreLists(read.blocks)
  const clutter = clutterOf(document.text, blocks)
  return { front: read.front, blocks, plan: readPlan(read.front, blocks), clutter }
}
