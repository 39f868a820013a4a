import type { UserId } from '#shared/plan/ids.ts'
import { StampedCommitteeEvent } from './events.ts'
import { withRemainders } from './remainders.ts'
import type { Role } from './roles.ts'

/** Removed people stay on the roster, because their events refer to them. */
export type RosterEntry = {
  id: UserId
  name: string
  role: Role
  joinedAt: number
  removed: boolean
}

/** Reduces a committee's whole journal to its roster. Links, plans and unclaimed names do not affect it. */
export function reduceRoster(events: readonly { id: string; body: unknown }[]): Map<UserId, RosterEntry> {
  const roster = new Map<UserId, RosterEntry>()
  const change = (user: UserId, fields: Partial<RosterEntry>): void => {
    const entry = roster.get(user)
    if (entry !== undefined) Object.assign(entry, fields)
  }
  for (const { author, at, body } of StampedCommitteeEvent.array().parse(withRemainders(events))) {
    const join = (id: UserId, name: string, role: Role): void =>
      void roster.set(id, { id, name, role, joinedAt: at, removed: false })
    if (body?.kind === 'founded') join(author, body.chair, 'chair')
    if (body?.kind === 'joined') join(body.user, body.name, body.role)
    if (body?.kind === 'role') change(body.user, { role: body.role })
    if (body?.kind === 'renamed') change(body.user, { name: body.name })
    if (body?.kind === 'removed') change(body.user, { removed: true })
  }
  return roster
}
