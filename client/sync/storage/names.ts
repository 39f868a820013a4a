import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'

/**
 * Storage names, scoped by user and plan (RULES L2). Each database has an entry in holdings/stores.ts.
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
/** One person's private copies of one plan, from 建议模式. */
export const draftStoreName = (user: UserId, plan: PlanId): string => `${recordStoreName(user, plan)}.drafts`
/** One plan's text as one person last saw it. */
export const visitStoreName = (user: UserId, plan: PlanId): string => `${recordStoreName(user, plan)}.seen`
/** A user's unfinished forms outside any plan, in a record that has no events. */
export const formStoreName = (user: UserId): string => `${indexName(user)}.forms`
/** A user's baselines, for progress offline. */
export const baselineStoreName = (user: UserId): string => `${indexName(user)}.progress`
/** What a user's recovery file needs besides texts and records. */
export const factStoreName = (user: UserId): string => `${indexName(user)}.recovery`
/** A user's events that the server has lost. */
export const lostStoreName = (user: UserId): string => `${indexName(user)}.lost`
/** A user's cached images and attachments, and their upload queue. */
export const fileStoreName = (user: UserId): string => `${PREFIX}.${user}.files`
/** The BroadcastChannel for a user's tabs of one plan. The last number is the version of its messages. */
export const planChannelName = (user: UserId, plan: PlanId): string =>
  `gongni.${SCHEMA_VERSION}.${user}.${plan}.tabs.2`
