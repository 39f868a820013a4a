import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'

/**
 * Bytes of a file → text, or why not. A text that its byte order mark or UTF-8 explains whole is taken to the letter.
 * Of any other it is the encoding, UTF-8, UTF-16, GB18030 or Big5, that gives the most of the commonest characters,
 * which nearly every byte sequence of the older ones satisfies: a byte that was lost on the way spoils one character
 * (�), and no encoding.
 */
export type Unreadable =
  | 'empty'
  | 'too-large'
  /** More paragraphs than MAX_PARAGRAPHS. */
  | 'too-long'
  /** .rtf, or a .doc or .xls that cannot be read: to be saved in a current format first. */
  | 'old-word'
  | 'protected'
  | 'broken'
  | 'pdf'
  | 'ofd'
  /** An image, or a document with images and no text. */
  | 'picture'
  | 'not-text'
  | 'invalid-csv'
  | 'too-many-cells'
  | 'invalid-json'
  /** A JSON export of a later version. */
  | 'newer-json'

/** Thrown by a format's reader. */
export class UnreadableFile extends Error {
  readonly why: Unreadable
  constructor(why: Unreadable) {
    super(why)
    this.why = why
  }
}

/** The result for an UnreadableFile; rethrows any other error. */
export function refusalOf(cause: unknown): { ok: false; why: Unreadable } {
  if (cause instanceof UnreadableFile) return { ok: false, why: cause.why }
  throw cause
}

export type Decoded = { ok: true; text: string } | { ok: false; why: Unreadable }
/** The platform's TextDecoder (WHATWG Encoding); browsers and Node have the same one. */
export type Decoder = new (
  encoding: string,
  options: { fatal: boolean },
) => { decode: (bytes: Uint8Array<ArrayBuffer>) => string }
/** Bytes in one encoding as text; null where they are not in it. */
export type DecodeAs = (encoding: string, bytes: Uint8Array) => string | null

/** Decodes strictly with the platform's decoder. */
export const strictly =
  (TextDecoder: Decoder): DecodeAs =>
  (encoding, bytes) => {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes as Uint8Array<ArrayBuffer>)
    } catch (cause) {
      // A fatal decoder says "not in this encoding" by this error.
      if (cause instanceof TypeError) return null
      throw cause
    }
  }

const refuse = (why: Unreadable): Decoded => ({ ok: false, why })
export const startsWith = (bytes: Uint8Array, prefix: readonly number[]): boolean =>
  prefix.every((byte, index) => bytes[index] === byte)

const RTF = [0x7b, 0x5c, 0x72, 0x74, 0x66]
const PDF = [0x25, 0x50, 0x44, 0x46]
/** The first bytes of JPEG, PNG, GIF, BMP, TIFF, WebP and HEIC, as Latin-1 with · for NUL. */
const PICTURE = /^(?:ÿØÿ|.PNG\r|GIF8[79]a|BM.{4}·{4}|II\*·|MM·\*|RIFF.{4}WEBP|.{4}ftyp(?:hei|mif1|avif))/su
const isPicture = (bytes: Uint8Array): boolean =>
  PICTURE.test(String.fromCharCode(...bytes.subarray(0, 12)).replaceAll('\0', '·'))

/** Control characters other than tabs and line ends: no text means them. */
const CONTROLS = /[^\P{Cc}\t\n\v\f\r\u0085]/gu
/** Of so many characters one may be spoilt: more, and it is no text or another encoding. */
const SOUND = 100

/** Characters that could not be read. */
const lost = (text: string): number => text.split('\uFFFD').length - 1

/** The text without its control characters; null where it is spoilt. */
function mostlyText(text: string): string | null {
  const kept = text.replace(CONTROLS, '')
  const spoilt = text.length - kept.length + lost(text)
  return spoilt * SOUND > text.length ? null : kept
}

/** The commonest characters of plans, in either script. */
const COMMON = new Set(
  '的一是不在年月工会會作和人有中大为為学學全开開展了教职職员員活动動组織织第十二三四五六七八九',
)
const commonness = (text: string): number =>
  Array.from(text.slice(0, 20_000)).filter((character) => COMMON.has(character)).length

/** UTF-16 without a mark shows zero bytes in its ASCII (line ends, digits); on either side, as 一 has one too. */
const unmarkedUtf16 = (bytes: Uint8Array): string[] =>
  bytes.length % 2 === 0 && bytes.subarray(0, 4_096).includes(0) ? ['utf-16le', 'utf-16be'] : []

function decode(bytes: Uint8Array, TextDecoder: Decoder): string | null {
  const marked = startsWith(bytes, [0xff, 0xfe])
    ? 'utf-16le'
    : startsWith(bytes, [0xfe, 0xff])
      ? 'utf-16be'
      : null
  const whole = strictly(TextDecoder)(marked ?? 'utf-8', bytes)
  if (whole !== null && whole.search(CONTROLS) < 0) return whole
  // Some exports pad their fields with NULs. Chinese that is valid UTF-8 is not UTF-16.
  const unpadded = whole?.replaceAll('\0', '') ?? ''
  if (/\p{sc=Han}{2}/u.test(unpadded) && unpadded.search(CONTROLS) < 0) return unpadded
  const encodings = marked === null ? ['utf-8', ...unmarkedUtf16(bytes), 'gb18030', 'big5'] : [marked]
  const texts = encodings.flatMap((encoding) => {
    const text = new TextDecoder(encoding, { fatal: false }).decode(bytes as Uint8Array<ArrayBuffer>)
    return mostlyText(text) ?? []
  })
  const most = Math.max(...texts.map(commonness))
  const likely = texts.filter((text) => commonness(text) === most)
  // Few Chinese words in much English say little: what loses nothing is right then.
  const least = Math.min(...likely.map(lost))
  return likely.find((text) => lost(text) === least) ?? null
}

/** The text of a text file by its bytes. */
export function decodeText(bytes: Uint8Array, TextDecoder: Decoder): Decoded {
  if (startsWith(bytes, PDF)) return refuse('pdf')
  if (isPicture(bytes)) return refuse('picture')
  if (bytes.length > MAX_IMPORT_BYTES) return refuse('too-large')
  if (startsWith(bytes, RTF)) return refuse('old-word')
  const text = decode(bytes, TextDecoder)
  if (text === null) return refuse('not-text')
  return text.trim() === '' ? refuse('empty') : { ok: true, text }
}
