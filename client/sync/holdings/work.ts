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
export type Work = typeof NO_WORK

const KINDS = Object.keys(NO_WORK) as (keyof Work)[]

export function sumWork(parts: readonly Partial<Work>[]): Work {
  const sum = { ...NO_WORK }
  for (const part of parts) for (const kind of KINDS) sum[kind] += part[kind] ?? 0
  return sum
}

export const kindsIn = (work: Work): (keyof Work)[] => KINDS.filter((kind) => work[kind] > 0)

export const hasWork = (work: Work): boolean => kindsIn(work).length > 0

/** What is sent by itself once the server takes it. A new plan's text is one of its edits. */
export const countUnsynced = ({ newPlan, edits, uploads, events }: Work): number =>
  Math.max(newPlan, edits) + uploads + events

/** The rest, which waits for its owner. */
export const heldBack = (work: Work): Work => ({ ...work, newPlan: 0, edits: 0, uploads: 0, events: 0 })
