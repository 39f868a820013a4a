import type { ILevelsOptions, INumberingOptions } from 'docx'
import { printChinese, numeralValue } from '#shared/plan/numbering/numerals.ts'
import { BODY_INDENT, HEADING_STYLES, OUTLINE_LIST } from './officialStyles.ts'
import type { Typography } from './typography.ts'

export type ListReference = { reference: string; level: number; instance?: number }

type Pattern = Pick<ILevelsOptions, 'format' | 'text' | 'suffix'>

/** Splits a printed number into Word's pattern and a value; null if Word would print it differently. */
function parseNumber(number: string, level: number): { pattern: Pattern; value: number } | null {
  const match =
    /^([第（(]?)(\d{1,4}|[一二三四五六七八九十]{1,3}|[①-⑩])((?:部分|[章篇、.．,，:：)）])*)(\s*)$/u.exec(
      number,
    )
  if (match === null) return null
  const [, before, numeral = '', after, space] = match
  const circled = '①②③④⑤⑥⑦⑧⑨⑩'.indexOf(numeral) + 1
  const value = circled || (numeralValue(numeral) ?? 0)
  const isDecimal = numeral === String(value)
  if (circled === 0 && !isDecimal && numeral !== printChinese(value)) return null
  const format = circled > 0 ? 'decimalEnclosedCircle' : isDecimal ? 'decimal' : 'chineseCounting'
  return {
    pattern: { format, text: `${before}%${level + 1}${after}`, suffix: space ? 'space' : 'nothing' },
    value,
  }
}

const UNNUMBERED: Pattern = { format: 'none', text: '', suffix: 'nothing' }

const keyOf = ({ format, text, suffix }: Pattern): string => `${format} ${text} ${suffix}`

/**
 * Assigns Word lists so that Word prints exactly the given numbers. Call in document order.
 * A null result means the number has to be written as text.
 */
export class WordNumbering {
  private readonly outline: (Pattern | undefined)[] = []
  private counters: number[] = []
  private readonly definitions = new Map<string, INumberingOptions['config'][number]>()
  private readonly sequences = new Map<string, { key: string; value: number; list: ListReference }>()
  private instances = 0
  private readonly typography: Typography

  constructor(typography: Typography) {
    this.typography = typography
  }

  /** Uses the outline list where it would count to this number, else a separate list. `level` counts from 0. */
  heading(number: string, level: number): ListReference | null {
    const parsed = parseNumber(number, level)
    if (parsed === null) return null
    const pattern = (this.outline[level] ??= parsed.pattern)
    const isNext = this.counters.length >= level && parsed.value === (this.counters[level] ?? 0) + 1
    if (!isNext || keyOf(pattern) !== keyOf(parsed.pattern)) return this.item(number, `heading ${level}`)
    this.counters = [...this.counters.slice(0, level), parsed.value]
    return { reference: OUTLINE_LIST, level }
  }

  /** Continues the named sequence, or restarts it at this number. */
  item(number: string, sequence: string): ListReference | null {
    const parsed = parseNumber(number, 0)
    if (parsed === null) return null
    const { pattern, value } = parsed
    const key = keyOf(pattern)
    const last = this.sequences.get(sequence)
    // Instances of one definition share a counter in Word, so sequences must not share definitions.
    const list =
      last?.key === key && last.value + 1 === value
        ? last.list
        : {
            ...this.define(`${sequence} ${key} ${value}`, { ...pattern, start: value }),
            instance: ++this.instances,
          }
    this.sequences.set(sequence, { key, value, list })
    return list
  }

  bullet(text = '•'): ListReference {
    return this.define(`bullet ${text}`, { format: 'bullet', text, suffix: 'space' })
  }

  /** A list's indent overrides that of the paragraph's style, so every level has one. */
  private layOut({ suffix, format }: Pattern): Pick<ILevelsOptions, 'suffix' | 'alignment' | 'style'> {
    const { hanging } = this.typography
    if (hanging === 0) return { suffix, alignment: 'left', style: { paragraph: { indent: BODY_INDENT } } }
    const indent = format === 'none' ? { left: 0 } : { left: hanging, hanging }
    return {
      suffix: suffix === 'space' ? 'tab' : suffix,
      alignment: 'left',
      style: { paragraph: { indent } },
    }
  }

  private define(key: string, level: Omit<ILevelsOptions, 'level'>): ListReference {
    const definition = this.definitions.get(key) ?? {
      reference: `list${this.definitions.size}`,
      levels: [{ ...level, ...this.layOut(level), level: 0 }],
    }
    this.definitions.set(key, definition)
    return { reference: definition.reference, level: 0 }
  }

  options(): INumberingOptions {
    const levels = HEADING_STYLES.slice(1).map((style, level): ILevelsOptions => {
      const sample = this.typography.headingNumbers[level] ?? ''
      const pattern = this.outline[level] ?? parseNumber(sample, level)?.pattern ?? UNNUMBERED
      const layout = this.layOut(pattern)
      return { ...pattern, ...layout, level, style: { ...layout.style, style } }
    })
    return { config: [{ reference: OUTLINE_LIST, levels }, ...this.definitions.values()] }
  }
}
