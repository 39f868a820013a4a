import { wordStarts } from '#shared/reading/reader/text.ts'
import { textWidth } from '../export/characters.ts'

/** Characters of 二号 type that fit a line of the portrait page, with a margin for other fonts. */
export const TITLE_WIDTH = 19.5

/** Balancing takes quadratic time, and anybody can paste a whole text into the title. */
const MAX_BALANCED = 400

/** Where a phrase ends or starts in the names of organisations, meetings and plans. */
const PHRASE_BOUNDARY = new RegExp(
  [
    '(?<=年度|[学學]期|季度|半年|大[会會]|代[会會]|委[员員][会會]|[学學]校|[大中小][学學]|[学學医醫]院|幼[儿兒][园園]|公司|街道|社[区區]|[办辦]事[处處])(?![的》）])',
    '(?<=\\d年)(?![度的》）])|(?<=工[会會])(?=\\d)',
    '(?<![《（“])(?=第[\\d一二三四五六七八九十]+[届屆次]|工作(?:[计計][划劃畫]|思路|要[点點]|安排|[总總][结結])|暨)',
  ].join('|'),
  'gu',
)

/** Terms that a word segmenter splits wrongly where they meet. */
const TERM = /工[会會]|委[员員][会會]|工作|[计計][划劃畫]/gu

/** A line costs more than any unevenness, and a break inside a phrase more than a line. */
const COST = { line: 400, part: 0, phrase: 60, word: 900, character: 5_000 }

/** The cost of starting a line at each offset. Brackets stay with their words, and numbers stay whole. */
function breakCosts(parts: readonly string[]): Map<number, number> {
  const text = parts.join('')
  const costs = new Map<number, number>()
  for (const { index } of text.matchAll(/./gu)) costs.set(index, COST.character)
  for (const index of wordStarts(text) ?? []) costs.set(index, COST.word)
  for (const { index, 0: term } of text.matchAll(TERM)) {
    for (let inside = 1; inside < term.length; inside++) costs.set(index + inside, COST.character)
    costs.set(index, COST.word).set(index + term.length, COST.word)
  }
  for (const { index } of text.matchAll(PHRASE_BOUNDARY)) costs.set(index, COST.phrase)
  for (const { index } of text.matchAll(/(?<=[《〈（“—\d])|(?=[》〉）”、，—])/gu)) costs.delete(index)
  let offset = 0
  for (const part of parts) costs.set((offset += part.length), COST.part)
  costs.delete(0)
  return costs
}

const needsBreaks = (text: string, width: number): boolean =>
  textWidth(text) > width && text.length <= MAX_BALANCED && /\p{sc=Han}/u.test(text)

/** Joins the parts of a Chinese title into few, even lines that break between phrases (GB/T 9704, 7.3.1). */
export function breakTitle(parts: readonly string[], width: number = TITLE_WIDTH): string {
  const text = parts.join('')
  if (!needsBreaks(text, width)) return text
  const best = new Map([[0, { cost: 0, lines: [] as string[] }]])
  for (const [end, penalty] of [...breakCosts(parts)].toSorted(([a], [b]) => a - b))
    for (const [start, { cost, lines }] of best) {
      if (start === end || end - start > 2 * width) continue
      const line = text.slice(start, end)
      const slack = width - textWidth(line)
      const total = cost + COST.line + penalty + slack ** 2
      if (slack >= 0 && total < (best.get(end)?.cost ?? Infinity))
        best.set(end, { cost: total, lines: [...lines, line] })
    }
  return best.get(text.length)?.lines.join('\n') ?? text
}

/** The width at which a long title wraps best by itself, or null if it needs none. */
export function wrappingWidth(title: string): number | null {
  if (title.includes('\n') || !needsBreaks(title, TITLE_WIDTH)) return null
  const breaks = [...breakCosts([title])].toSorted(([a], [b]) => a - b)
  /** The cost of filling each line as far as `width` allows. */
  const costAt = (width: number, start = 0): number => {
    const fits = ([end]: [number, number]): boolean => textWidth(title.slice(start, end)) <= width
    const [end = 0, penalty = 0] = breaks.findLast((one) => one[0] > start && fits(one)) ?? []
    if (end === 0) return Infinity
    const slack = TITLE_WIDTH - textWidth(title.slice(start, end))
    return COST.line + penalty + slack ** 2 + (end < title.length ? costAt(width, end) : 0)
  }
  const [best] = breaks
    .map(([end]) => textWidth(title.slice(0, end)))
    .filter((width) => width >= TITLE_WIDTH / 2 && width <= TITLE_WIDTH)
    .map((width) => ({ width, cost: costAt(width) }))
    .toSorted((a, b) => a.cost - b.cost)
  return best?.width ?? null
}
