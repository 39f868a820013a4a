import { z } from 'zod'
import { BudgetTotal } from '#shared/reading/budget/schema.ts'
import { Baseline, READING } from '#shared/record/progress/baseline.ts'
import { Key } from '#shared/record/progress/events.ts'
import { WHOLE_VALUES } from '../readings.ts'
import { type UpgradeStep, upgrade } from '../step.ts'

/** The budgets that 0.7 to 0.9 let the chair choose, in the place of the baseline's fields of the same names. */
const Reread = z.object({
  currency: z.string(),
  budget: z.number().nullable(),
  total: BudgetTotal.optional(),
  items: z.array(z.object({ key: Key, budget: z.number().nullable() })),
})
export type Reread = z.infer<typeof Reread>

export const OldBaseline = Baseline.extend({ reread: Reread.optional() })
export type OldBaseline = z.infer<typeof OldBaseline>

/** What a baseline's `reading` implied becomes a field of its own. */
export const BASELINE_UPGRADES: readonly UpgradeStep<Baseline>[] = [
  {
    name: 'a row for each time that an item was due',
    writtenUpTo: '0.2',
    up: (one) => (one.reading === 0 && !one.rowPerOccurrence ? { ...one, rowPerOccurrence: true } : one),
  },
  {
    name: 'the files show the budgets of the year',
    writtenUpTo: '0.5',
    up: (one) => (one.reading < WHOLE_VALUES && !one.kept ? { ...one, kept: {} } : one),
  },
]

/** A stored baseline, or null if it must be converted with its year's texts and record. */
export function readStoredBaseline(stored: unknown): Baseline | null {
  const baseline = OldBaseline.parse(stored)
  return baseline.reread || upgrade(BASELINE_UPGRADES, baseline) !== baseline ? null : baseline
}

/** A device's copy. Null if it has two sets of budgets, since only the server applies the chair's choice. */
export function readBaselineCopy(stored: unknown): { baseline: Baseline; isOutdated: boolean } | null {
  const copy = OldBaseline.safeParse(stored).data
  if (copy === undefined || copy.reread) return null
  return { baseline: upgrade(BASELINE_UPGRADES, copy), isOutdated: !copy.closed && copy.reading < READING }
}
