/** The figures that totals are made of. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { times, numeralValue } from '#shared/plan/numbering/numerals.ts'
import { type ProofHit, matchableText, rangeOfMatch } from './rule.ts'

/** `start` and `end` cover the digits. `value` includes `scale`, which is 10,000 for 万. `unit` is '' if there is none. */
export type ProofFigure = {
  block: Block
  start: number
  end: number
  value: number
  scale: number
  unit: string
}

const FIGURE =
  /(?<![\d.]|\d,(?=\d{3}))(\d{1,3}(?:,\d{3})+|\d+)(\.\d+)?\s?([万千]?)(人次|[元人名次场项个期分%]?)/gu
const SCALES: Readonly<Record<string, number>> = { 万: 1e4, 千: 1e3, k: 1e3, m: 1e6, million: 1e6 }
const SIGN_BEFORE = /([£$€₹]|\b(?:GBP|USD|EUR|RMB|HKD|AUD|CAD))\s?$/u
const ENGLISH_SUFFIX = /^((?:k|m| million)\b)?(?: ?(€(?!\d)|(?:pounds|dollars|euros|yuan|GBP|USD|EUR)\b))?/u

export const isMoney = ({ unit }: ProofFigure): boolean => /^(?:元|\p{Sc}|[a-z]+)$/iu.test(unit)

const CHINESE_SUM =
  /(?<![\d一二两三四五六七八九十百千万零多余几数点])[一二两三四五六七八九十][一二两三四五六七八九十百千万零]*(?<=[十百千万])(?=元)/gu

export const proofFiguresIn = memoizeWeak((block: Block): ProofFigure[] => {
  const text = matchableText(block)
  const inDigits = [...text.matchAll(FIGURE)].map((match) => {
    const { index: start, 1: whole = '', 2: fraction = '', 3: large = '', 4: unit = '' } = match
    const end = start + whole.length + fraction.length
    const [, english = '', named] = ENGLISH_SUFFIX.exec(text.slice(end, end + 20)) ?? []
    const currency = SIGN_BEFORE.exec(text.slice(Math.max(0, start - 4), start))?.[1] ?? named
    const scale = SCALES[large || (currency ? english.trim() : '')] ?? 1
    const value = times(Number(whole.replaceAll(',', '') + fraction), scale)
    return {
      block,
      start,
      end,
      value,
      scale,
      unit: unit === '名' ? '人' : unit || (large === '万' ? '元' : (currency ?? '')),
    }
  })
  const inWords = [...text.matchAll(CHINESE_SUM)].flatMap((match) => {
    const value = numeralValue(match[0])
    return value === null ? [] : [{ block, ...rangeOfMatch(match), value, scale: 1, unit: '元' }]
  })
  return [...inDigits, ...inWords].toSorted((a, b) => a.start - b.start)
})

export const sumOf = (figures: readonly ProofFigure[]): number =>
  times(
    figures.reduce((sum, { value }) => sum + value, 0),
    1,
  )

const digitsOf = ({ block, start, end }: ProofFigure): string => matchableText(block).slice(start, end)
const decimalsOf = (figure: ProofFigure): number => digitsOf(figure).split('.')[1]?.length ?? 0

/** Whether the parts make the total. A total with decimals may be rounded to them: 4.2万 for 42,300. */
export function partsMakeTotal(parts: readonly ProofFigure[], total: ProofFigure): boolean {
  const decimals = decimalsOf(total)
  const tolerance = decimals === 0 ? 0 : total.scale / 10 ** decimals / 2
  return Math.abs(sumOf(parts) - total.value) <= tolerance + 1e-6
}

const MAX_TERMS = 6

/** The finding on a total, with the sum of its parts written in its style. */
export function wrongTotal(parts: readonly ProofFigure[], total: ProofFigure): ProofHit {
  const { block, start, end, scale } = total
  const write = (value: number): string =>
    times(value, 1 / scale).toLocaleString('en', {
      useGrouping: digitsOf(total).includes(','),
      minimumFractionDigits: Math.min(6, decimalsOf(total)),
      maximumFractionDigits: 6,
    })
  const terms = parts.map(({ value }) => write(value))
  const shown = terms.length > MAX_TERMS ? [...terms.slice(0, MAX_TERMS - 2), '…', terms.at(-1)] : terms
  const sum = write(sumOf(parts))
  // Shares must make 100%, so one of them is wrong.
  const replacement = total.unit === '%' ? undefined : sum
  return { kind: 'total', block, start, end, replacement, detail: `${shown.join(' + ')} = ${sum}` }
}
