import type { PlanId } from '#shared/plan/ids.ts'
import { OPERATOR, type Reader } from '#shared/record/visibility.ts'

/** Who a file is for. A guest may see an amendment without the version that it amends. */
export type Viewer = Reader & { sees: (plan: PlanId) => Promise<boolean> }

/** Whoever can read the data folder can read everything in it. */
export const OPERATOR_VIEWER: Viewer = { ...OPERATOR, sees: async () => true }
