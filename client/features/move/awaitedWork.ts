/** The new address remembers that this browser has unsynced work at the old one, until that is imported (RULES O10). */
import { z } from 'zod'
import type { UserId } from '#shared/plan/ids.ts'
import { createObservable } from '../../lib/observable.ts'

/** `from` is the old origin. `mark` tells a file with all of the work from one that was saved earlier. */
const AwaitedWork = z.object({
  from: z.string().regex(/^https?:\/\/[\w.:[\]-]+$/),
  mark: z.string().max(100),
})
export type AwaitedWork = z.infer<typeof AwaitedWork>

const keyOf = (user: UserId): string => `gongni.awaitedWork.${user}`

/** Counts this tab's changes. */
export const awaitedChanges = createObservable(0)

/** As a link's query gives it. */
export const parseAwaited = (query: string): AwaitedWork | null =>
  AwaitedWork.safeParse(Object.fromEntries(new URLSearchParams(query))).data ?? null

export const readAwaited = (user: UserId): AwaitedWork | null =>
  parseAwaited(localStorage.getItem(keyOf(user)) ?? '')

export function setAwaited(user: UserId, work: AwaitedWork | null): void {
  if (work === null) localStorage.removeItem(keyOf(user))
  else localStorage.setItem(keyOf(user), String(new URLSearchParams(work)))
  awaitedChanges.set(awaitedChanges.get() + 1)
}
