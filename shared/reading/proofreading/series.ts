/**
 * Gaps and repeats in numbers that are part of the text: 一是…二是…, (1)…(2)… within a paragraph, 第一条 and a table's
 * 序号. The numbers before headings, paragraphs and items are checked in shared/plan/check/check.ts.
 */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { printChinese, numeralValue } from '#shared/plan/numbering/numerals.ts'
import { type ProofHit, matchableText, rangeOfMatch, type ProofRule } from './rule.ts'
import { tablesOf } from './tables.ts'

/** `start` and `end` cover the number with its marks, such as 三是. */
type Numbered = Pick<ProofHit, 'block' | 'start' | 'end'> & { numeral: string }

/** Everything after a gap is misnumbered, and is one finding with it. A 1 starts a new series. */
function misnumbered(series: readonly Numbered[]): ProofHit[] {
  let due: number | null = null
  let group: string | undefined
  return series.flatMap(({ numeral, ...place }): ProofHit[] => {
    const value = numeralValue(numeral)
    due = value === 1 ? 1 : due && due + 1
    if (due === null || due === value || due > 99) {
      group = undefined
      return []
    }
    const { block, start, end } = place
    group ??= block.text.slice(Math.max(0, start - 10), end + 10) + block.id
    const at = matchableText(block).indexOf(numeral, start)
    const right = /\d/u.test(numeral) ? String(due) : printChinese(due)
    const replacement = block.text.slice(start, at) + right + block.text.slice(at + numeral.length, end)
    return [{ kind: 'numbering', ...place, replacement, group }]
  })
}

const finder = (pattern: RegExp): ((block: Block) => Numbered[]) =>
  memoizeWeak((block) =>
    [...matchableText(block).matchAll(pattern)].map((match) => ({
      block,
      ...rangeOfMatch(match),
      numeral: match[1] ?? '',
    })),
  )

const pointsIn = finder(/(?<=^|[。；;：:，,！!\s])([一二三四五六七八九十])是(?!否)/gu)
const bracketsIn = finder(/(?<=^|[。；;：:\s])[（(](\d{1,2})[)）]/gu)
const articleIn = finder(/^第([一二三四五六七八九十]{1,3}|\d{1,2})条/gu)

/** A point continues in the next paragraph only if that begins with one. Any other paragraph ends the series. */
function pointSeries(blocks: readonly Block[]): Numbered[][] {
  const all: Numbered[][] = []
  let continues = false
  for (const block of blocks) {
    const points = pointsIn(block)
    if (points.length > 0)
      all.push(continues && points[0]?.start === 0 ? (all.pop() ?? []).concat(points) : points)
    continues = points.length > 0
  }
  // Points under points restart at 一是, after which the outer ones seem to skip.
  return all.filter((series) => series.filter(({ numeral }) => numeral === '一').length === 1)
}

const serialColumns = (blocks: readonly Block[]): Numbered[][] =>
  tablesOf(blocks).map(([header = [], ...rows]) => {
    const column = header.find((cell) => /^(?:序\s?号|No\.?)$/u.test(matchableText(cell).trim()))?.cell
      ?.column
    const cells = rows.flat().filter(({ cell }) => cell?.column === column && column !== undefined)
    const numbered = cells.filter((cell) => /^\d{1,2}$/u.test(matchableText(cell)))
    return numbered.map((block) => ({
      block,
      start: 0,
      end: block.text.length,
      numeral: matchableText(block),
    }))
  })

export const numberedSeries: ProofRule = ({ blocks }) =>
  [
    ...pointSeries(blocks),
    ...blocks.map(bracketsIn),
    blocks.flatMap(articleIn),
    ...serialColumns(blocks),
  ].flatMap(misnumbered)
