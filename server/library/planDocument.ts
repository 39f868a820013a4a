import type { Plan } from '#shared/plan/plan.ts'

declare const OPAQUE: unique symbol

/** A plan's text with its formats and images. Only `readDocument` and `applyOperations` make one. It never changes. */
export type PlanDocument = {
  readonly [OPAQUE]: true
  readonly plan: Plan
  /** What the file held that was left out, such as `footnotes`, with the start of its text. */
  readonly omitted: readonly { kind: string; text: string }[]
  /** How many plans the file held. Several are read as one. */
  readonly planCount: number
}
