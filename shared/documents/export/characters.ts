/** Normalizes line breaks and drops the characters that XML and iCalendar forbid. */
export const printable = (text: string): string =>
  text.replace(/\r\n?|[\v\f\u0085\u2028\u2029]/gu, '\n').replace(/(?![\t\n])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, '')

/** Estimated width in em: half for a Latin character, and the quarter that Word puts between it and a Chinese one. */
export function textWidth(text: string): number {
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0
  return text.length - count(/[ -~]/gu) / 2 + count(/\w(?=\p{sc=Han})|\p{sc=Han}(?=\w)/gu) / 4
}

/** -, 2., (3), a) or IV. and its space, typed at the start of a line. */
const MARKER = /^(?:[•·●○*–-]|\(?(?:\d{1,2}(?:\.\d{1,2})?|[a-z]|[ivxIVX]{1,4})[.)]) /u

const widthOf = (char: string): number => (/[ .iI]/u.test(char) ? 0.28 : /[\w●○–]/u.test(char) ? 0.56 : 0.34)

/** The width in em, in Arial, of the list marker that a text starts with; 0 if it has none. */
export function markerWidth(text: string): number {
  const marker = Array.from(MARKER.exec(text)?.[0] ?? '')
  return marker.reduce((width, char) => width + widthOf(char), 0)
}

/** A longer run of letters, such as a web address, may break. */
const MAX_WORD = 24

/** The width in characters at which a column's texts need no second line, up to `most`, and no word breaks. */
export function columnWidth(values: readonly (string | number | undefined)[], most: number): number {
  const widest = (parts: RegExp): number =>
    values
      .flatMap((value) => String(value ?? '').match(parts) ?? [])
      .reduce((width, part) => Math.max(width, Math.ceil(2 * textWidth(part))), 0)
  return Math.max(Math.min(widest(/.+/gu) + 2, most), Math.min(widest(/[!-~]+/gu), MAX_WORD) + 2)
}
