import type { InviteId, UserId } from '#shared/plan/ids.ts'
import { StampedCommitteeEvent } from './events.ts'
import { withRemainders } from './remainders.ts'
import type { Role } from './roles.ts'

/** Removed people stay on the roster, because their events refer to them. */
export type RosterEntry = {
  id: UserId
  name: string
  role: Role
  /** The invitation they last joined with; null for the chair who founded the committee. */
  invite: InviteId | null
  joinedAt: number
  removed: boolean
}

/** Reduces a committee's events to its roster. Order and duplicates do not matter. */
export function reduceRoster(events: readonly StampedCommitteeEvent[]): Map<UserId, RosterEntry> {
  const roster = new Map<UserId, RosterEntry>()
  const bySeq = new Map(events.map((event) => [event.seq, event]))
  const ordered = [...bySeq.values()].toSorted((a, b) => a.seq - b.seq)
  for (const { author, at, body } of StampedCommitteeEvent.array().parse(withRemainders(ordered))) {
    switch (body?.kind) {
      case 'founded':
        roster.set(author, {
          id: author,
          name: body.chair,
          role: 'chair',
          invite: null,
          joinedAt: at,
          removed: false,
        })
        break
      case 'joined': {
        const { user: id, name, role, invite } = body
        roster.set(id, { id, name, role, invite, joinedAt: at, removed: false })
        break
      }
      case 'role': {
        const entry = roster.get(body.user)
        if (entry !== undefined) entry.role = body.role
        break
      }
      case 'renamed': {
        const entry = roster.get(body.user)
        if (entry !== undefined) entry.name = body.name
        break
      }
      case 'removed': {
        const entry = roster.get(body.user)
        if (entry !== undefined) entry.removed = true
        break
      }
      default:
        // Links, plans and unclaimed names do not affect the roster.
        break
    }
  }
  return roster
}
