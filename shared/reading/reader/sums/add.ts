import { type Amount, ceilingOf } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { currencyKey } from '../values/currencies.ts'

/** Bounds that point different ways give only an estimate. Its top is always the sum of the tops. */
export function add(amounts: readonly Amount[], unit: string): Amount {
  const bounds = new Set(amounts.map(({ comparator }) => comparator).filter((one) => one !== '='))
  if (bounds.has('<=')) bounds.delete('range')
  const [comparator = '='] = bounds.size > 1 ? ['about' as const] : bounds
  const top = sum(amounts.map(ceilingOf))
  return comparator === 'range'
    ? { comparator, value: sum(amounts.map(({ value }) => value)), valueMax: top, unit }
    : { comparator, value: top, valueMax: null, unit }
}

/** One sum for each currency. */
export const sumsByCurrency = (costs: readonly Amount[]): Amount[] =>
  [...Map.groupBy(costs, ({ unit }) => currencyKey(unit)).values()].map((own) => add(own, own[0]?.unit ?? ''))
