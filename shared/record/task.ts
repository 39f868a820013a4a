import { z } from 'zod'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { CommentDecision } from './consultation.ts'

const inThread = { thread: EventId, author: UserId, at: z.number(), text: z.string() }

/** Something in a plan that waits for one person (等我处理). */
export const Task = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('vote'), closesAt: z.number().nullable() }),
  z.object({ kind: z.enum(['confirm-tally', 'replace-teller', 'close-round', 'consultation']) }),
  z.object({ kind: z.enum(['conflicts', 'objections']), count: z.number() }),
  z.object({ kind: z.enum(['mention', 'reply']), ...inThread }),
  z.object({ kind: z.literal('returned'), federation: z.string(), text: z.string() }),
  z.object({ kind: z.literal('answer'), decision: CommentDecision, ...inThread }),
])
export type Task = z.infer<typeof Task>
