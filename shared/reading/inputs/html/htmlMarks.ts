import { type MarkType, NO_MARK_TYPES } from '#shared/plan/blocks/marks.ts'
import { mayLink } from '#shared/text/mayLink.ts'
import { type HtmlElement, styleAttribute } from './element.ts'
import { cssColour, isRedColour, scriptOf } from './textStyle.ts'

type Name = Exclude<MarkType['name'], 'link' | 'readAs'>

const TAGS: Readonly<Record<string, Name>> = {
  B: 'bold',
  STRONG: 'bold',
  I: 'italic',
  EM: 'italic',
  U: 'underline',
  INS: 'underline',
  S: 'strike',
  STRIKE: 'strike',
  DEL: 'strike',
  MARK: 'highlight',
  SUP: 'superscript',
  SUB: 'subscript',
}
/** Mark name, the style that sets it, and the style that clears it. */
const STYLES: readonly [Name, RegExp, RegExp | null][] = [
  ['bold', /font-weight\s*:\s*(?:bold|[6-9]00)/iu, /font-weight\s*:\s*(?:normal|[1-5]00)/iu],
  ['italic', /font-style\s*:\s*(?:italic|oblique)/iu, /font-style\s*:\s*normal/iu],
  ['underline', /text-decoration[^;]*:[^;]*underline/iu, null],
  ['strike', /text-decoration[^;]*:[^;]*line-through/iu, null],
  ['highlight', /mso-highlight\s*:\s*(?!\s|none|white)/iu, null],
]

export const hasFormatting = (html: string): boolean =>
  /<(?:b|strong|i|em|u|ins|s|strike|del|mark|a|sup|sub)[\s>]|mso-highlight|color|vertical-align|font-weight|font-style|text-decoration/iu.test(
    html,
  )

const keyOf = (look: MarkType): string => (look.name === 'link' ? `link ${look.href}` : look.name)

/** Resolves the marks of nested elements. Equal sets share one array. */
export class HtmlMarks {
  private readonly known = new Map<string, readonly MarkType[]>([['', NO_MARK_TYPES]])

  /** An element's marks, given those it inherits. */
  of(element: HtmlElement, outer: readonly MarkType[]): readonly MarkType[] {
    const { tagName } = element
    const style = styleAttribute(element)
    const href = tagName === 'A' ? (element.getAttribute('href') ?? '') : ''
    const isLink = mayLink(href)
    const names = new Map(outer.map((look) => [look.name, look]))
    const tag = TAGS[tagName]
    if (tag !== undefined) names.set(tag, { name: tag })
    for (const [name, gives, takes] of STYLES) {
      if (gives.test(style)) names.set(name, { name })
      else if (takes?.test(style) === true) names.delete(name)
    }
    const [colour, script] = [cssColour(element), scriptOf(style)]
    if (script !== null) names.set(script, { name: script })
    if (names.has('superscript')) names.delete('subscript')
    if (colour !== null && isRedColour(colour)) names.set('red', { name: 'red' })
    else if (colour !== null) names.delete('red')
    if (isLink) names.set('link', { name: 'link', href })
    // Links are underlined anyway.
    if (names.has('link')) names.delete('underline')
    const looks = [...names.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
    const key = looks.map(keyOf).join('\n')
    const same = this.known.get(key)
    if (same !== undefined) return same
    this.known.set(key, looks)
    return looks
  }
}
