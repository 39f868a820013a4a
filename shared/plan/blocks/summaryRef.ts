import { z } from 'zod'
import { PlanId } from '../ids.ts'

export const SummaryKind = z.enum(['half-year', 'year-end'])
export type SummaryKind = z.infer<typeof SummaryKind>

/** Marks a document as a summary (总结). `plan` is the first adopted version of the plan it reports on. */
export const SummaryRef = z.object({ kind: SummaryKind, plan: PlanId })
export type SummaryRef = z.infer<typeof SummaryRef>
