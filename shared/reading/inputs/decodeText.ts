/** Turns a text file's bytes into text. Only code that reads such files may import this: jschardet has 1.2 MB. */
import { strFromU8 } from 'fflate'
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { type Decoder, startsWith, type Unreadable } from './decode.ts'

export type Decoded = { ok: true; text: string } | { ok: false; why: Unreadable }

/** The encodings that jschardet may choose, each with its name in TextDecoder. The first wins a tie. */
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

/** The mark and a line's end in each byte order of UTF-16. jschardet names no order for a marked file, and can mistake it in Chinese. */
const BYTE_ORDERS = new Map([
  [0xfffe, 'utf-16le'],
  [0x0a00, 'utf-16le'],
  [0xfeff, 'utf-16be'],
  [0x000a, 'utf-16be'],
])

function byteOrderOf(bytes: Uint8Array): string | undefined {
  for (let at = 0; at < bytes.length; at += 2) {
    const order = BYTE_ORDERS.get(((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0))
    if (order) return order
  }
  return undefined
}

/** A few Chinese characters, in bytes read as Latin-1. Twelve bytes end on a character in each encoding. */
const PHRASE = /(?:[\x80-\xff][@-~\x80-\xff]){2,6}/gu
const MAX_PHRASES = 30
/** As much as jschardet reads. */
const SAMPLE_BYTES = 200_000

/**
 * jschardet rules out an encoding for one damaged byte, and overlooks a little Chinese among English words. It then
 * names Windows-1252, which takes any bytes. So the file's phrases vote.
 */
async function encodingOf(bytes: Uint8Array, encodings: readonly string[]): Promise<string | undefined> {
  const { detect } = await import('jschardet')
  const nameOf = (part: Uint8Array | string): string | undefined =>
    detect(part, { detectEncodings: [...encodings] }).encoding?.toLowerCase()
  // A text may start with the letters that mark a binary format, as "BMI" does.
  const whole = nameOf(bytes) ?? nameOf(bytes.subarray(2))
  if (whole === undefined || /^utf|ascii/u.test(whole)) return whole
  const sample = strFromU8(bytes.subarray(0, SAMPLE_BYTES), true)
  // Short matches are also found in words such as préféré.
  const phrases = (sample.match(PHRASE) ?? []).filter((one) => /.{8}|[\x80-\xff]{3}/u.test(one))
  const votes = Map.groupBy(phrases.slice(0, MAX_PHRASES), nameOf)
  const most = Math.max(...Array.from(votes.values(), ({ length }) => length))
  return encodings.find((one) => votes.get(one)?.length === most) ?? whole
}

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
  const name = (await encodingOf(bytes, encodings)) ?? ''
  const label = (name.startsWith('utf-16') && byteOrderOf(bytes)) || LABELS[name]
  if (label === undefined) return refuse('not-text')
  const decoded = new TextDecoder(label, { fatal: false }).decode(bytes as Uint8Array<ArrayBuffer>)
  const text = decoded.replace(CONTROLS, '')
  return text.trim() === '' ? refuse('empty') : { ok: true, text }
}
