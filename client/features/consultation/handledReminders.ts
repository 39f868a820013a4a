import type { UserId } from '#shared/plan/ids.ts'
import { readSkipped, writeSkipped } from '../../lib/skipped.ts'

/** The reminders that were copied or dismissed on this device. */
export const loadHandled = (user: UserId): ReadonlySet<string> => readSkipped(`${user}.reminders`)

export const markHandled = (user: UserId, key: string): void =>
  writeSkipped(`${user}.reminders`, new Set([...loadHandled(user), key]))
