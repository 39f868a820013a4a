import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { Layout } from '#shared/plan/blocks/layout.ts'
import { type Mark, markTypesPerUnit } from '#shared/plan/blocks/marks.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { LineAligns } from '#shared/reading/inputs/alignBlocks.ts'
import { clutterIn } from '#shared/reading/inputs/clutter.ts'
import { UnreadableFile } from '#shared/reading/inputs/decode.ts'
import type { DocumentText } from '#shared/reading/inputs/docx/document.ts'
import { textWithTables } from '#shared/reading/inputs/formats/delimited.ts'
import { mended } from '#shared/reading/inputs/formats/mended.ts'
import { withTabTables } from '#shared/reading/inputs/formats/tabTables.ts'
import { type CharMarks, marksFromChars } from '#shared/reading/inputs/html/charMarks.ts'
import { hasFormatting } from '#shared/reading/inputs/html/htmlMarks.ts'
import type { LineMarks } from '#shared/reading/inputs/marked.ts'
import { blocksOfText, documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { importPlan } from '#shared/writing/import/importPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { clutterOf } from './clutter.ts'
import { documentOfHtml } from './htmlDocument.ts'
import { pastedLineKey } from './plainNumbers.ts'
import { MAX_PASTED_CELLS } from './visibleHtml.ts'

/** The marks of each non-whitespace character of a line. */
const visibleCharMarks = (words: string, marks: readonly Mark[]): CharMarks =>
  markTypesPerUnit(words.length, marks).filter((_, at) => !/\s/u.test(words[at] ?? ''))

/** The marks and alignment for plain text that came with HTML: each line takes those of the matching HTML line. */
function plainFormatting(text: string, html: string): { marks: LineMarks; aligns: LineAligns } {
  const found = { marks: new Map<number, readonly Mark[]>(), aligns: new Map<number, Layout>() }
  if (!hasFormatting(html) && !/align|<center|break-|@page/iu.test(html)) return found
  const document = documentOfHtml(html)
  const lines = document.text.split('\n').map((words, line) => ({ words, line }))
  const byText = Map.groupBy(lines.toReversed(), ({ words }) => pastedLineKey(words))
  for (const [line, words] of text.split('\n').entries()) {
    const match = byText.get(pastedLineKey(words.trim()))?.pop()
    if (match === undefined) continue
    const marks = marksFromChars(words, visibleCharMarks(match.words, document.marks?.get(match.line) ?? []))
    if (marks.length > 0) found.marks.set(line, marks)
    const align = document.aligns?.get(match.line)
    if (align !== undefined) found.aligns.set(line, align)
  }
  return found
}

/** A text read into blocks and a typed plan. `clutter` lists the blocks that look like web page boilerplate. */
export type PastedPlan = { front: Front; blocks: Block[]; plan: Plan; clutter?: readonly Block[] }

/** Finds delimited tables as an import does. Only those with tabs can keep the formats of the text. */
function pastedDocument(source: string, html: string): DocumentText {
  const document = documentOf(source)
  if (document.marks !== undefined) return withPastedTables(document)
  const formatted = { ...document, ...plainFormatting(source, html) }
  if ([...(formatted.marks?.values() ?? [])].flat().length > 0) return withPastedTables(formatted)
  const read = textWithTables(source)
  if (!read.ok) return formatted
  const cells = read.document.tables.flat(2).length
  return cells > 0 && cells <= MAX_PASTED_CELLS ? read.document : mended(formatted)
}

/** Turns tab-separated lines into tables. They stay lines if there are too many cells. */
function withTablesThatFit(document: DocumentText): DocumentText {
  try {
    const tabled = withTabTables(document)
    return tabled.tables.flat(2).length <= MAX_PASTED_CELLS ? tabled : document
  } catch (cause) {
    if (cause instanceof UnreadableFile) return document
    throw cause
  }
}

/** Finds a paste's tables and mends its layout, as an import does. */
export const withPastedTables = (document: DocumentText): DocumentText => mended(withTablesThatFit(document))

/** Reads a document as an import does. What the text could not take of an annex follows it, since a paste omits nothing. */
export function pastedBlocks(document: DocumentText): { front: Front; blocks: Block[] } {
  const source = { ...document, passed: clutterIn(document.text) }
  const { front, blocks, unused } = importPlan(source, newBlockId, blocksOfText)
  const rest = unused.map((text): Block => ({ id: newBlockId(), kind: 'paragraph', text }))
  return { front, blocks: [...blocks, ...rest] }
}

/** Reads plain text or Markdown synchronously. `html`, if given, supplies the formatting. */
export function readPastedText(source: string, html = ''): PastedPlan {
  const document = pastedDocument(source, html)
  const { text } = document
  const { front, blocks } = pastedBlocks(document)
  return { front, blocks, plan: readPlan(front, blocks), clutter: clutterOf(text, blocks) }
}
