import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'

/**
 * Storage names, scoped by user and plan (RULES L2).
 *
 * Database names do not depend on the text schema, so an upgraded page finds unsynced work (RULES P3). Changing the
 * prefix requires a migration. Channel names do, so an older tab never receives newer content.
 */
const PREFIX = 'gongni.1'

/** Past and current users of this device. */
export const deviceName = (): string => `${PREFIX}.device`
/** A user's cached plan list and pending creations. */
export const indexName = (user: UserId): string => `${PREFIX}.${user}.index`
/** One person's copy of one plan's text. */
export const planStoreName = (user: UserId, plan: PlanId): string => `${PREFIX}.${user}.${plan}.text`
/** One person's copy of one plan's record. */
export const recordStoreName = (user: UserId, plan: PlanId): string => `${PREFIX}.${user}.${plan}.record`
/** A user's cached images and attachments, and their upload queue. */
export const fileStoreName = (user: UserId): string => `${PREFIX}.${user}.files`
/** The BroadcastChannel for a user's tabs of one plan. */
export const planChannelName = (user: UserId, plan: PlanId): string =>
  `gongni.${SCHEMA_VERSION}.${user}.${plan}.tabs`
