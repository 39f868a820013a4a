/** Builds the baselines that releases up to 0.9 did not store, or stored in another form. The server then stores them. */
import type { AdoptedVersions } from '#shared/plugins/year/progress/baseline/build.ts'
import { closeBaseline } from '#shared/plugins/year/progress/closing.ts'
import { type Baseline, READING } from '#shared/record/progress/baseline.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { BASELINE_UPGRADES, OldBaseline } from '../baselines/steps.ts'
import { KEPT_BUDGETS, UNRECORDED, WHOLE_VALUES } from '../readings.ts'
import { type UpgradeStep, upgrade } from '../step.ts'
import { asFirstReading, type ClosingSummary, wasClosedBySecondRelease } from './closedBy.ts'
import { asChosen, withKeptBudgets, withReread } from './keptBudgets.ts'
import { readAs } from './readAs.ts'
import { isOld } from './versions/steps.ts'

/** `budgetEvents` are the bodies of the year's `budget-set` events, as they are stored. */
export type Adopted = { versions: AdoptedVersions; budgetEvents: readonly unknown[] }

type Closing = { state: PlanState; summary: ClosingSummary | null }

export type StoredYear = Adopted & { baseline: OldBaseline; closing?: Closing }

const ofBaseline =
  (convert: (year: StoredYear) => OldBaseline) =>
  (year: StoredYear): StoredYear => {
    const baseline = convert(year)
    return baseline === year.baseline ? year : { ...year, baseline }
  }

export const YEAR_UPGRADES: readonly UpgradeStep<StoredYear>[] = [
  {
    name: 'a year that 0.2 closed has its rows',
    writtenUpTo: '0.2',
    up: ofBaseline(({ baseline, closing }) =>
      closing &&
      !baseline.closed &&
      closing.state.progress.closed?.reading === undefined &&
      wasClosedBySecondRelease(baseline, closing.state, closing.summary)
        ? asFirstReading(baseline)
        : baseline,
    ),
  },
  {
    name: 'an open year keeps the budgets of its release',
    writtenUpTo: '0.6',
    up: ofBaseline(({ baseline, versions }) =>
      baseline.closed || baseline.reading < KEPT_BUDGETS
        ? baseline
        : withKeptBudgets(baseline, versions, () => readAs(WHOLE_VALUES - 1, versions)),
    ),
  },
  {
    name: 'a closed year notes the budgets that its words give',
    writtenUpTo: '0.5',
    up: ofBaseline(({ baseline, versions }) =>
      baseline.reading < WHOLE_VALUES ? withReread(baseline, readAs(WHOLE_VALUES, versions)) : baseline,
    ),
  },
  {
    name: 'the figures that the chair chose',
    writtenUpTo: '0.9',
    up: ofBaseline(({ baseline, budgetEvents }) =>
      baseline.reread ? asChosen(baseline, budgetEvents) : baseline,
    ),
  },
]

const convert = (year: StoredYear): Baseline =>
  upgrade(BASELINE_UPGRADES, upgrade(YEAR_UPGRADES, year).baseline)

/** The baseline of the last version. `previous` is that of the one before it. For a year of today, no step applies. */
export function openBaseline(adopted: Adopted, previous: Baseline | null): Baseline {
  const { versions } = adopted
  // Releases read all versions together.
  const stored = isOld(versions.at(-1) ?? versions[0]) ? null : previous
  return convert({ ...adopted, baseline: readAs(READING, versions, stored) })
}

/** `stored` is what the closing stored. Releases 0.2 and 0.3 stored nothing, and a recovery from devices lacks it. */
export const closedYear = (adopted: Adopted, closing: Closing, stored: unknown): StoredYear => ({
  ...adopted,
  closing,
  baseline: stored
    ? OldBaseline.parse(stored)
    : readAs(closing.state.progress.closed?.reading ?? UNRECORDED, adopted.versions),
})

export function closedBaseline(adopted: Adopted, closing: Closing, stored: unknown): Baseline {
  const { progress } = closing.state
  const baseline = convert(closedYear(adopted, closing, stored))
  return baseline.closed || !progress.closed
    ? baseline
    : closeBaseline(baseline, progress, progress.closed.event)
}
