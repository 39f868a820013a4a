/** Declining a suggestion that was accepted takes its wording out of the text, so that the report agrees with it (RULES J15). */
import type { EventId } from '#shared/plan/ids.ts'
import type { BodyOf } from './subject.ts'
import type { Thread, Threads } from './threads.ts'

/** Those of these threads whose wording is in the text. An erased one no longer says what its wording was. */
export const appliedAmong = ({ byId }: Threads, ids: readonly EventId[]): Thread[] =>
  [...new Set(ids)]
    .flatMap((id) => byId.get(id) ?? [])
    .filter(({ applied, text }) => applied && text !== null)

/** Records that a wording was taken back. It precedes the event that declines the suggestion. */
export const reopeningOf = (thread: EventId): BodyOf<'reopen'> => ({ kind: 'reopen', thread, tookBack: true })

/**
 * Returns the wordings that `takeBack` took out; a later edit is in the way of the others. One that a later wording
 * replaced can go only after that one, so they are tried again.
 */
export function takeBackAll<Wording>(
  wordings: readonly Wording[],
  takeBack: (wording: Wording) => boolean,
): Wording[] {
  const out = new Set(wordings.filter(takeBack))
  const blocked = wordings.filter((one) => !out.has(one))
  return out.size === 0 ? [] : [...out, ...takeBackAll(blocked, takeBack)]
}
