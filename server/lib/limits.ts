import { z } from 'zod'
import {
  MAX_MIB_PER_DAY,
  MAX_NEW_CLIENT_IDS,
  MAX_RECORD_MIB_PER_GROUP,
  MAX_RECORD_MIB_PER_PERSON,
  MAX_RECORD_MIB_PER_WRITER,
  MAX_SOCKETS_PER_PLAN,
  MAX_SOCKETS_PER_SESSION,
} from '#shared/plan/validation/limits.ts'

const count = z.coerce.number().int().min(1)

/** Configurable limits (docs/operate/deployment.md). Those that clients need are in shared/plan/validation/limits.ts. */
export const Limits = z.object({
  socketsPerSession: count.default(MAX_SOCKETS_PER_SESSION),
  /** An API token may serve thousands of clients. */
  socketsPerToken: count.default(5_000),
  socketsPerPlan: count.default(MAX_SOCKETS_PER_PLAN),
  /** New Yjs client ids per user and day. */
  newClientIds: count.default(MAX_NEW_CLIENT_IDS),
  newClientIdsPerToken: count.default(100_000),
  /** Disk quota per user. */
  mibPerDay: count.default(MAX_MIB_PER_DAY),
  mibPerDayPerToken: count.default(20 * MAX_MIB_PER_DAY),
  /** Shares of one plan's record. */
  recordMibPerWriter: count.default(MAX_RECORD_MIB_PER_WRITER),
  recordMibPerPerson: count.default(MAX_RECORD_MIB_PER_PERSON),
  recordMibPerGroup: count.default(MAX_RECORD_MIB_PER_GROUP),
})
export type Limits = z.infer<typeof Limits>

export const DEFAULT_LIMITS: Limits = Limits.parse({})
