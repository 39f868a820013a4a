import { drawCount } from '../docx/numbering.ts'
import { hasDescendant, type HtmlElement, styleAttribute, textContent } from './element.ts'
import { BULLET_MARKER } from './lineWriter.ts'

/** CSS list-style-type and the `type` attribute → Word's names for the same; what is not here is drawn in digits. */
const FORMATS: Readonly<Record<string, string>> = {
  a: 'lowerLetter',
  A: 'upperLetter',
  i: 'lowerRoman',
  I: 'upperRoman',
  'lower-alpha': 'lowerLetter',
  'lower-latin': 'lowerLetter',
  'upper-alpha': 'upperLetter',
  'upper-latin': 'upperLetter',
  'lower-roman': 'lowerRoman',
  'upper-roman': 'upperRoman',
  'decimal-leading-zero': 'decimalZero',
}
const CHINESE = /^(?:cjk-ideographic|(?:simp|trad)-chinese-(?:in)?formal|japanese-informal)$/u
const BULLETS = new Set(['disc', 'circle', 'square'])

/** The sign before an item of a list that a browser numbers. */
export function drawnMarker(item: HtmlElement, value: number): string {
  const list = item.parentElement
  const type =
    /list-style(?:-type)?\s*:\s*([a-z-]+)/iu.exec(
      `${styleAttribute(item)};${list === null ? '' : styleAttribute(list)}`,
    )?.[1] ??
    item.getAttribute('type') ??
    list?.getAttribute('type') ??
    ''
  if (type === 'none') return ''
  if (list?.tagName !== 'OL' || BULLETS.has(type)) return BULLET_MARKER
  if (CHINESE.test(type)) return `${drawCount(value, 'chineseCounting')}、`
  return `${drawCount(value, FORMATS[type] ?? 'decimal')}. `
}

const hasSymbolFont = (element: HtmlElement | null): boolean =>
  element !== null &&
  /font-family\s*:[^;]*(?:Symbol|Wingdings|Webdings|Courier)/iu.test(styleAttribute(element))

/** The number or sign that Word and WPS write out before a list's item, in an element of its own. */
export function writtenMarker(element: HtmlElement): string {
  const text = textContent(element).replace(/\s+/gu, ' ').trim()
  const isSign =
    hasSymbolFont(element) || hasSymbolFont(element.parentElement) || hasDescendant(element, hasSymbolFont)
  if (text.length === 1 && (isSign || /[^\p{L}\p{N}]/u.test(text))) return BULLET_MARKER
  return text === '' || /[、）)】\]]$/u.test(text) ? text : `${text} `
}

/** Counts the items of a list: where it begins, and where an item says its own number. */
export function itemCounter(list: HtmlElement): (item: HtmlElement) => number {
  let last = intOf(list.getAttribute('start'), 1) - 1
  return (item) => (last = intOf(item.getAttribute('value'), last + 1))
}

function intOf(text: string | null, otherwise: number): number {
  const value = Number(text ?? Number.NaN)
  return Number.isInteger(value) && Math.abs(value) < 10_000 ? value : otherwise
}
