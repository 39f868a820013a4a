/** Why a file cannot be imported. */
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

export const startsWith = (bytes: Uint8Array, prefix: readonly number[]): boolean =>
  prefix.every((byte, index) => bytes[index] === byte)
