/** Locates the quantities in running text. What each one means is decided by values/quantity.ts. */
import { clausesOf, type Span } from '../text/clauses.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { bareFigures, figuresIn } from '../values/figures.ts'
import { BOUND_BEFORE, plainForm } from '../values/numbers.ts'
import { parseQuantity, type Quantity } from '../values/quantity.ts'
import { englishFigures } from './englishGoals.ts'

const ENDS_IN_BOUND = withFlags('i', pattern`(?:${BOUND_BEFORE}|between )$`)
/** A figure's qualifier and unit are within this many characters of it. */
const CONTEXT = 60

/** The quantities in prose, whether or not they are goals. */
export function quantitiesIn(written: string): (Span & { quantity: Quantity })[] {
  const text = plainForm(written)
  return clausesOf(text, 'comma').flatMap((span) => {
    const clause = text.slice(span.start, span.end)
    const isEnglish = !/\p{Script=Han}/u.test(clause)
    const counted = isEnglish ? englishFigures(clause, true) : figuresIn(clause)
    const figures = isEnglish ? counted : [...counted, ...bareFigures(clause, counted)]
    return figures
      .toSorted((one, other) => one.start - other.start)
      .flatMap(({ start: from, end: to, unit, valueMax }) => {
        const own = clause.slice(from, to)
        const bound = ENDS_IN_BOUND.exec(clause.slice(Math.max(0, from - CONTEXT), from))?.[0] ?? ''
        // From 410 to 480.
        const origin = (valueMax === null && /^(?!up ).+ to /iu.exec(own)?.[0]) || ''
        const unitAt = unit && !own.includes(unit) ? clause.slice(to, to + CONTEXT).indexOf(` ${unit}`) : -1
        const start = span.start + from - bound.length + origin.length
        const end = span.start + to + (unit && unitAt >= 0 ? unitAt + 1 + unit.length : 0)
        const quantity = parseQuantity(written.slice(start, end))
        return quantity === null ? [] : [{ start, end, quantity }]
      })
  })
}
