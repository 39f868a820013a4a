import { type IParagraphOptions, Paragraph, type Table } from 'docx'
import { INDENT_EM } from '#shared/plan/layout.ts'
import type { LaidOut } from '#shared/reading/render/layout.ts'
import type { List, RenderedBlock, TextBlock } from '#shared/reading/render/tree.ts'
import { blockText } from '#shared/reading/render/walk.ts'
import { wrappingWidth } from '../../papers/title.ts'
import { textWidth } from '../characters.ts'
import { splitWideTable } from '../tableGrid.ts'
import { type ImageFiles, imageParagraph } from './image.ts'
import { withLayout } from './layout.ts'
import type { ListReference, WordNumbering } from './numbering.ts'
import { CHARACTER, HEADING_STYLES, LINE, NO_INDENT, SIZE } from './officialStyles.ts'
import { inlineContent, type Marker, textRuns } from './runs.ts'
import { wordTable } from './table.ts'

export type BodyContext = {
  numbering: WordNumbering
  markers: ReadonlyMap<TextBlock, readonly Marker[]>
  /** The style of plain paragraphs. */
  style: 'BodyText' | 'TableText' | 'TableHeading'
  width: number
  listDepth: number
  files?: ImageFiles
}

const TABLE_GAP = 160
const MAX_INDENT_LEVELS = 8

function listOf(block: TextBlock, numbering: WordNumbering): ListReference | null {
  if (block.type !== 'heading') return numbering.item(block.number, 'items')
  return block.level === 0 ? null : numbering.heading(block.number, block.level - 1)
}

function indentOf(
  { align, indent = 0 }: TextBlock,
  { style, listDepth }: BodyContext,
): IParagraphOptions['indent'] {
  const own = indent * INDENT_EM * CHARACTER
  if (align === 'center' || align === 'right') return { ...NO_INDENT, left: own }
  const nesting = Math.min(Math.max(0, listDepth - 1), MAX_INDENT_LEVELS) * CHARACTER
  if (style !== 'BodyText') return { ...NO_INDENT, left: own + nesting }
  return own + nesting > 0 ? { left: own + 2 * nesting } : undefined
}

/** Less than a character, but enough for the wider digits of some fonts. */
const TITLE_SLACK = 0.85

/** Margins balance a long title. A line break would change the text, which is verified and imported again. */
function titleIndent(block: TextBlock, { width }: BodyContext): IParagraphOptions['indent'] {
  const isTitle = block.type === 'heading' && block.level === 0 && block.align === 'center' && !block.indent
  const ems = isTitle ? wrappingWidth(blockText(block)) : null
  if (ems === null) return undefined
  const margin = Math.max(0, Math.round((width - (ems + TITLE_SLACK) * SIZE.title * 10) / 2))
  return { ...NO_INDENT, left: margin, right: margin }
}

function writeParagraph(
  block: LaidOut<TextBlock>,
  context: BodyContext,
  layout: IParagraphOptions,
): Paragraph {
  const hasOwnStyle = block.layout?.part !== undefined
  const list = hasOwnStyle ? null : listOf(block, context.numbering)
  const isHeading = block.type === 'heading' && !hasOwnStyle
  const points = block.layout?.points
  const options: IParagraphOptions = {
    style: isHeading ? HEADING_STYLES[block.level] : context.style,
    // False switches off the number that a heading style would add.
    numbering: list ?? (isHeading && block.level > 0 ? false : undefined),
    alignment: block.align === 'justify' ? 'both' : (block.align ?? undefined),
    indent: titleIndent(block, context) ?? indentOf(block, context),
    // Widow control would leave pages short of their 22 lines.
    widowControl: false,
    ...layout,
    children: [
      ...textRuns(list === null ? block.number : ''),
      ...inlineContent(block.runs, context.markers.get(block) ?? [], points && 2 * points),
      ...textRuns(block.note),
    ],
  }
  return new Paragraph(withLayout(options, block.layout))
}

/** 落款: the date ends four characters from the right edge, and the issuer is centered above it. */
function signatureLayout(
  block: TextBlock,
  blocks: readonly RenderedBlock[],
  index: number,
): IParagraphOptions {
  let date = block
  for (let at = index, next = blocks[at]; next?.type === 'signature'; next = blocks[++at]) date = next
  const inset = 4 + (textWidth(blockText(date)) - textWidth(blockText(block))) / 2
  return {
    style: 'Signature',
    keepNext: date !== block,
    indent:
      block.align === 'right'
        ? { right: Math.round(Math.max(0, inset) * CHARACTER) }
        : { left: (block.indent ?? 0) * INDENT_EM * CHARACTER },
    spacing:
      blocks[index - 1]?.type === 'signature' ? undefined : { before: LINE, line: LINE, lineRule: 'exact' },
  }
}

function writeList({ ordered, start, items }: List, parent: BodyContext): (Paragraph | Table)[] {
  const context = { ...parent, listDepth: parent.listDepth + 1 }
  return items.flatMap(({ blocks }, index) => {
    const [first, ...rest] = blocks
    if (first?.type !== 'paragraph') return writeBody(blocks, context)
    const number = `${start + index}. `
    const numbering = ordered
      ? context.numbering.item(number, `list ${context.listDepth}`)
      : context.numbering.bullet()
    const paragraph =
      numbering === null
        ? writeParagraph({ ...first, number }, context, {})
        : writeParagraph(first, context, { numbering })
    return [paragraph, ...writeBody(rest, context)]
  })
}

export function writeBody(blocks: readonly RenderedBlock[], context: BodyContext): (Paragraph | Table)[] {
  return blocks.flatMap((block, index) => {
    const next = blocks[index + 1]?.type
    switch (block.type) {
      case 'monthHeading':
        return new Paragraph({ style: 'MonthHeading', children: textRuns(block.text) })
      case 'image':
        return imageParagraph(block, context.files?.get(block.file), context.width)
      case 'list':
        return writeList(block, context)
      case 'table': {
        const parts = splitWideTable(block).flatMap((part) => [
          wordTable(part, context.width, (cell, width) =>
            writeBody(cell.blocks, { ...context, width, style: cell.header ? 'TableHeading' : 'TableText' }),
          ),
          new Paragraph({ style: 'TableText' }),
        ])
        // Word joins adjacent tables, and a body or cell must end with a paragraph.
        return next === 'table' || next === undefined ? parts : parts.slice(0, -1)
      }
      case 'signature':
        return writeParagraph(block, context, signatureLayout(block, blocks, index))
      default:
        if (next === 'table')
          return writeParagraph(block, context, { keepNext: true, spacing: { after: TABLE_GAP } })
        // The 落款 must not be alone on the last page.
        return writeParagraph(block, context, next === 'signature' ? { keepNext: true } : {})
    }
  })
}
