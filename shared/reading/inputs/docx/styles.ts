import type { Align } from '#shared/plan/blocks/align.ts'
import type { HeadingLevel } from '#shared/plan/blocks/block.ts'
import { isRedHex } from '#shared/plan/blocks/marks.ts'
import { parseJustification } from './justification.ts'
import { visitXml } from './xml.ts'

export type NumberOf = { list: string; level: number }

type Style = {
  name: string
  basedOn: string | null
  list: string | null
  level: number | null
  outline: number | null
  align: Align | null
  toggles: Map<string, boolean>
}

/** The run properties that take text out of a plan. */
const TOGGLES = ['vanish', 'strike', 'dstrike']

/** What paragraph styles say of their paragraphs. */
export type Styles = {
  /** The style of a paragraph that names none. */
  defaultStyle: string
  /** Which of the hiding and striking properties, and `red`, a paragraph or character style turns on. */
  togglesOf: (style: string) => string[]
  /** The list and level that a style numbers with; null for none. */
  numberOf: (style: string) => NumberOf | null
  /** A style's alignment, unless it is that of ordinary body text. */
  alignOf: (style: string) => Align | null
  /** The list of a numbering style. */
  listOf: (style: string) => string | null
  /** Whether the style is that of a title (0) or of a heading (1 to 4). */
  headingOf: (style: string) => HeadingLevel | null
}

/** Styles may be based on each other only so deep; a ring of them ends here. */
const CHAIN = 12

/** Reads styles.xml. Throws BadXml. */
export function stylesOf(xml: string | null): Styles {
  const styles = new Map<string, Style>()
  let style: Style | null = null
  let defaultStyle = ''
  visitXml(xml, {
    open: ({ name, attributes }) => {
      const value = attributes['val']
      if (name === 'style') {
        style = {
          name: '',
          basedOn: null,
          list: null,
          level: null,
          outline: null,
          align: null,
          toggles: new Map(),
        }
        styles.set(attributes['styleId'] ?? '', style)
        if (attributes['type'] === 'paragraph' && /^(?:1|true|on)$/u.test(attributes['default'] ?? ''))
          defaultStyle = attributes['styleId'] ?? ''
      } else if (name === 'rPrChange') style = null // The format before a tracked change.
      else if (TOGGLES.includes(name)) style?.toggles.set(name, !/^(?:0|false|off)$/u.test(value ?? ''))
      else if (style === null || value === undefined) return
      else if (name === 'color') style.toggles.set('red', isRedHex(value))
      else if (name === 'name') style.name = value.toLowerCase()
      else if (name === 'basedOn') style.basedOn = value
      else if (name === 'jc') style.align = parseJustification(value)
      else if (name === 'numId') style.list = value
      else if (name === 'ilvl') style.level = Number(value)
      else if (name === 'outlineLvl') style.outline = Number(value)
    },
    close: (name) => {
      if (name === 'style') style = null
    },
  })
  /** The first answer of a style or of those that it is based on. */
  const first = <T>(id: string, ask: (style: Style) => T | null): T | null => {
    let at: string | null = id
    for (let step = 0; at !== null && step < CHAIN; step++) {
      const here: Style | undefined = styles.get(at)
      if (here === undefined) return null
      const answer = ask(here)
      if (answer !== null) return answer
      at = here.basedOn
    }
    return null
  }
  return {
    defaultStyle,
    togglesOf: (id) =>
      [...TOGGLES, 'red'].filter((name) => first(id, ({ toggles }) => toggles.get(name) ?? null)),
    numberOf: (id) => {
      const list = first(id, (own) => own.list)
      return list === null || list === '0' ? null : { list, level: first(id, (own) => own.level) ?? 0 }
    },
    alignOf: (id) => {
      const align = first(id, (own) => own.align)
      return align === 'center' || align === 'right' ? align : null
    },
    listOf: (id) => styles.get(id)?.list ?? null,
    headingOf: (id) => {
      if (first(id, ({ name }) => (name === 'title' ? true : null)) === true) return 0
      const outline = first(id, ({ name, outline: level }) => {
        const named = /^heading ([1-4])$/u.exec(name)?.[1]
        return named === undefined ? level : Number(named) - 1
      })
      return outline === 0 ? 1 : outline === 1 ? 2 : outline === 2 ? 3 : outline === 3 ? 4 : null
    },
  }
}
