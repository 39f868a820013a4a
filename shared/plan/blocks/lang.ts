import type { Block } from './block.ts'
import type { Plan } from '../plan.ts'
import { memoize } from '../lib/memoize.ts'

const TRADITIONAL = /[會員學動組織辦開議務應聯們這產業種為與從點體導領經發進計劃實現]/gu
const SIMPLIFIED = /[会员学动组织办开议务应联们这产业种为与从点体导领经发进计划实现]/gu

/** So much of a text is enough to be sure. */
const SAMPLE = 400

/** The language, and the script, that a text begins in. */
export function langOf(words: Iterable<string>): Plan['lang'] {
  let sample = ''
  for (const line of words) {
    sample += line
    if (sample.length > SAMPLE) break
  }
  return langOfSample(sample)
}

/** Asked again at each key, mostly of the same words. */
const langOfSample = memoize((sample): Plan['lang'] => {
  const han = sample.match(/\p{Script=Han}/gu)?.length ?? 0
  const latin = sample.match(/[a-z]/giu)?.length ?? 0
  if (latin > han * 2) return 'en'
  return scriptOf(sample) ?? 'zh-Hans'
})

/** Null if the text's characters do not tell. */
function scriptOf(text: string): 'zh-Hans' | 'zh-Hant' | null {
  const lead = (text.match(TRADITIONAL)?.length ?? 0) - (text.match(SIMPLIFIED)?.length ?? 0)
  return lead === 0 ? null : lead > 0 ? 'zh-Hant' : 'zh-Hans'
}

/** The language of a plan's papers. They print the committee's name, so Chinese ones take its script. */
export const paperLang = (lang: Plan['lang'], committee: string): Plan['lang'] =>
  lang === 'en' ? lang : (scriptOf(committee) ?? lang)

function* wordsOf(blocks: readonly Pick<Block, 'text'>[]): Generator<string> {
  for (const { text } of blocks) yield text
}

/** The language of a plan, by its first words. */
export const langOfBlocks = (blocks: readonly Pick<Block, 'text'>[]): Plan['lang'] => langOf(wordsOf(blocks))

/** English names of the months, January first. */
export const ENGLISH_MONTHS = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
] as const
