import type { Me, PlanRow } from '../../../shared/wire/api.ts'

/** If `isOnServer` is false, this device's copy of the text is used without waiting for a sync. */
export type ReusedPlan = Pick<PlanRow, 'id' | 'title' | 'stage'> & { isOnServer: boolean }
export type ReuseProps = { me: Me; plan: ReusedPlan; onClose: () => void }
