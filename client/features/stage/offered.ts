import type { Standing, StepName } from '#shared/record/standing.ts'
import { isFilled } from '../../plugins/Slot.tsx'
import type { Slots } from '../../plugins/types.ts'

const SLOTS: Partial<Record<StepName, keyof Slots>> = {
  progress: 'progressTab',
  summary: 'summaryDialog',
  halfYear: 'summaryDialog',
  nextYear: 'nextPlanDialog',
}

function isOffered(step: StepName): boolean {
  const slot = SLOTS[step]
  return slot === undefined || isFilled(slot)
}

/** Leaves out the steps whose screen no plugin has. */
export const offered = ({ next, beside, more, ...rest }: Standing): Standing => ({
  ...rest,
  next: next !== null && isOffered(next) ? next : null,
  beside: beside.filter(isOffered),
  more: more.filter(isOffered),
})
