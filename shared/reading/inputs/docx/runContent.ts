import type { OmissionKind } from '../omissions.ts'
import type { WordElement } from './xml.ts'

/** The characters of Word's symbol fonts that plans use, by font and code. */
const FONTS = new Map<string, Readonly<Record<number, string>>>([
  [
    'symbol',
    {
      0x2d: '-',
      0x7e: '～',
      0xa3: '≤',
      0xae: '→',
      0xb0: '°',
      0xb1: '±',
      0xb3: '≥',
      0xb4: '×',
      0xb7: '•',
      0xb8: '÷',
      0xbb: '≈',
      0xbe: '—',
      0xd6: '√',
    },
  ],
  [
    'wingdings',
    {
      0x6c: '●',
      0x6e: '■',
      0x6f: '□',
      0x75: '◆',
      0xa8: '□',
      0xab: '★',
      0xd8: '➢',
      0xe0: '→',
      0xfb: '×',
      0xfc: '✓',
      0xfe: '☑',
    },
  ],
  ['wingdings 2', { 0x4f: '×', 0x50: '✓', 0x52: '☑', 0xa3: '□' }],
])

/** The Unicode character of a `w:sym` element; null if unknown. */
function symbolOf(font = '', hex = ''): string | null {
  const name = font.toLowerCase()
  const code = Number.parseInt(hex, 16) & 0xff
  const ascii = String.fromCharCode(code)
  return FONTS.get(name)?.[code] ?? (name === 'symbol' && /[\d %()+,./:<=>]/u.test(ascii) ? ascii : null)
}

/** Content that is not read as text. */
export const OBJECTS = new Map<string, OmissionKind>([
  ['oMath', 'equation'],
  ['rt', 'ruby'],
  ...['chart', 'relIds', 'OLEObject', 'altChunk'].map((name) => [name, 'image'] as const),
])
export const COMMENT_EDGES = new Map<string, 'start' | 'end' | 'reference'>([
  ['commentRangeStart', 'start'],
  ['commentRangeEnd', 'end'],
  ['commentReference', 'reference'],
])

const CHARACTERS = new Map([
  ['tab', '\t'],
  ['ptab', '\t'],
  ['br', '\n'],
  ['cr', '\n'],
  ['noBreakHyphen', '-'],
])

/** Word 2016 and later write emoji and inserted symbols as `w16se:symEx`. */
function extendedSymbol(hex = ''): string | undefined {
  const code = /^[\da-f]{1,8}$/iu.test(hex) ? Number.parseInt(hex, 16) : 0
  return code >= 0x20 && code <= 0x10_ff_ff ? String.fromCodePoint(code).toWellFormed() : undefined
}

/** The character that an element of a run stands for: null for an unknown symbol, undefined if it is none. */
export function characterOf({ name, attributes }: WordElement): string | null | undefined {
  if (name === 'sym') return symbolOf(attributes['font'], attributes['char'])
  return name === 'symEx' ? extendedSymbol(attributes['char']) : CHARACTERS.get(name)
}
