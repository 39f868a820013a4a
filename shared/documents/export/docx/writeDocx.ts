import { Bookmark, Document, type ISectionOptions, Packer } from 'docx'
import { strToU8, unzipSync, zipSync } from 'fflate'
import { type Masthead, mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { isAnnexTable } from '#shared/reading/render/annex.ts'
import type { RenderedBlock, RenderedDocument, TextBlock } from '#shared/reading/render/tree.ts'
import { walk } from '#shared/reading/render/walk.ts'
import { printable } from '../characters.ts'
import type { ExportThread } from '../comments.ts'
import { hasCompactHead } from '../compactHead.ts'
import { pageSectionsOf } from '../pages.ts'
import { writeBody } from './body.ts'
import { wordComments } from './comments.ts'
import { readPart } from './customParts.ts'
import type { ImageFiles } from './image.ts'
import { SLIPS_PAGE, SLIPS_WIDTH } from './layout.ts'
import { WordNumbering } from './numbering.ts'
import { TYPOGRAPHY, type Typography } from './typography.ts'

/** A red head or 文号 here replaces the document's own. */
export type DocxOptions = Masthead & {
  threads?: readonly ExportThread[]
  /** Of the comments' times. The default is this computer's. */
  timeZone?: string | undefined
  /** The proofing language of an English document. */
  locale?: string | undefined
  landscape?: boolean
  /** A small line beside each page number, such as the code. */
  footer?: string
  /** A sheet to cut up: narrow margins and no footer. */
  slips?: boolean
  files?: ImageFiles
}

type Head = Omit<RenderedDocument, 'blocks'>

const SECTION_END = /<w:p><w:pPr>(<w:sectPr(?:(?!<w:sectPr).)*?<\/w:sectPr>)<\/w:pPr><\/w:p>/u

/** The library ends a section with an empty paragraph, which after a full page would print a blank one. */
function withoutSectionParagraphs(bytes: Uint8Array): Uint8Array {
  const files = unzipSync(bytes)
  const parts = readPart(files, 'word/document.xml').split(SECTION_END)
  const xml = parts.flatMap((part, index) => {
    if (index % 2 === 1) return []
    const end = part.lastIndexOf('</w:pPr>')
    return [part.slice(0, end), parts[index + 1] ?? '', part.slice(end)]
  })
  return zipSync({ ...files, 'word/document.xml': strToU8(xml.join('')) })
}

/** One of several documents in a file. It starts a new page. */
export type DocxPart = DocxOptions & {
  blocks: RenderedBlock[]
  /** Its pages are numbered 3-1, 3-2 and so on, and `partLink` leads to it. Null for pages without numbers. */
  number?: number | null
}

export const partLink = (number: number): string => `#part${number}`

function pageOf(
  { slips, footer = '', number }: DocxPart,
  typography: Typography,
  landscape: boolean,
  isFirst: boolean,
): Omit<ISectionOptions, 'children'> {
  if (slips) return SLIPS_PAGE
  if (number === undefined) return typography.page(landscape, footer, '')
  const { properties, footers } = typography.page(landscape, footer, `${number}-`)
  if (number === null) return { properties }
  const page = { ...properties?.page, ...(isFirst && { pageNumbers: { start: 1 } }) }
  return { properties: { page }, footers: { default: footers?.default } }
}

/**
 * The annex's paragraphs that carry their id as a hidden bookmark, which word processors keep: the header's cells and
 * each row's first one. `annex-3-number` is `_annex_3_number`.
 */
function annexBookmarks(blocks: readonly RenderedBlock[]): [TextBlock, string][] {
  const [header = [], ...rows] = blocks.flatMap((block) =>
    block.type === 'table' && isAnnexTable(block) ? block.rows : [],
  )
  return [...header, ...rows.flatMap((cells) => cells.slice(0, 1))].flatMap(({ id, blocks: [first] }) =>
    id && first && 'runs' in first ? [[first, `_${id.replaceAll('-', '_')}`]] : [],
  )
}

function writePart(part: DocxPart, head: Head, numbering: WordNumbering, isLast: boolean) {
  const { threads = [], files, slips, number } = part
  const typography = TYPOGRAPHY[head.lang]
  const sections = pageSectionsOf(part.blocks, part.landscape ? 'landscape' : 'portrait')
  const printed = { ...head, blocks: sections.flatMap(({ blocks }) => blocks) }
  const { comments, markers } = wordComments(printed, threads, part.timeZone)
  const top = [...walk(printed.blocks)].find((block) => 'runs' in block)
  const bookmarks = annexBookmarks(printed.blocks)
  if (number && top) bookmarks.push([top, partLink(number).slice(1)])
  for (const [block, id] of bookmarks) {
    const children = [new Bookmark({ id, children: [] })]
    markers.set(block, [{ offset: 0, children }, ...(markers.get(block) ?? [])])
  }
  const pages = sections.map(({ orientation, blocks }, index) => {
    const landscape = orientation === 'landscape'
    const width = slips ? SLIPS_WIDTH : typography.textWidth(landscape)
    return {
      ...pageOf(part, typography, landscape, index === 0),
      children: [
        ...(index === 0 ? typography.letterhead(part, hasCompactHead({ orientation, blocks })) : []),
        ...writeBody(blocks, {
          typography,
          numbering,
          markers,
          style: 'BodyText',
          width,
          listDepth: 0,
          files,
          endsFile: isLast && index === sections.length - 1,
        }),
      ],
    }
  })
  return { comments, pages }
}

/** Writes documents one after another as a Word file. Only one may have comments. */
export async function writeParts(
  head: Head,
  parts: readonly DocxPart[],
  locale?: string,
): Promise<Uint8Array> {
  const typography = TYPOGRAPHY[head.lang]
  const { fontTable } = typography
  const numbering = new WordNumbering(typography)
  const written = parts.map((part, at) => writePart(part, head, numbering, at === parts.length - 1))
  const sections = written.flatMap(({ pages }) => pages)
  const file = new Document({
    title: printable(head.title ?? ''),
    creator: 'Gongni',
    lastModifiedBy: 'Gongni',
    styles: typography.styles(locale),
    numbering: numbering.options(),
    comments: { children: written.flatMap(({ comments }) => comments) },
    // With numbers that restart, this would insert blank pages.
    evenAndOddHeaderAndFooters: typography.hasFacingPages && parts.length === 1,
    compatibility: { version: 15, doNotExpandShiftReturn: true, useFELayout: typography.isEastAsian },
    sections,
  })
  const bytes = await Packer.pack(
    file,
    'uint8array',
    false,
    fontTable ? [{ path: 'word/fontTable.xml', data: fontTable }] : [],
  )
  return sections.length === 1 ? bytes : withoutSectionParagraphs(bytes)
}

/** Writes any rendered document, a plan or otherwise. */
export const writeDocx = (document: RenderedDocument, options: DocxOptions = {}): Promise<Uint8Array> =>
  writeParts(
    document,
    [{ ...options, ...mastheadOf(options, document), blocks: document.blocks }],
    options.locale,
  )
