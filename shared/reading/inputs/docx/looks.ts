import { isRedHex, type MarkType, type Mark } from '#shared/plan/blocks/marks.ts'
import { mayLink } from '#shared/text/mayLink.ts'
import type { TextPiece } from './bodyTree.ts'
import type { Styles } from './styles.ts'
import type { WordElement } from './xml.ts'

/** How runs of a document look: what is in a run's own properties, and the link that it is in. */

type RunProperty = Exclude<MarkType['name'], 'link' | 'readAs'> | 'hidden'

const NAMES: Readonly<Record<string, RunProperty>> = {
  vanish: 'hidden',
  b: 'bold',
  i: 'italic',
  u: 'underline',
  strike: 'strike',
  dstrike: 'strike',
  highlight: 'highlight',
  superscript: 'superscript',
  subscript: 'subscript',
  red: 'red',
}
const OFF = new Set(['0', 'false', 'off', 'none', 'white'])

const MAX_NESTED_FIELDS = 4

/** PAGE, HYPERLINK, TOC and so on. */
export const fieldName = (code: string): string => /\w+|\S/u.exec(code.slice(0, 100))?.[0].toUpperCase() ?? ''

/** Follows a document's runs, links and fields, and says what their words look like. */
export class RunLooks {
  private readonly links: ReadonlyMap<string, string>
  /** The runs that are open, in each other where one holds a text box. */
  private readonly runs: Set<string>[] = []
  /** What the style of each open paragraph turns on. */
  private readonly paragraphs: string[][] = []
  private readonly styles: Styles | undefined
  private readonly hyperlinks: string[] = []
  private readonly fields: { code: string; isCode: boolean }[] = []

  constructor(links: ReadonlyMap<string, string>, styles?: Styles) {
    this.links = links
    this.styles = styles
  }

  open({ name, attributes }: WordElement): void {
    const value = attributes['val'] ?? ''
    const run = this.runs.at(-1)
    // What a paragraph's own properties say is said of its mark, not of its words.
    if (name === 'r' || name === 'pPr') this.runs.push(new Set(this.paragraphs.at(-1)))
    else if (name === 'p') this.paragraphs.push(this.styles?.togglesOf(this.styles.defaultStyle) ?? [])
    else if (name === 'pStyle') this.paragraphs.splice(-1, 1, this.styles?.togglesOf(value) ?? [])
    else if (name === 'hyperlink') this.hyperlinks.push(this.links.get(attributes['id'] ?? '') ?? '')
    else if (name === 'fldChar') this.field(attributes['fldCharType'])
    else if (name === 'fldSimple') this.fields.push({ code: attributes['instr'] ?? '', isCode: false })
    else if (name === 'vertAlign') run?.add(value)
    else if (name === 'color' && isRedHex(value)) run?.add('red')
    else if (name === 'color') run?.delete('red')
    else if (name === 'rStyle') {
      // Set by both styles, a toggle property is off again (ECMA-376, 17.7.3). Double strike and red are none.
      for (const toggle of this.styles?.togglesOf(value) ?? [])
        if (toggle === 'dstrike' || toggle === 'red' || !run?.delete(toggle)) run?.add(toggle)
    } else if (OFF.has(value)) run?.delete(name)
    else if (Object.hasOwn(NAMES, name)) run?.add(name)
  }

  close(name: string): void {
    if (name === 'r' || name === 'pPr') this.runs.pop()
    else if (name === 'p') this.paragraphs.pop()
    else if (name === 'hyperlink') this.hyperlinks.pop()
    else if (name === 'fldSimple') this.fields.pop()
  }

  private field(part: string | undefined): void {
    const field = this.fields.at(-1)
    if (part === 'begin') this.fields.push({ code: '', isCode: true })
    else if (part === 'end') this.fields.pop()
    else if (field !== undefined) field.isCode = false
  }

  /** Words that say what a field is. */
  code(words: string): void {
    const field = this.fields.at(-1)
    if (field?.isCode === true) field.code += words
  }

  /** How the current text is shown, and why it is not part of the plan, if it is not. */
  display(): Pick<TextPiece, 'omitted' | 'script' | 'field'> {
    const run = this.runs.at(-1)
    const fields = this.fields.slice(0, MAX_NESTED_FIELDS)
    const names = fields.map(({ code }) => fieldName(code))
    const isHidden = run?.has('vanish') || fields.some(({ isCode }) => isCode)
    const isStruck = run?.has('strike') || run?.has('dstrike')
    return {
      omitted: names.includes('TOC') ? 'contents' : isHidden ? 'hidden' : isStruck ? 'struck' : null,
      script: ['superscript', 'subscript'].find((name) => run?.has(name)) ?? '',
      field: names.at(-1) ?? '',
    }
  }

  /** The looks of the words that come now. */
  now(): MarkType[] {
    const href = this.href()
    const names = [...(this.runs.at(-1) ?? [])]
      .flatMap((name) => NAMES[name] ?? [])
      .filter((name) => name !== 'hidden')
    // A link is underlined without being told.
    const looks = names
      .filter((name) => href === null || name !== 'underline')
      .map((name): MarkType => ({ name }))
    return href === null ? looks : [...looks, { name: 'link', href }]
  }

  private href(): string | null {
    const field = this.fields.findLast(({ isCode }) => !isCode)
    const ofField = field === undefined ? undefined : /^\s*HYPERLINK\s+"([^"]+)"/iu.exec(field.code)?.[1]
    const href = this.hyperlinks.at(-1) ?? ofField ?? ''
    return mayLink(href) ? href : null
  }
}

/** A look that ends here is among so many marks. */
const NEAR = 8

/** Adds words with their looks to marks: a look that goes on is one mark. */
export function addMarks(marks: Mark[], looks: readonly MarkType[], from: number, to: number): void {
  for (const look of looks) {
    const last = marks
      .slice(-NEAR)
      .find(
        (mark) =>
          mark.to === from &&
          mark.name === look.name &&
          (mark.name !== 'link' || (look.name === 'link' && mark.href === look.href)),
      )
    if (last === undefined) marks.push({ ...look, from, to })
    else last.to = to
  }
}
