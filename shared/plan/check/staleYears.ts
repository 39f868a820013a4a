import type { Block } from '../blocks/block.ts'
import type { BlockId } from '../ids.ts'
import type { Period, Plan } from '../plan.ts'

/** A year or span of years that is marked as one: 2009年, 2008—2009学年, 2009.3.1, 二〇〇九年. */
const YEAR =
  /(?<![\d.])((?:19|20)\d\d|二[〇○零Oo0][〇○零Oo0一二三四五六七八九]{2})(?:年?\s?[-—–~～至]+\s?(20\d\d))?(?:\s?[学學]?年度?|(?=[./-]\d\d?[./-]\d))/gu
/** Titles and numbers of cited documents keep their year. */
const CITATION = /《[^》]{0,80}》|〔[^〕]{0,10}〕/gu
const HISTORY =
  /以来|以來|年起|年[以之]?[前后後]|至今|成立|建于|建於|创办|創辦|修[订訂正]|[颁頒]布|[荣榮][获獲]|被[评評]|出生|入[职職]|[自从從比较較](?:19|20)/u
const NAMES_PLAN = /^[^总總]{0,8}工作[计計][划劃畫]/u
const DATE_ONLY =
  /^\s*\S{4}\s?[年./-]\s?(\d\d?|[一二三四五六七八九十]{1,2})\s?[月./-][\s\d一二三四五六七八九十]*日?\s*$/u

const yearOf = (digits: string): number =>
  Number(digits.replace(/\D/gu, (char) => String('一二三四五六七八九'.indexOf(char) + 1)))

/**
 * The first clause with a year that looks left over from an older plan; null if there is none. Plans look back on the
 * previous year, so that one counts only as the name of a work plan, or as a signature date in its first half.
 */
export function staleYearIn(text: string, { from }: Period): string | null {
  if (from === null || text.search(YEAR) < 0) return null
  const previous = Number(from.slice(0, 4)) - 1
  const isSignedEarly = /^(?:0?[1-6]|[一二三四五六])$/u.test(DATE_ONLY.exec(text)?.[1] ?? '')
  const isStale = (clause: string): boolean =>
    !HISTORY.test(clause) &&
    [...clause.matchAll(YEAR)].some(({ 0: found, 1: first = '', 2: last = first, index }) => {
      const year = yearOf(last)
      return (
        year < previous ||
        (year === previous && (isSignedEarly || NAMES_PLAN.test(clause.slice(index + found.length))))
      )
    })
  return text.split(/[，,。；;\n]/u).find((clause) => isStale(clause.replace(CITATION, ''))) ?? null
}

/** The first monthly item that names a year, in its words or its month heading. */
export function itemWithYear(
  { monthly }: Plan,
  blocks: readonly Block[],
): { block: BlockId; quote: string } | null {
  const items = new Set(monthly.map(({ block }) => block))
  for (const { id, text, monthHeading } of blocks) {
    const quote = (monthHeading ?? '') + text
    if (items.has(id) && quote.replace(CITATION, '').search(YEAR) >= 0) return { block: id, quote }
  }
  return null
}
