import type { PlanId } from '#shared/plan/ids.ts'
import type { Omission } from '#shared/reading/inputs/omissions.ts'
import { createObservable } from '../../../lib/observable.ts'

export type ReviewedUpload = { name: string; bytes: Uint8Array; omitted: readonly Omission[] }

/** Passes a reviewed file from an import dialog to its plan's page. */
export const pendingReview = createObservable<(ReviewedUpload & { plan: PlanId }) | null>(null)
