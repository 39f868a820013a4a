import type { Block } from '#shared/plan/blocks/block.ts'
import { MAX_INDENT } from '#shared/plan/blocks/layout.ts'
import { shifted } from '#shared/plan/blocks/marks.ts'
import type { DocumentText } from '#shared/reading/inputs/docx/document.ts'
import { BULLET_MARKER } from '#shared/reading/inputs/html/lineWriter.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { clutterOf } from './clutter.ts'
import { documentOfHtml } from './htmlDocument.ts'
import { withPlainNumbers } from './plainNumbers.ts'
import { pastedBlocks, type PastedPlan, withPastedTables } from './readPastedText.ts'

/** A bulleted paragraph is indented as deep as its list was nested. A goal keeps the bullet as its number. */
function restoreLists(blocks: readonly Block[]): Block[] {
  return blocks.map((block): Block => {
    if (!block.text.startsWith(BULLET_MARKER)) return block
    const marks = shifted(block.marks ?? [], -BULLET_MARKER.length)
    if (block.kind === 'goal')
      return { ...block, text: block.text.slice(BULLET_MARKER.length), marks, number: BULLET_MARKER }
    const depth = Math.floor((/[^\n]*$/u.exec(block.lead ?? '')?.[0].length ?? 0) / 2)
    return block.kind === 'paragraph' && depth > 0 ? { ...block, indent: Math.min(MAX_INDENT, depth) } : block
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
export function readHtml(html: string, plain: string): PastedPlan {
  const document = withPastedTables(withListNumbers(documentOfHtml(html), plain))
  const read = pastedBlocks(document)
  const blocks = restoreLists(read.blocks)
  const clutter = clutterOf(document.text, blocks)
  return { front: read.front, blocks, plan: readPlan(read.front, blocks), clutter }
}
