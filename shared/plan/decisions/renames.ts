/**
 * The notes that the table gave a row another title, or deleted it. The text may not show which she did, if the row
 * shares a block with others. A note names no block, since the row may also move.
 */
import { shortHashOf } from '../lib/hash.ts'
import { memoize } from '../lib/memoize.ts'
import type { DecisionAbout } from './decision.ts'

export type Rename = DecisionAbout<'rename'>

/** A new figure is no new title. */
export const titleHash = memoize((title) => shortHashOf(title.replace(/\P{L}/gu, '').toLowerCase()))

/** `now` is '' for a deletion. */
export const renameDecision = (old: string, now: string): Rename => ({
  about: 'rename',
  from: titleHash(old),
  to: titleHash(now),
})

/** The hashes of the titles to which these notes lead from `old`, through any number of renames. */
export function renamedTo(notes: readonly Rename[], old: string): ReadonlySet<string> {
  const start = titleHash(old)
  const reached = new Set(notes.filter(({ from }) => from === start).map(({ to }) => to))
  for (const title of reached) for (const { from, to } of notes) if (from === title) reached.add(to)
  return reached
}
