import { type IParagraphOptions, Paragraph, type Table } from 'docx'
import { INDENT_EM } from '#shared/plan/blocks/layout.ts'
import { ANNEX_IDS, isAnnexTable } from '#shared/reading/render/annex.ts'
import type { LaidOut } from '#shared/reading/render/layout.ts'
import type { List, RenderedBlock, TextBlock } from '#shared/reading/render/tree.ts'
import { blockText } from '#shared/reading/render/walk.ts'
import { wrappingWidth } from '../../papers/title.ts'
import { closingRows } from '../annexLayout.ts'
import { textWidth } from '../characters.ts'
import { splitWideTable } from '../tableGrid.ts'
import { type Hanging, typedLines } from '../typedLists.ts'
import { type ImageFiles, imageParagraph } from './image.ts'
import { withLayout } from './layout.ts'
import type { ListReference, WordNumbering } from './numbering.ts'
import { CHARACTER, HEADING_STYLES, NO_INDENT, SIZE } from './officialStyles.ts'
import { inlineContent, type RunInsertion, textRuns } from './runs.ts'
import { wordTable } from './table.ts'
import type { Typography } from './typography.ts'

export type BodyContext = {
  typography: Typography
  numbering: WordNumbering
  markers: ReadonlyMap<TextBlock, readonly RunInsertion[]>
  /** The style of plain paragraphs. */
  style: 'BodyText' | 'TableText' | 'TableHeading'
  width: number
  listDepth: number
  files?: ImageFiles
  /** Whether plain paragraphs stay on the page of what follows them. */
  keepNext?: boolean
  /** Whether nothing follows these blocks in the file. */
  endsFile?: boolean
  /** The lines whose markers are text. */
  typed?: ReadonlyMap<RenderedBlock, Hanging>
}

const TABLE_GAP = 160
const SLIM = { spacing: { before: 0, after: 0, line: 20, lineRule: 'exact' }, run: { size: 2 } } as const
const MAX_INDENT_LEVELS = 8

function listOf(block: TextBlock, { numbering, typography, typed }: BodyContext): ListReference | null {
  if (typed?.has(block)) return null
  if (block.type === 'heading')
    return block.level === 0 ? null : numbering.heading(block.number, block.level - 1)
  const isBullet = typography.hanging > 0 && /^[•·●○*–—-]\s+$/u.test(block.number)
  return isBullet ? numbering.bullet(block.number.trim()) : numbering.item(block.number, 'items')
}

function indentOf(
  block: TextBlock,
  { style, listDepth, typed, typography: { hanging, bodySize } }: BodyContext,
  isNumbered: boolean,
): IParagraphOptions['indent'] {
  const { align, indent = 0 } = block
  const own = indent * INDENT_EM * CHARACTER
  if (align === 'center' || align === 'right') return { ...NO_INDENT, left: own }
  const levels = Math.min(Math.max(0, listDepth - 1), MAX_INDENT_LEVELS)
  if (hanging > 0) {
    const left = own + (levels + Number(isNumbered || listDepth > 0)) * hanging
    if (isNumbered) return { left, hanging }
    const { words = 0, marker = 0 } = typed?.get(block) ?? {}
    const twips = (ems: number): number => Math.round(ems * bodySize * 10)
    return left + words > 0 ? { left: left + twips(words), hanging: twips(marker) } : undefined
  }
  const nesting = levels * CHARACTER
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
  const { typography } = context
  const hasOwnStyle = block.layout?.part !== undefined
  const list = hasOwnStyle ? null : listOf(block, context)
  const isHeading = block.type === 'heading' && !hasOwnStyle
  // Among lines of the body's size, a section's heading keeps its style's size, as its number does.
  const keepsSize = isHeading && block.level > 0 && block.layout?.points === SIZE.body / 2
  const points = keepsSize ? undefined : block.layout?.points
  const isNumbered = list !== null || layout.numbering !== undefined
  const options: IParagraphOptions = {
    style: isHeading ? HEADING_STYLES[block.level] : context.style,
    // False switches off the number that a heading style would add.
    numbering: list ?? (isHeading && block.level > 0 ? false : undefined),
    alignment: block.align === 'justify' ? 'both' : (block.align ?? undefined),
    indent: titleIndent(block, context) ?? indentOf(block, context, isNumbered),
    widowControl: typography.widowControl,
    ...layout,
    children: [
      ...textRuns(list === null ? block.number : ''),
      ...inlineContent(block.runs, context.markers.get(block) ?? [], points && typography.sizeOf(points)),
      ...textRuns(block.note),
    ],
  }
  return new Paragraph(withLayout(options, block.layout, typography))
}

/** 落款: where the date is inset from the right edge, the issuer is centered above it. */
function signatureLayout(
  block: TextBlock,
  blocks: readonly RenderedBlock[],
  index: number,
  { signatureInset, line, leading }: Typography,
): IParagraphOptions {
  let date = block
  for (let at = index, next = blocks[at]; next?.type === 'signature'; next = blocks[++at]) date = next
  const inset =
    signatureInset === null
      ? 0
      : signatureInset + (textWidth(blockText(date)) - textWidth(blockText(block))) / 2
  return {
    style: 'Signature',
    keepNext: date !== block,
    indent:
      block.align === 'right'
        ? { right: Math.round(Math.max(0, inset) * CHARACTER) }
        : { left: (block.indent ?? 0) * INDENT_EM * CHARACTER },
    spacing: blocks[index - 1]?.type === 'signature' ? undefined : { before: line, ...leading(line) },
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

export function writeBody(blocks: readonly LaidOut[], parent: BodyContext): (Paragraph | Table)[] {
  // Without a hanging indent, as in Chinese, Word's numbers stand where typed ones do.
  const context = parent.typography.hanging > 0 ? { ...parent, typed: typedLines(blocks) } : parent
  return blocks.flatMap((block, index) => {
    const below = blocks[index + 1]
    const next = below?.type
    const isAboveEnd = next === 'signature' || (below?.type === 'paragraph' && below.id === ANNEX_IDS.note)
    switch (block.type) {
      case 'monthHeading':
        return new Paragraph({ style: 'MonthHeading', children: textRuns(block.text) })
      case 'image':
        return imageParagraph(block, context.files?.get(block.file), context.width)
      case 'list':
        return writeList(block, context)
      case 'table': {
        const kept = closingRows(block).flat()
        const end = (isAnnexTable(block) || block.layout?.slimEnd) && SLIM
        const parts = splitWideTable(block).flatMap((part) => [
          wordTable(part, context.width, context.typography, (cell, width) =>
            writeBody(cell.blocks, {
              ...context,
              width,
              keepNext: kept.includes(cell),
              style: cell.header ? 'TableHeading' : 'TableText',
            }),
          ),
          new Paragraph({ style: 'TableText', ...(next === undefined && end) }),
        ])
        // After a full page, LibreOffice prints a closing paragraph on a blank one, and a verifier takes a slim one for
        // hidden text. So an annex that ends the file has none.
        if (context.endsFile && isAnnexTable(block) && next === undefined) return parts.slice(0, -1)
        // Word joins adjacent tables, and a section or cell must end with a paragraph.
        return next === 'table' || next === undefined ? parts : parts.slice(0, -1)
      }
      case 'signature':
        return writeParagraph(block, context, signatureLayout(block, blocks, index, context.typography))
      default:
        if (next === 'table')
          return writeParagraph(block, context, { keepNext: true, spacing: { after: TABLE_GAP } })
        // The 落款, with the line that names the annex, must not be alone on the last page.
        return writeParagraph(block, context, isAboveEnd || context.keepNext ? { keepNext: true } : {})
    }
  })
}
