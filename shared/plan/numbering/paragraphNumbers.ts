import { printNumber, typedNumber, type TypedNumber } from './numbering.ts'
import { narrow } from './numerals.ts'

/** The list number that starts a paragraph's text: 1、, (1) or ①. 3、4月 are months. */
export function paragraphNumber(text: string): TypedNumber | null {
  const number = typedNumber(text)
  if (number === null || number.level < 3) return null
  return text.startsWith(`${number.value}、${number.value + 1}月`) ? null : number
}

/** Another number in the same style, full-width digits included. */
export const renumbered = ({ text }: TypedNumber, value: number): string =>
  /[０-９]/u.test(text)
    ? text.replace(
        /[０-９]+/u,
        String(value).replace(/\d/gu, (digit) => '０１２３４５６７８９'.charAt(Number(digit))),
      )
    : printNumber(text, value)

const DASH = /^(?:[•·●▪■◆]\s*|[*–-]\s+|-(?=\p{L}))/u

/** The list number or the dash that starts a text; '' for none. */
export const listMarker = (text: string): string => paragraphNumber(text)?.text ?? DASH.exec(text)?.[0] ?? ''

/** The marker of a list's next entry: 2、 after 1、, and a dash after a dash. */
export function nextMarker(marker: string): string {
  const number = typedNumber(marker)
  return number === null ? listMarker(`${marker}x`) : renumbered(number, number.value + 1)
}

/** Numbers of one list have the same key. 1、 and 1. are often mixed, while ① is a level below (1). */
export const listKey = ({ level, text }: TypedNumber): number =>
  level < 3 || /\d/u.test(narrow(text)) ? level : 5

export const withoutParagraphNumber = (text: string): string =>
  text.slice(paragraphNumber(text)?.text.length ?? 0)
