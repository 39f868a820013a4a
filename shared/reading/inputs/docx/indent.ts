import { INDENT_EM, parseIndent } from '#shared/plan/blocks/layout.ts'
import type { WordElement } from './xml.ts'

/** Twips per character of 三号 (16 pt) text. */
const CHARACTER = 320

/** The indent level nearest to a `w:ind` element. A hanging indent counts from its first line. */
export function readIndent(attributes: WordElement['attributes']): number {
  const ems = (name: string): number =>
    Number(attributes[`${name}Chars`]) / 100 || Number(attributes[name]) / CHARACTER || 0
  return parseIndent(Math.round(((ems('left') || ems('start')) - ems('hanging')) / INDENT_EM))
}
