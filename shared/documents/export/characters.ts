/** Normalizes line breaks and drops the characters that XML and iCalendar forbid. */
export const printable = (text: string): string =>
  text.replace(/\r\n?|[\v\f\u0085\u2028\u2029]/gu, '\n').replace(/(?![\t\n])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, '')

/** Estimated width in em: half for a Latin character, and the quarter that Word puts between it and a Chinese one. */
export function textWidth(text: string): number {
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0
  return text.length - count(/[ -~]/gu) / 2 + count(/\w(?=\p{sc=Han})|\p{sc=Han}(?=\w)/gu) / 4
}
