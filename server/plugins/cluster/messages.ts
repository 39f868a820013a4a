import { z } from 'zod'
import { PlanId, UserId } from '#shared/plan/ids.ts'

/** Part of the channel's name. Relays of different versions fall back to polling. */
export const BUS_VERSION = 1

const PresenceEntry = z.object({ client: z.number(), clock: z.number(), json: z.string(), user: UserId })

/** Hints between relays. Any of them may be lost, and none holds plan text. */
export const RelayHint = z.discriminatedUnion('kind', [
  /** The plan's log or journal has grown. */
  z.object({ kind: z.literal('changed'), plan: PlanId }),
  z.object({ kind: z.literal('access') }),
  z.object({ kind: z.literal('signed-out'), session: z.string() }),
  z.object({ kind: z.literal('presence'), plan: PlanId, entries: PresenceEntry.array() }),
  /** Everyone who is connected to the plan on the sender. */
  z.object({ kind: z.literal('online'), plan: PlanId, users: UserId.array() }),
  /** Asks for the presence in a plan, or in all plans. */
  z.object({ kind: z.literal('query'), plan: PlanId.nullable() }),
])
export type RelayHint = z.infer<typeof RelayHint>

export type Bus = {
  publish: (message: RelayHint) => void
  /** Receives the messages of the other relays. `onConnect` is called again after each outage. */
  subscribe: (onMessage: (message: RelayHint, relay: string) => void, onConnect: () => void) => void
  close: () => void
}
