import type { IParagraphOptions, ISectionOptions, ITableBordersOptions } from 'docx'
import { NOTE_INDENTS, type NoticePart } from '#shared/reading/reader/frontMatter.ts'
import type { PrintLayout } from '#shared/reading/render/layout.ts'
import { A4, CHARACTER, NO_INDENT } from './officialStyles.ts'
import type { Typography } from './typography.ts'

/** Twips of line height per point of font size. */
const LEADING = 30

/** 主送机关 and 附件, as in §7.3.2, §7.3.4 and §7.3.7. */
function partLayout(part: NoticePart, { alignment }: IParagraphOptions, line: number): IParagraphOptions {
  if (part === 'label') return { style: 'AttachmentLabel', indent: NO_INDENT }
  if (part === 'annexTitle')
    return { style: 'AttachmentTitle', indent: NO_INDENT, alignment: 'center', spacing: undefined }
  const [first, rest] = NOTE_INDENTS[part] ?? [0, 0]
  return {
    style: 'BodyText',
    alignment: alignment ?? 'left',
    indent:
      rest === 0
        ? NO_INDENT
        : { left: rest * CHARACTER, hanging: (rest - first) * CHARACTER, firstLineChars: 0 },
    ...((part === 'note' || part === 'numberedNote') && { spacing: { before: line } }),
  }
}

/** Adds a form's layout to the options that a paragraph has anyway. */
export function withLayout(
  options: IParagraphOptions,
  layout: PrintLayout | undefined,
  { line, leading }: Typography,
): IParagraphOptions {
  if (layout === undefined) return options
  if (layout.part) return { ...options, ...partLayout(layout.part, options, line) }
  const { flush, hanging, keepNext, before, after, points } = layout
  const inset = Math.round((hanging ?? 0) * CHARACTER)
  return {
    ...options,
    ...(flush && { indent: NO_INDENT }),
    ...(inset > 0 && { indent: { left: inset, hanging: inset, firstLineChars: 0 } }),
    ...(keepNext && { keepNext, keepLines: true }),
    spacing: {
      ...options.spacing,
      ...(before !== undefined && { before: Math.round(before * line) }),
      ...(after !== undefined && { after: Math.round(after * line) }),
      ...(points !== undefined && leading(points * LEADING)),
    },
  }
}

const DASHED = { style: 'dashed', size: 4, color: '666666' } as const
const NONE = { style: 'none', size: 0 } as const

export const CUT_LINES: ITableBordersOptions = {
  top: DASHED,
  bottom: DASHED,
  insideHorizontal: DASHED,
  left: NONE,
  right: NONE,
  insideVertical: NONE,
}

const PAGE_MARGINS = { top: 720, bottom: 480, left: 1000, right: 1000 }

export const SLIPS_PAGE: Omit<ISectionOptions, 'children'> = {
  properties: { page: { size: A4, margin: PAGE_MARGINS } },
}
export const SLIPS_WIDTH = A4.width - PAGE_MARGINS.left - PAGE_MARGINS.right
