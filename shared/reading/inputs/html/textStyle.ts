import { isRed, isRedHex } from '#shared/plan/blocks/marks.ts'
import { type HtmlElement, styleAttribute } from './element.ts'

/** The text colour that an element sets, if any. */
export const cssColour = (element: HtmlElement): string | null =>
  /(?<![\w-])color\s*:\s*([^;!]+)/iu.exec(styleAttribute(element))?.[1] ??
  (element.tagName === 'FONT' ? element.getAttribute('color') : null)

export function isRedColour(value: string): boolean {
  const colour = value.trim().toLowerCase()
  const [, red, green, blue] = /^rgba?\(\s*(\d+)[\s,]+(\d+)[\s,]+(\d+)/u.exec(colour) ?? []
  if (red !== undefined) return isRed(Number(red), Number(green), Number(blue))
  const hex = colour.replace('#', '')
  return (
    /^(?:red|crimson|firebrick)$/u.test(colour) ||
    isRedHex(hex.length === 3 ? hex.replace(/./gu, '$&$&') : hex)
  )
}

export function scriptOf(style: string): 'superscript' | 'subscript' | null {
  const place = /vertical-align\s*:\s*(super|sub)\b/iu.exec(style)?.[1]?.toLowerCase()
  return place === undefined ? null : place === 'super' ? 'superscript' : 'subscript'
}
