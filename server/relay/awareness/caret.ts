import { z } from 'zod'
import { BODY } from '#shared/text/schema.ts'

const Id = z.object({ client: z.int().min(0), clock: z.int().min(0) })

/** Yjs throws on an empty position or a negative clock, and creates a root type for any unknown name. */
const Position = z
  .object({
    type: Id.nullish(),
    tname: z.literal(BODY).nullish(),
    item: Id.nullish(),
    assoc: z.int().optional(),
  })
  .refine(({ type, tname, item }) => Boolean(type ?? tname ?? item))

/**
 * A caret that is safe to resolve (RULES W11). An editor that throws on a caret stops rendering remote changes, and
 * its next keystroke deletes them.
 */
export const Caret = z.object({ anchor: Position, head: Position })
