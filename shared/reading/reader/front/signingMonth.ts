/** Apart from signature.ts, which loads with the editor, because it needs the grammar of time. */
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { isIssuer, MAX_SIGNATURE_LINE } from './signature.ts'

const YEAR_AND_MONTH = /^[\d二〇○零一三四五六七八九]{4}\s?年\s?[\d一二三四五六七八九十]{1,2}\s?月$/u

/** The line of a signing date without a day, or -1. Unlike a month heading, it follows the issuer and is the only one of its form. */
export function signingMonthLine(lines: readonly string[]): number {
  const [line, other] = lines.flatMap((text, at) =>
    text.endsWith('月') && YEAR_AND_MONTH.test(narrow(text)) ? [at] : [],
  )
  if (line === undefined || other !== undefined) return -1
  const above = lines.slice(0, line).findLast((text) => text !== '') ?? ''
  const hasMoreMonths = lines.slice(line + 1).some((text) => monthHeadingOf(text) !== null)
  return above.length <= MAX_SIGNATURE_LINE && isIssuer(toSimplified(above)) && !hasMoreMonths ? line : -1
}
