import { z } from 'zod'

/** The mark that stores what a member said some words are. It changes the reading, and is never printed. */
export const READ_AS = 'readAs'

export const ReadAs = z.object({
  /** `checked` only says that a member accepts how the words are read, so they are not asked about again. */
  as: z.enum(['goal', 'item', 'checked']),
  /** An item's months, joined by commas; '' leaves them to its words and its place. */
  months: z.string().regex(/^(?:(?:1[0-2]|[1-9])(?:,(?:1[0-2]|[1-9])){0,11})?$/u),
  /** Differs between neighbours, which would otherwise merge into one range. It is negative for a whole line's. */
  key: z.int(),
})
export type ReadAs = z.infer<typeof ReadAs>

export const isSameReadAs = (a: ReadAs, b: ReadAs): boolean =>
  a.as === b.as && a.months === b.months && a.key === b.key

/** Undefined for a missing or invalid mark. */
export const parseReadAs = (attributes: unknown): ReadAs | undefined =>
  attributes == null ? undefined : ReadAs.safeParse(attributes).data

/** In the `fixed` list of a goal or item that a member marked. */
export const MARKED = 'source'

export const isMarked = ({ fixed }: { fixed: readonly string[] }): boolean => fixed.includes(MARKED)

/** Whether the rules alone found a goal or an item, and no member made it one as a block or by marking it. */
export const isGuessed = (entry: { source: string; fixed: string[] }): boolean =>
  entry.source === 'prose' && !isMarked(entry)
