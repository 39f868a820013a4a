import type { OmissionKind } from '../omissions.ts'
import { symbolOf } from './symbols.ts'
import type { Element } from './xml.ts'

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
export function characterOf({ name, attributes }: Element): string | null | undefined {
  if (name === 'sym') return symbolOf(attributes['font'], attributes['char'])
  return name === 'symEx' ? extendedSymbol(attributes['char']) : CHARACTERS.get(name)
}
