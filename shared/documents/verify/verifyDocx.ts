/** Compares what a reader sees in an adopted Word file with the frozen plan that the file carries. */
import { type Decoder, strictly, UnreadableFile } from '#shared/reading/inputs/decode.ts'
import { readBody } from '#shared/reading/inputs/docx/body.ts'
import {
  type WordBodyTree,
  isTrackedDeletion,
  type WordParagraph,
  textPieces,
} from '#shared/reading/inputs/docx/bodyTree.ts'
import { isZip } from '#shared/reading/inputs/docx/docx.ts'
import { numberingOf } from '#shared/reading/inputs/docx/numbering.ts'
import { exceedsImportLimit, OfficePackage } from '#shared/reading/inputs/docx/parts.ts'
import { Pictures } from '#shared/reading/inputs/docx/pictures.ts'
import { readStamps } from '#shared/reading/inputs/docx/stamp.ts'
import { stylesOf } from '#shared/reading/inputs/docx/styles.ts'
import { VOID_NOTE } from '#shared/reading/inputs/exportMarks.ts'
import { Omissions } from '#shared/reading/inputs/omissions.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { checkCodeOf, matchesCode } from '#shared/record/adoption/code.ts'
import { codeLine } from '../export/adoption.ts'
import { alignTexts, unpairedRanges } from '../review/align.ts'
import { type AdoptedPart, readAdoptedPart } from './adoptedPart.ts'
import { auditContent, auditDefinitions, embedsFont, type AuditObstacle } from './audit.ts'
import { FileLines, wordParagraphText } from './fileLines.ts'
import { shownLine, tidy } from './lines.ts'
import { adoptedFileLines } from './adoptedFileLines.ts'
import { parseTree } from './xmlTree.ts'

export type DocumentRegion = 'text' | 'tracked' | 'hidden' | 'textbox' | 'header' | 'footer' | 'note'
/** `adopted` is empty for an addition, and `found` for a deletion. */
export type DifferingPassage = { place: DocumentRegion; adopted: string; found: string }
export type UnverifiedReason =
  | AuditObstacle
  | 'not-docx'
  | 'too-large'
  | 'damaged'
  | 'no-plan'
  | 'draft'
  | 'tracked'
  | 'other-code'
  | 'embedded-font'

export type DocxVerdict =
  | {
      answer: 'same'
      codeChecked: boolean
      document: RenderedDocument
      /** Lines of the file that the code does not cover. */
      added: string[]
      hasComments: boolean
      /** The file itself says that its adoption is void. */
      isVoid?: true
    }
  | { answer: 'differs'; codeChecked: boolean; passages: DifferingPassage[] }
  | { answer: 'uncheckable'; reason: UnverifiedReason }

const PAGE_FIELDS = ['PAGE', 'NUMPAGES']
const AROUND_PAGE_NUMBER = /^[\s第共页頁/，,—–-]*$/u
const SINGLE_PARTS = ['styles', 'numbering', 'fontTable', 'theme', 'settings'] as const

const uncheckable = (reason: UnverifiedReason): DocxVerdict => ({ answer: 'uncheckable', reason })

const show = (lines: readonly string[], [from, to]: number[]): string =>
  lines.slice(from, to).map(shownLine).join('\n')

function compareLines(adopted: readonly string[], found: readonly string[]): DifferingPassage[] {
  const pairs = alignTexts(adopted, found)
  const ranges = [
    ...unpairedRanges(pairs, adopted.length, found.length),
    ...pairs.flatMap(([a, b]) => (adopted[a] === found[b] ? [] : { before: [a, a + 1], after: [b, b + 1] })),
  ]
  return ranges
    .toSorted((a, b) => (a.before[0] ?? 0) - (b.before[0] ?? 0) || (a.after[0] ?? 0) - (b.after[0] ?? 0))
    .map(({ before, after }) => ({
      place: 'text',
      adopted: show(adopted, before),
      found: show(found, after),
    }))
}

const additions = (place: DocumentRegion, texts: readonly string[]): DifferingPassage[] =>
  [...new Set(texts.map((text) => shownLine(tidy(text))))]
    .filter(Boolean)
    .map((found) => ({ place, adopted: '', found }))

/** Words in the body that are not among its lines, and that a reader sees or can switch on. */
function besideText({ paragraphs }: WordBodyTree): DifferingPassage[] {
  const textsWhere = (isWanted: typeof isTrackedDeletion): string[] =>
    paragraphs.map((one) =>
      textPieces(one)
        .filter(isWanted)
        .map(({ text }) => text)
        .join(''),
    )
  const hidden = textsWhere(({ omitted }) => omitted === 'hidden')
  const boxed = paragraphs.filter(({ isBoxed }) => isBoxed).map((one) => wordParagraphText(one))
  return [
    ...additions('tracked', textsWhere(isTrackedDeletion)),
    ...additions('hidden', hidden),
    ...additions('textbox', boxed),
  ]
}

function compare(parts: OfficePackage, adopted: AdoptedPart, codeChecked: boolean): DocxVerdict {
  const main = parts.mainPart()
  const related = parts.relationships(main)
  const xmlOf = (kind: string): string[] =>
    related.flatMap(({ type, path }) => (type === kind ? (parts.xml(path) ?? []) : []))
  const xml = parts.xml(main)
  if (xml === null || parts.isAmbiguous(SINGLE_PARTS)) return uncheckable('damaged')
  const styles = stylesOf(xmlOf('styles')[0] ?? null)
  const body = readBody(xml, { styles, pictures: new Pictures(parts.media(main), new Omissions()) })
  const lines = new FileLines(styles, numberingOf(xmlOf('numbering')[0] ?? null, styles.listOf))
  const found = lines.of(body.blocks)
  const { document } = adopted.frozen
  const code = tidy(codeLine(checkCodeOf(adopted.fingerprint), document.lang))
  const paragraphsOf = (...kinds: string[]): WordParagraph[] =>
    kinds.flatMap(xmlOf).flatMap((part) => readBody(part, { styles }).paragraphs)
  const inMargin = (kind: 'header' | 'footer'): DifferingPassage[] => {
    const texts = paragraphsOf(kind).map((one) =>
      tidy(lines.numberOf(one) + wordParagraphText(one, PAGE_FIELDS)),
    )
    const others = texts.filter((text) => !AROUND_PAGE_NUMBER.test(text.replace(code, '')))
    return additions(
      kind,
      others.map((text) => text.replace(/^— ?—|— ?—$/gu, '')),
    )
  }
  const passages = [
    ...compareLines(adoptedFileLines(adopted, new Set(found)), found),
    ...besideText(body),
    ...inMargin('header'),
    ...inMargin('footer'),
    ...additions(
      'note',
      paragraphsOf('footnotes', 'endnotes').map((one) => wordParagraphText(one)),
    ),
  ]
  if (passages.length > 0) return { answer: 'differs', codeChecked, passages }
  if (body.isTracked) return uncheckable('tracked')

  const [text, margins] = [parseTree(xml), ['header', 'footer'].flatMap(xmlOf).map(parseTree)]
  const definitions = SINGLE_PARTS.flatMap((kind) =>
    xmlOf(kind).map((part) => [kind, parseTree(part)] as const),
  )
  const obstacle = [
    auditContent(text, ['HYPERLINK']),
    ...margins.map((margin) => auditContent(margin, PAGE_FIELDS)),
    auditDefinitions(Object.fromEntries(definitions), [text, ...margins]),
    lines.isExact ? null : 'formatting',
    parts.hasMacros() ? 'objects' : null,
  ].find(Boolean) as AuditObstacle | undefined
  if (obstacle) return uncheckable(obstacle)
  if (embedsFont(Object.fromEntries(definitions))) return uncheckable('embedded-font')
  const hasComments = paragraphsOf('comments').length > 0
  const added = [...adopted.head, adopted.note, ...(adopted.corrections ?? [])]
  const isVoid = VOID_NOTE.test(adopted.note)
  return { answer: 'same', codeChecked, document, added, hasComments, ...(isVoid && { isVoid }) }
}

/** Never throws for what a file holds. `code` must come from a source other than the file. */
export function verifyDocx(bytes: Uint8Array, TextDecoder: Decoder, code?: string): DocxVerdict {
  if (!isZip(bytes)) return uncheckable('not-docx')
  if (exceedsImportLimit(bytes)) return uncheckable('too-large')
  try {
    const parts = new OfficePackage(bytes, strictly(TextDecoder))
    if (!parts.mainPart().startsWith('word/') || !parts.files.has(parts.mainPart()))
      return uncheckable('not-docx')
    const adopted = readAdoptedPart(parts)
    if (adopted === null) return uncheckable(readStamps(parts).length > 0 ? 'draft' : 'no-plan')
    if (adopted === 'damaged') return uncheckable('damaged')
    if (code !== undefined && !matchesCode(adopted.fingerprint, code)) return uncheckable('other-code')
    return compare(parts, adopted, code !== undefined)
  } catch (cause) {
    if (!(cause instanceof UnreadableFile)) throw cause
    return uncheckable(cause.why === 'too-large' || cause.why === 'too-long' ? 'too-large' : 'damaged')
  }
}
