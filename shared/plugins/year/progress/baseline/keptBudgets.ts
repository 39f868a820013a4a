/** A year keeps the budgets that its release gave it. See "Kept budgets" in docs/develop/formats.md. */
import { isReleased } from '#shared/reading/budget/reread.ts'
import { currencyKey } from '#shared/reading/budget/total.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import type { Baseline, Reread } from '#shared/record/progress/baseline.ts'

type Version = { frozen: FrozenPlan; reading?: number | undefined }

const entriesOf = ({ frozen: { plan } }: Version) => [...plan.monthly, ...plan.goals]

/** Whether 0.5 or earlier may have adopted a version. A text without goals and items looks the same from 0.6. */
export const isAdoptedEarly = (version: Version): boolean =>
  version.reading === undefined && entriesOf(version).every(isReleased)

const figuresOf = ({ currency, budget, total, items }: Baseline): Reread => ({
  currency,
  budget,
  ...(total && { total }),
  items: items.map(({ key, budget: own }) => ({ key, budget: own })),
})

/** The baseline with the budgets of another reading of the same texts. */
export function withFigures({ total: _total, ...baseline }: Baseline, figures: Reread): Baseline {
  const budgets = new Map(figures.items.map(({ key, budget }) => [key, budget]))
  const items = baseline.items.map((item) => ({ ...item, budget: budgets.get(item.key) ?? null }))
  return { ...baseline, ...figures, items }
}

const isSameCurrency = (one: Baseline, other: Baseline): boolean =>
  currencyKey(one.currency) === currencyKey(other.currency)

function hasSameRowBudgets(one: Baseline, other: Baseline): boolean {
  const budgets = new Map(other.items.map(({ key, budget }) => [key, budget]))
  return one.items.every(
    ({ key, budget, removed }) =>
      removed || (budget === budgets.get(key) && (budget === null || isSameCurrency(one, other))),
  )
}

/** Adds today's figures to a baseline, if they differ from its own. */
export function withReread(kept: Baseline, current: Baseline): Baseline {
  const isSameTotal =
    kept.budget === current.budget && (kept.budget === null || isSameCurrency(kept, current))
  return isSameTotal && hasSameRowBudgets(kept, current) ? kept : { ...kept, reread: figuresOf(current) }
}

/** `released` is the last reading of 0.5, and `inForce` the latest of the adopted versions. */
export function withKeptBudgets(current: Baseline, released: Baseline, inForce: Version): Baseline {
  if (isAdoptedEarly(inForce) && entriesOf(inForce).length > 0) {
    const kept = hasSameRowBudgets(released, current)
      ? { ...current, currency: released.currency, budget: released.budget }
      : withFigures(current, figuresOf(released))
    return withReread(kept, current)
  }
  // A later amendment has today's amounts, but must not cost the year a total that its text still states.
  const hasAmounts = [...current.items, ...current.goals].some(({ budget }) => typeof budget === 'number')
  if (current.budget !== null || released.budget === null) return current
  if (hasAmounts && !isSameCurrency(current, released)) return current
  return withReread({ ...current, currency: released.currency, budget: released.budget }, current)
}
