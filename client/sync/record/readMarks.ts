import { z } from 'zod'
import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { recordStoreName } from '../storage/names.ts'

/** By thread id: the server time up to which the user has read it on this device. */
export type ReadMarks = Readonly<Record<string, number>>

const Stored = z.object({ version: z.literal(1), threads: z.record(z.string(), z.number()) })

const keyOf = (user: UserId, plan: PlanId): string => `${recordStoreName(user, plan)}.read`

export const isUnread = (marks: ReadMarks, thread: EventId, at: number): boolean => at > (marks[thread] ?? 0)

export function loadReadMarks(user: UserId, plan: PlanId): ReadMarks {
  try {
    return Stored.parse(JSON.parse(localStorage.getItem(keyOf(user, plan)) ?? '')).threads
  } catch {
    // Nothing stored, or storage is blocked.
    return {}
  }
}

/** Merges with what other tabs have stored, and returns the result. */
export function saveReadMarks(user: UserId, plan: PlanId, marks: ReadMarks): ReadMarks {
  const threads = { ...loadReadMarks(user, plan) }
  for (const [id, at] of Object.entries(marks)) threads[id] = Math.max(at, threads[id] ?? 0)
  try {
    localStorage.setItem(keyOf(user, plan), JSON.stringify({ version: 1, threads }))
  } catch (cause) {
    console.warn('read marks:', cause)
  }
  return threads
}
