import type { UserId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import type { SavedPlan } from '../../sync/holdings/savedPlan.ts'

/** It goes into an address, and need only tell two states of one person's work apart. */
const MARK_LENGTH = 8

/** The same for a device's unsent work as for a recovery file that has all of it. */
export function workMark(user: UserId, plans: readonly SavedPlan[]): string {
  const pieces = plans.flatMap(({ unsynced, unsent, setAside = [], suggesting = [], drafts = [] }) => [
    ...(unsynced === undefined ? [] : [unsynced]),
    ...[...unsent, ...setAside].map(({ id }) => id),
    ...suggesting.map(({ edits }) => edits),
    ...drafts.map(({ text }) => text),
  ])
  return fingerprintOf(JSON.stringify([user, pieces.toSorted()])).slice(0, MARK_LENGTH)
}
