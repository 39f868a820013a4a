import type { PlanRow } from '#shared/wire/api.ts'

/** If `isOnServer` is false, this device's copy of the text is used without waiting for a sync. */
export type ReusedPlan = Pick<PlanRow, 'id' | 'title' | 'stage'> & { isOnServer: boolean }
export type ReuseProps = { plan: ReusedPlan; onClose: () => void }
