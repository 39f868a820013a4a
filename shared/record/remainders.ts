import { z } from 'zod'
import { EventId } from '#shared/plan/ids.ts'
import { hasKind } from './entries.ts'

/** What is left of events that lost some fields. Their own bodies are erased whole, so the chain needs no new rule. */
export const Remainder = z.object({
  kind: z.literal('remainder'),
  events: z.array(z.object({ id: EventId, body: z.looseObject({ kind: z.string() }) })),
})
export type Remainder = z.infer<typeof Remainder>

export const remainderIn = (event: { body: unknown; standIn?: unknown }): Remainder | undefined => {
  const body = event.body ?? event.standIn
  return hasKind(body, 'remainder') ? Remainder.safeParse(body).data : undefined
}

/** Puts each remainder in its original's place. `events` are a whole journal, in order. */
export function withRemainders<Event extends { id: string; body: unknown }>(
  events: readonly Event[],
  mayReplace: (kind: string) => boolean = () => true,
): readonly (Omit<Event, 'body'> & { body: unknown })[] {
  const bodies = new Map<string, unknown>()
  for (const event of events)
    for (const { id, body } of remainderIn(event)?.events ?? [])
      if (mayReplace(body.kind)) bodies.set(id, body)
  return bodies.size === 0 ? events : events.map((one) => ({ ...one, body: bodies.get(one.id) ?? one.body }))
}
