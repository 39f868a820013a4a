/** Rules and lists are written once, in Simplified characters. Conversion keeps a text's length. */
import type { Plan } from '#shared/plan/plan.ts'
import { toSimplified } from '../reader/text.ts'
import { CHARACTER_PAIRS } from './lists/characters.ts'

function converter(from: 0 | 1): (text: string) => string {
  const table = new Map(CHARACTER_PAIRS.map((pair) => [pair.charAt(from), pair.charAt(1 - from)]))
  const known = new RegExp(`[${[...table.keys()].join('')}]`, 'gu')
  return (text) => text.replace(known, (character) => table.get(character) ?? character)
}

const [traditionalOf, simplifiedOf] = [converter(0), converter(1)]

export const fullySimplified = (text: string): string => simplifiedOf(toSimplified(text))

/** Words of a list as a plan in this language writes them. */
export const inScript = (text: string, lang: Plan['lang']): string =>
  lang === 'zh-Hant' ? traditionalOf(text) : text
