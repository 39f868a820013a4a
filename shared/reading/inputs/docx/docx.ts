import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { refusalOf, startsWith, strictly, type Decoder } from '../decode.ts'
import { PAGE_NUMBER, withoutExportMarks } from '../exportMarks.ts'
import { hasTooManyLines } from '../importLimit.ts'
import { Omissions } from '../omissions.ts'
import type { FileText } from '../textToBlocks.ts'
import { readBody } from './body.ts'
import { documentText } from './document.ts'
import { numberingOf } from './numbering.ts'
import { exceedsImportLimit, OfficePackage } from './parts.ts'
import { Pictures } from './pictures.ts'
import { readStamps } from './stamp.ts'
import { readStructure, STRUCTURE_PART } from './structure.ts'
import { stylesOf } from './styles.ts'

const ZIP = [0x50, 0x4b, 0x03, 0x04]
/** Compound files: .doc, WPS's .wps, and a .docx under a password. */
const COMPOUND = [0xd0, 0xcf, 0x11, 0xe0]

/** Whether a compound file has a stream of this name. */
export function hasStream(bytes: Uint8Array, stream: string): boolean {
  const name = Array.from(stream, (char) => `${char}\0`).join('')
  let text = ''
  // The directory of a compound file can be anywhere in it; its names are ASCII in UTF-16.
  for (let at = 0; at < bytes.length; at += 0x80_00) {
    text = text.slice(-name.length) + String.fromCharCode(...bytes.subarray(at, at + 0x80_00))
    if (text.includes(name)) return true
  }
  return false
}

export const isZip = (bytes: Uint8Array): boolean => startsWith(bytes, ZIP)

/** Whether bytes are one of Word's or WPS's formats, whatever the file's name says. */
export const isOffice = (bytes: Uint8Array): boolean => isZip(bytes) || startsWith(bytes, COMPOUND)

const SIDE_PARTS = ['header', 'footer', 'footnotes', 'endnotes', 'comments'] as const

/** The words of a .docx with its automatic numbers, or why it cannot be read. Nothing outside of it is fetched. */
export function textOfFile(bytes: Uint8Array, TextDecoder: Decoder): FileText {
  if (exceedsImportLimit(bytes)) return { ok: false, why: 'too-large' }
  if (startsWith(bytes, COMPOUND))
    return { ok: false, why: hasStream(bytes, 'EncryptedPackage') ? 'protected' : 'old-word' }
  const decodeAs = strictly(TextDecoder)
  try {
    const parts = new OfficePackage(bytes, decodeAs)
    const main = parts.mainPart()
    const body = /^(?:xl|ppt)\//u.test(main) ? null : parts.xml(main)
    if (body === null) return { ok: false, why: 'not-text' }
    const related = parts.relationships(main)
    const omissions = new Omissions()
    for (const kind of SIDE_PARTS) {
      const texts = related.filter(({ type }) => type === kind).map(({ path }) => parts.text(path))
      const isMargin = kind === 'header' || kind === 'footer'
      for (const text of new Set(texts))
        if (isMargin ? !PAGE_NUMBER.test(text) : text.trim() !== '') omissions.add(kind, text)
    }
    const structure = parts.files.get(STRUCTURE_PART)
    const content = structure && readStructure(decodeAs('utf-8', structure) ?? '', body)
    const pictures = new Pictures(parts.media(main), omissions)
    if (content) {
      readBody(body, { pictures })
      content.files = pictures.files
      const document = { text: '', tables: [], marked: new Map(), content, omitted: omissions.list() }
      return { ok: true, document: withoutExportMarks(document) }
    }
    const xml = (name: string): string | null =>
      parts.xml(related.find(({ type }) => type === name)?.path ?? `word/${name}.xml`)
    const styles = stylesOf(xml('styles'))
    const numbering = numberingOf(xml('numbering'), styles.listOf)
    const links = parts.links(main)
    const document = documentText(readBody(body, { styles, links, pictures }), styles, numbering, omissions)
    if (document.text.length > MAX_IMPORT_BYTES) return { ok: false, why: 'too-large' }
    if (hasTooManyLines(document.text)) return { ok: false, why: 'too-long' }
    const planTag = readStamps(parts)[0]?.tag
    const isExport =
      planTag !== undefined || (parts.xml('docProps/core.xml') ?? '').includes('creator>Gongni<')
    return document.text.trim() === ''
      ? { ok: false, why: pictures.files.size > 0 || omissions.has('image') ? 'picture' : 'empty' }
      : { ok: true, document: withoutExportMarks({ ...document, files: pictures.files, planTag, isExport }) }
  } catch (cause) {
    return refusalOf(cause)
  }
}
