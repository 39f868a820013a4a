/** What only this device has of one plan, counted by kind. */
export const NO_WORK = {
  /** The plan itself, if it was created here. */
  newPlan: 0,
  /** Changed blocks. */
  edits: 0,
  uploads: 0,
  /** Comments, reports and decisions in the outbox. */
  events: 0,
  refused: 0,
  setAside: 0,
  /** Private copies of 建议模式. */
  suggesting: 0,
  /** Unfinished comments, replies and forms. */
  drafts: 0,
  /** Events that a restore took from the server. */
  lost: 0,
}
export type UnsentCounts = typeof NO_WORK

const KINDS = Object.keys(NO_WORK) as (keyof UnsentCounts)[]

export function sumWork(parts: readonly Partial<UnsentCounts>[]): UnsentCounts {
  const sum = { ...NO_WORK }
  for (const part of parts) for (const kind of KINDS) sum[kind] += part[kind] ?? 0
  return sum
}

export const kindsIn = (work: UnsentCounts): (keyof UnsentCounts)[] => KINDS.filter((kind) => work[kind] > 0)

export const hasWork = (work: UnsentCounts): boolean => kindsIn(work).length > 0

/** What is sent by itself once the server takes it. A new plan's text is one of its edits. */
export const countUnsynced = ({ newPlan, edits, uploads, events }: UnsentCounts): number =>
  Math.max(newPlan, edits) + uploads + events

/** The rest, which waits for its owner. */
export const heldBack = (work: UnsentCounts): UnsentCounts => ({
  ...work,
  newPlan: 0,
  edits: 0,
  uploads: 0,
  events: 0,
})
