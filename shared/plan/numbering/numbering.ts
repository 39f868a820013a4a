import { narrow, printChinese, numeralValue } from './numerals.ts'
import type { Block, Front } from '../blocks/block.ts'
import { ENGLISH_MONTHS, langOfBlocks } from '../blocks/lang.ts'
import type { Plan } from '../plan.ts'
import { memoize } from '../lib/memoize.ts'

/** A number at the start of a line: its characters with the space after it, what it counts, and the level of its style. */
export type TypedNumber = { text: string; value: number; level: 1 | 2 | 3 | 4 }

/** Numerals as public bodies write them, and the plain ones. */
const GRAND = '壹貳參肆伍陸柒捌玖拾贰叁陆'
const PLAIN = '一二三四五六七八九十二三六'
const plainOf = (numeral: string): string =>
  isGrand(numeral) ? numeral.replace(/./gu, (char) => PLAIN[GRAND.indexOf(char)] ?? char) : numeral

const STYLES: readonly { level: 1 | 2 | 3 | 4; pattern: RegExp }[] = [
  { level: 2, pattern: /^[（(]\s?([一二三四五六七八九十]{1,3})\s?[)）]\s?[、.．]?[ \t\u3000]*/u },
  { level: 4, pattern: /^(?:[（(]\s?(\d{1,2})\s?[)）]|(\d{1,2})[)）])\s?[、.．]?[ \t\u3000]*/u },
  {
    level: 1,
    // 第一，… counts in running text.
    pattern:
      /^第?([一二三四五六七八九十]{1,3})\s?(?:[、.．]|(?<!^第.{1,4})[,，](?![一二三四五六七八九十\d]))[ \t\u3000]*/u,
  },
  { level: 1, pattern: new RegExp(`^([${GRAND}]{1,3})\\s?[、.．：:][ \\t\\u3000]*`, 'u') },
  { level: 1, pattern: /^第([一二三四五六七八九十]{1,3})(?:部分|章|篇)[、.．:： \t\u3000]*/u },
  {
    level: 3,
    pattern:
      /^(\d{1,2})\s?(?:[、．]|\.(?!\d(?!\d?月|\d{3}年))|[,，](?=[ \t\u3000\p{Script=Han}])|。(?=\p{Script=Han})|[：:](?![\d\s]))[ \t\u3000]*/u,
  },
]
const CIRCLED = '①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳⑴⑵⑶⑷⑸⑹⑺⑻⑼⑽⑾⑿⒀⒁⒂⒃⒄⒅⒆⒇'
/** What a number begins with: most lines begin otherwise, and every one is asked at each key. */
const BEGINS = new RegExp(`^[（(\\d０-９第一二三四五六七八九十${GRAND}${CIRCLED}]`, 'u')

const GRANDLY = new RegExp(`[${GRAND}]+`, 'u')
/** Whether a number is written in the numerals of public bodies (壹、), which rank above 一、. */
export const isGrand = (number: string): boolean => GRANDLY.test(number)

const numberIn = memoize((start): TypedNumber | null => {
  // Full-width digits (１、) are digits.
  const plain = narrow(start)
  for (const { level, pattern } of STYLES) {
    const match = pattern.exec(plain)
    const value = match === null ? null : numeralValue(plainOf(match[1] ?? match[2] ?? ''))
    if (match !== null && value !== null) return { text: start.slice(0, match[0].length), value, level }
  }
  const circled = CIRCLED.indexOf(start[0] ?? ' ')
  return circled < 0 ? null : { text: start[0] ?? '', value: (circled % 20) + 1, level: 4 }
})

/** Reads the number that a line begins with, or null. It is within the first characters. */
export const typedNumber = (line: string): TypedNumber | null =>
  BEGINS.test(line) ? numberIn(line.slice(0, 40)) : null

/** A number in the style of a sample: the sample's numeral is replaced; none for no sample. */
export function printNumber(sample: string, value: number): string {
  if (sample === '') return ''
  if (GRANDLY.test(sample))
    return sample.replace(
      GRANDLY,
      printChinese(value).replace(/./gu, (char) => GRAND[PLAIN.indexOf(char)] ?? char),
    )
  if (/[一二三四五六七八九十]/u.test(sample))
    return sample.replace(/[一二三四五六七八九十]+/u, printChinese(value))
  if (/\d/u.test(sample)) return sample.replace(/\d+/u, String(value))
  const set = CIRCLED.indexOf(sample[0] ?? ' ') < 20 ? 0 : 20
  return value > 20 ? `${value}` : (CIRCLED[set + value - 1] ?? `${value}`)
}

/** July, July and August, July–September: so that it is read back as it was meant. */
function englishMonths(months: readonly number[]): string {
  const names = months.map((month) => ENGLISH_MONTHS[month - 1] ?? '')
  const isStretch = months.every(
    (month, index) => index === 0 || month === ((months[index - 1] ?? 0) % 12) + 1,
  )
  if (isStretch && names.length > 2) return `${names[0]}–${names.at(-1)}`
  return [names.slice(0, -1).join(', '), ...names.slice(-1)].filter((part) => part !== '').join(' and ')
}

/** The month heading that a run of items gets when nobody wrote one, in the plan's language: 三月份：, 七、八月份： or March:. */
export const printMonths = (months: readonly number[], lang: Plan['lang']): string =>
  lang === 'en' ? `${englishMonths(months)}:` : `${months.map(printChinese).join('、')}月份：`

/** What is drawn before a block's words: its number, and for the first item of a month the heading. */
export type BlockLabel = { number: string; monthHeading: string }

/** How a page's element carries a number, for its style sheet to draw. */
export const numberAttributes = (number: string): Record<string, string> => ({
  'data-number': number.trim(),
  ...(/\s$/u.test(number) && { 'data-gap': ' ' }),
})

/** The value of a typed number; a plan has few distinct ones. */
const standingValue = memoize((number) => typedNumber(number)?.value ?? null)

const sameList = (a: readonly number[] | undefined, b: readonly number[] | undefined): boolean =>
  a === b || (a?.length === b?.length && a?.every((month, at) => month === b?.[at]) === true)

export const sameRun = (a: Block | undefined, b: Block): boolean =>
  a?.kind === b.kind &&
  (b.kind === 'goal' || (b.kind === 'monthlyItem' && sameList(a.months, b.months) && !b.monthHeading))

/**
 * Numbers and month headings of all blocks, in one pass. A number that is in the source is drawn as
 * written (RULES T2) and the automatic ones after it go on from its value. A run of two or more
 * goals, or of items of one month, is numbered; a single one is not.
 */
export function blockLabels(front: Pick<Front, 'numbering'>, blocks: readonly Block[]): BlockLabel[] {
  const lang = langOfBlocks(blocks)
  const counters = [0, 0, 0, 0, 0]
  let place = 0
  // Where the plan's own headings have no numbers, those behind one that has go on in its style.
  const styles = [...front.numbering]
  return blocks.map((block, index) => {
    const number = block.number ?? null
    const standing = number === null ? null : standingValue(number)
    if (block.kind === 'heading') {
      const level = block.level ?? 1
      if (level === 0) return { number: number ?? '', monthHeading: '' }
      counters.fill(0, level + 1)
      if (number === '') return { number, monthHeading: '' }
      if (styles[level - 1] === '' && number !== null && standing !== null) styles[level - 1] = number
      counters[level] = standing ?? (counters[level] ?? 0) + 1
      return {
        number: number ?? printNumber(styles[level - 1] ?? '', counters[level]),
        monthHeading: '',
      }
    }
    if (block.kind !== 'goal' && block.kind !== 'monthlyItem') return { number: '', monthHeading: '' }
    const starts = !sameRun(blocks[index - 1], block)
    const next = blocks[index + 1]
    const alone = starts && (next === undefined || !sameRun(block, next))
    place = standing ?? (starts ? 1 : place + 1)
    const automatic = alone ? '' : printNumber(front.numbering[2] ?? '1、', place)
    const months = block.months ?? []
    const heading =
      starts && months.length > 0 ? (block.monthHeading ?? `${printMonths(months, lang)}\n`) : ''
    return { number: number ?? automatic, monthHeading: heading }
  })
}

/** Whether numbers and month headings of two texts of one language are drawn alike: blocks of the same ids and kinds, whatever their words. */
function isSameShape(before: readonly Block[], after: readonly Block[]): boolean {
  if (before.length !== after.length) return false
  for (const [index, a] of before.entries()) {
    const b = after[index]
    if (a === b) continue
    if (
      a.id !== b?.id ||
      a.kind !== b.kind ||
      a.level !== b.level ||
      a.number !== b.number ||
      a.monthHeading !== b.monthHeading ||
      !sameList(a.months, b.months)
    )
      return false
  }
  return true
}

/** `blockLabels` that remembers the last text: while its shape stays the same, it gives the same array again. */
export function memoizedBlockLabels(): (front: Front, blocks: readonly Block[]) => readonly BlockLabel[] {
  let last: { style: string; blocks: readonly Block[]; labels: readonly BlockLabel[] } | null = null
  return (front, blocks) => {
    const style = `${langOfBlocks(blocks)} ${front.numbering.join()}`
    const labels =
      last?.style === style && isSameShape(last.blocks, blocks) ? last.labels : blockLabels(front, blocks)
    last = { style, blocks, labels }
    return labels
  }
}

/** A number as GB/T 15834 writes it: nothing after （一） or （1）, and 、 after 一. */
export const standardNumber = (label: string): string =>
  label
    .replace(/^([（(][\d一二三四五六七八九十]{1,3}[）)])\s?[、.．，,]/u, '$1')
    .replace(/^([一二三四五六七八九十]{1,3})[.．，,]\s?/u, '$1、')
