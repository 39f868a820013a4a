import { hasClass, hasDescendant, type HtmlElement, styleAttribute } from './element.ts'

/** Elements without visible text. */
const SILENT = new Set(
  (
    'STYLE SCRIPT TITLE TEMPLATE NOSCRIPT HEAD XML SVG IFRAME OBJECT EMBED APPLET CANVAS VIDEO AUDIO ' +
    'SELECT BUTTON TEXTAREA DATALIST NOFRAMES NOEMBED ANNOTATION ANNOTATION-XML'
  ).split(' '),
)
/** Includes off-screen text and Word's comment list. */
const HIDDEN =
  /(?<![\w-])(?:display\s*:\s*none|visibility\s*:\s*(?:hidden|collapse)|mso-hide\s*:\s*all|opacity\s*:\s*0(?:\.0+)?\s*(?:[;!]|$)|(?:left|top|text-indent)\s*:\s*-(?:\d{4,}|999)|color\s*:\s*transparent|mso-(?:element|special-character)\s*:\s*comment)/iu
/** Zero-size text is hidden unless a descendant sets a size. */
const SIZELESS = /(?<![\w-])font-size\s*:\s*0(?:\.0+)?(?:px|pt|r?em|%)?\s*(?:[;!]|$)/iu

export const isHiddenByAttribute = (element: HtmlElement): boolean =>
  element.getAttribute('hidden') !== null || HIDDEN.test(styleAttribute(element))

/** Whether an element and its descendants show no text. */
export function isHidden(element: HtmlElement): boolean {
  if (SILENT.has(element.tagName.toUpperCase()) || isHiddenByAttribute(element)) return true
  // Word's tracked deletions and comment anchors, and anti-copy filler from forums.
  if (element.tagName === 'DEL' && element.getAttribute('datetime') !== null) return true
  if (hasClass(element, 'msocomanchor') || hasClass(element, 'jammer')) return true
  return (
    SIZELESS.test(styleAttribute(element)) &&
    !hasDescendant(element, (one) => styleAttribute(one).includes('font-size'))
  )
}

/** Cleans up invisible characters and lone surrogates. */
export const visibleText = (text: string): string =>
  text
    .toWellFormed()
    .replaceAll('\r\n', '\n')
    .replace(/[\v\f\r]/gu, '\n')
    .replace(/[\u00ad\u200b\u2060\ufeff\uFFFC]|[^\P{Cc}\t\n\u0085]/gu, '')
