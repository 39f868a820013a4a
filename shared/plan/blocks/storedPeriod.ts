/** The plan's period as the `front` map holds it. See docs/develop/reader.md#the-period. */
import { z } from 'zod'

const Text = z.string().nullable()

export const StoredPeriod = z.strictObject({
  from: Text,
  to: Text,
  text: Text,
  /** What the words that gave the period said. A period without it holds whatever the text says. */
  basis: z.string().optional(),
  /** The blocks that have those words, besides the title and the line under it. */
  lines: z.array(z.string()).optional(),
  /** The first month of Q1, as an English text gave it when the period was read. */
  firstMonth: z.int().min(1).max(12).optional(),
  /** A writer set the months. */
  isChosen: z.literal(true).optional(),
})
export type StoredPeriod = z.infer<typeof StoredPeriod>

export const PERIOD_KEY = 'period'

/** Whether the reader found the period in the text, so that it is nobody's decision. */
export const isReadPeriod = (period: StoredPeriod | null): boolean =>
  period?.basis !== undefined && !period.isChosen
