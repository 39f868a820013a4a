/** The keys of verdicts (verdicts.ts) that record a row's new title. */
import { hashOf } from '../lib/hash.ts'

const RENAMED = 'renamed '

const titleHash = (title: string): string => hashOf(title.replace(/\P{L}/gu, '').toLowerCase()).toString(36)

/**
 * A verdict that a member gave a row another title, or deleted it (`now` is ''). Its text may not show which she did, if
 * it shares a block with others. The key names no block, since the row may also move, and a new figure is no new title.
 */
export const renamedKey = (old: string, now: string): string =>
  `${RENAMED}${titleHash(old)}_${titleHash(now)}`

/** Whether these keys lead from one title to the other, through any number of renames. */
export function leadsTo(keys: readonly string[], old: string, now: string): boolean {
  const steps = keys.map((key) => key.slice(RENAMED.length).split('_'))
  const reached = new Set(steps.flatMap(([from, to = '']) => (from === titleHash(old) ? to : [])))
  for (const title of reached) for (const [from, to = ''] of steps) if (from === title) reached.add(to)
  return reached.has(titleHash(now))
}

/** Whether a key renames or deletes a row with this title. */
export const startsFrom = (key: string, old: string): boolean =>
  key.startsWith(`${RENAMED}${titleHash(old)}_`)

/** Whether a key gives a row this title. */
export const endsAt = (key: string, now: string): boolean => key.endsWith(`_${titleHash(now)}`)

export const isRenamedKey = (key: string): boolean => key.startsWith(RENAMED)
