import { type Align, parseAlign } from '#shared/plan/blocks/align.ts'

export const TEXT_NODE = 3

/** The part of the DOM that the HTML reader uses. A browser's elements fit; a file import adapts parse5's. */
export type HtmlElement = {
  readonly tagName: string
  readonly parentElement: HtmlElement | null
  readonly childNodes: Iterable<HtmlNode>
  getAttribute(name: string): string | null
}
export type HtmlNode = HtmlElement | { readonly nodeType: number; readonly nodeValue: string | null }

export const isElement = (node: HtmlNode): node is HtmlElement => 'tagName' in node

export const childElements = (element: HtmlElement): HtmlElement[] =>
  [...element.childNodes].filter(isElement)

export const hasDescendant = (element: HtmlElement, test: (descendant: HtmlElement) => boolean): boolean =>
  childElements(element).some((child) => test(child) || hasDescendant(child, test))

export function textContent(node: HtmlNode): string {
  if (isElement(node)) return Array.from(node.childNodes, textContent).join('')
  return node.nodeType === TEXT_NODE ? (node.nodeValue ?? '') : ''
}

export const styleAttribute = (element: HtmlElement): string => element.getAttribute('style') ?? ''

export const hasClass = (element: HtmlElement, name: string): boolean =>
  element.getAttribute('class')?.split(/\s+/u).includes(name) ?? false

/** An element's alignment, set directly or through an ancestor. */
export function htmlAlign(element: HtmlElement): Align | null {
  // A table's `align` places the table, not the text in it.
  for (let at: HtmlElement | null = element; at !== null && at.tagName !== 'TABLE'; at = at.parentElement) {
    const styled = /(?<![\w-])text-align\s*:\s*([a-z]+)/iu.exec(styleAttribute(at))?.[1]
    const value = styled ?? at.getAttribute('align') ?? (at.tagName === 'CENTER' ? 'center' : null)
    if (value !== null) return value === 'end' ? 'right' : parseAlign(value.toLowerCase())
  }
  return null
}
