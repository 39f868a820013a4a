/**
 * A year keeps the budgets that its release gave it.
 * A round without a `reading` is of 0.5 or earlier if its entries lack a `title`, and keeps the figures of reading 7.
 * Any other has those of reading 8. A text without entries that was frozen after 0.6 came out keeps reading 8, and
 * has the total of 0.5 only if the chair chose it. A later amendment of a year of 0.5 keeps its stated total if today's reader finds
 * none.
 */
import { z } from 'zod'
import { leftOutOf, plannedOf } from '#shared/plugins/year/progress/yearBudget.ts'
import { currencyKey } from '#shared/reading/reader/values.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { INITIAL_STATE } from '#shared/record/reduce.ts'
import type { OldBaseline, Reread } from '../baselines/steps.ts'
import { isReleased } from '../budgets/reread.ts'

type Version = { frozen: FrozenPlan; reading?: number | undefined; frozenAt?: number | undefined }

/** The start of 2026-12-29 in UTC, the day on which release 0.6 came out. */
const RELEASE_0_6 = 1_798_502_400_000

/** Which release froze a version. A text without goals and items looks the same from 0.5 and 0.6, so only its date can tell. */
function releaseOf({ frozen: { plan }, reading, frozenAt }: Version): 'early' | 'later' | 'unknown' {
  const entries = [...plan.monthly, ...plan.goals]
  if (reading !== undefined) return 'later'
  if (entries.length > 0) return entries.every(isReleased) ? 'early' : 'later'
  if (frozenAt === undefined) return 'later'
  return frozenAt < RELEASE_0_6 ? 'early' : 'unknown'
}

const figuresOf = ({ currency, budget, total, items }: Baseline): Reread => ({
  currency,
  budget,
  ...(total && { total }),
  items: items.map(({ key, budget: own }) => ({ key, budget: own })),
})

/** The baseline with the budgets of another reading of the same texts. */
function withFigures({ total: _total, ...baseline }: Baseline, figures: Reread): Baseline {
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
export function withReread(kept: Baseline, current: Baseline): OldBaseline {
  const isSameTotal =
    kept.budget === current.budget && (kept.budget === null || isSameCurrency(kept, current))
  return isSameTotal && hasSameRowBudgets(kept, current) ? kept : { ...kept, reread: figuresOf(current) }
}

/** Null unless 0.5 found a total in the text where today's reader finds none. */
function withEarlyTotal(current: Baseline, early: Baseline): Baseline | null {
  const hasAmounts = [...current.items, ...current.goals].some(({ budget }) => typeof budget === 'number')
  if (current.budget !== null || early.budget === null) return null
  if (hasAmounts && !isSameCurrency(current, early)) return null
  return { ...current, currency: early.currency, budget: early.budget }
}

/** `versions` are the adopted ones, oldest first. `readEarly` gives their last reading of 0.5. */
export function withKeptBudgets(
  current: Baseline,
  versions: readonly Version[],
  readEarly: () => Baseline,
): OldBaseline {
  const releases = versions.map(releaseOf)
  if (releases[0] === 'later') return current
  const early = readEarly()
  if (releases.at(-1) === 'early') {
    const kept = hasSameRowBudgets(early, current)
      ? { ...current, currency: early.currency, budget: early.budget }
      : withFigures(current, figuresOf(early))
    return withReread(kept, current)
  }
  const totalled = withEarlyTotal(current, early)
  if (totalled === null) return current
  // A later amendment has today's amounts, but must not cost the year a total that its text still states.
  if (releases.includes('early')) return withReread(totalled, current)
  // If 0.6 adopted the year, it never had this total, unless the chair chose it.
  return withReread(current, totalled)
}

/** Whether the last of these `budget-set` bodies that chose between two sets of budgets took the `reread` one. */
function tookReread(budgetEvents: readonly unknown[]): boolean {
  const choices = budgetEvents.flatMap((body) => z.object({ reread: z.boolean() }).safeParse(body).data ?? [])
  return choices.at(-1)?.reread ?? false
}

/** Leaves the figures that the chair chose. If she took no others, the year keeps its own, with the other total as a note. */
export function asChosen({ reread, ...baseline }: OldBaseline, budgetEvents: readonly unknown[]): Baseline {
  if (reread === undefined) return baseline
  const other = withFigures(baseline, reread)
  if (tookReread(budgetEvents)) return other
  const { progress } = INITIAL_STATE
  const planned = plannedOf(other, progress)
  // The sum of the items does not correct a total that the text states.
  if (
    planned === null ||
    planned === plannedOf(baseline, progress) ||
    (baseline.budget !== null && other.budget === null)
  )
    return { ...baseline, kept: {} }
  return {
    ...baseline,
    kept: { correction: { planned, currency: other.currency, leftOut: leftOutOf(other, progress) } },
  }
}
