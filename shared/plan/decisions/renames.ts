/**
 * The notes that the table gave a row another title, or deleted it. The text may not show which she did, if the row
 * shares a block with others. A note names no block, since the row may also move.
 */
import { shortHashOf } from '../lib/hash.ts'
import type { DecisionAbout } from './decision.ts'

export type Rename = DecisionAbout<'rename'>

/** A new figure is no new title. */
const titleHash = (title: string): string => shortHashOf(title.replace(/\P{L}/gu, '').toLowerCase())

/** `now` is '' for a deletion. */
export const renameDecision = (old: string, now: string): Rename => ({
  about: 'rename',
  from: titleHash(old),
  to: titleHash(now),
})

/** Whether a note renames or deletes a row with this title. */
export const startsFrom = ({ from }: Rename, old: string): boolean => from === titleHash(old)

/** Whether a note gives a row this title. */
export const endsAt = ({ to }: Rename, now: string): boolean => to === titleHash(now)

/** Whether these notes lead from one title to the other, through any number of renames. */
export function leadsTo(notes: readonly Rename[], old: string, now: string): boolean {
  const start = titleHash(old)
  const reached = new Set(notes.flatMap(({ from, to }) => (from === start ? to : [])))
  for (const title of reached) for (const { from, to } of notes) if (from === title) reached.add(to)
  return reached.has(titleHash(now))
}
