/** Turns a text file's bytes into text. Only code that reads such files may import this: jschardet has 1.2 MB. */
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { type Decoder, startsWith, type Unreadable } from './decode.ts'

export type Decoded = { ok: true; text: string } | { ok: false; why: Unreadable }

/** The encodings that jschardet may choose, each with its name in TextDecoder. */
const LABELS: Readonly<Record<string, string>> = {
  ascii: 'utf-8',
  'utf-8': 'utf-8',
  'utf-8-sig': 'utf-8',
  'utf-16': 'utf-16le',
  'utf-16-le': 'utf-16le',
  'utf-16-be': 'utf-16be',
  gb18030: 'gb18030',
  big5: 'big5',
  'windows-1252': 'windows-1252',
}
export const ENCODINGS: readonly string[] = Object.keys(LABELS)

/** jschardet names no byte order for UTF-16 that has a mark. */
const BIG_ENDIAN_MARK = [0xfe, 0xff]
const RTF = [0x7b, 0x5c, 0x72, 0x74, 0x66]
const PDF = [0x25, 0x50, 0x44, 0x46]
/** The first bytes of JPEG, PNG, GIF, BMP, TIFF, WebP and HEIC, as Latin-1 with · for NUL. */
const PICTURE = /^(?:ÿØÿ|.PNG\r|GIF8[79]a|BM.{4}·{4}|II\*·|MM·\*|RIFF.{4}WEBP|.{4}ftyp(?:hei|mif1|avif))/su
const isPicture = (bytes: Uint8Array): boolean =>
  PICTURE.test(String.fromCharCode(...bytes.subarray(0, 12)).replaceAll('\0', '·'))

/** Control characters other than tabs and line ends. Some exports pad their fields with NULs. */
const CONTROLS = /[^\P{Cc}\t\n\v\f\r\u0085]/gu

const refuse = (why: Unreadable): Decoded => ({ ok: false, why })

/** The text of a file in one of `encodings`, or why it has none. */
export async function decodeText(
  bytes: Uint8Array,
  TextDecoder: Decoder,
  encodings: readonly string[] = ENCODINGS,
): Promise<Decoded> {
  if (startsWith(bytes, PDF)) return refuse('pdf')
  if (isPicture(bytes)) return refuse('picture')
  if (bytes.length > MAX_IMPORT_BYTES) return refuse('too-large')
  if (startsWith(bytes, RTF)) return refuse('old-word')
  const { detect } = await import('jschardet')
  const { encoding } = detect(bytes, { detectEncodings: [...encodings] })
  const label = startsWith(bytes, BIG_ENDIAN_MARK) ? 'utf-16be' : LABELS[encoding?.toLowerCase() ?? '']
  if (label === undefined) return refuse('not-text')
  const decoded = new TextDecoder(label, { fatal: false }).decode(bytes as Uint8Array<ArrayBuffer>)
  const text = decoded.replace(CONTROLS, '')
  return text.trim() === '' ? refuse('empty') : { ok: true, text }
}
