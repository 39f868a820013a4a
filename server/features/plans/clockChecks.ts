/** Refuses what a wrong server clock would spoil, and says that the clock is to blame (RULES O6). */
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { ClockFault } from '#shared/wire/routes/server.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { ClockWatch } from '../../ops/clockWatch.ts'
import { planScope } from '../../store/record/journal.ts'
import type { EventContext } from './hookTypes.ts'

/** Allows for the device's time zone, and for its date being a whole day. */
const DATE_SLACK_MS = 2 * DAY_MS
/** A shorter silence is ordinary, and says nothing about the clock. */
const JUMP_MS = 30 * DAY_MS

const TOO_EARLY: readonly RefusalCode[] = ['date-invalid', 'vote-not-open', 'votes-outstanding']
const TOO_LATE: readonly RefusalCode[] = ['date-invalid', 'vote-closed', 'consultation-closed']
const EXPLAINS: Record<ClockFault, readonly RefusalCode[]> = {
  'behind-record': TOO_EARLY,
  'behind-devices': TOO_EARLY,
  'ahead-of-devices': TOO_LATE,
}

/** The error to report instead of `cause`. */
export async function blameClock(cause: unknown, clock: ClockWatch, at: number): Promise<unknown> {
  if (!(cause instanceof ApiError)) return cause
  const fault = await clock.fault()
  return fault !== null && EXPLAINS[fault].includes(cause.code)
    ? new ApiError('clock-wrong', { serverTime: at })
    : cause
}

/** Whether the plan existed on the device's day, and its record then leaps to the server's. */
async function recordEndsAt({ store, plan, at }: EventContext, day: number): Promise<boolean> {
  const created = (await store.plans.find(plan))?.createdAt ?? at
  if (at - day < JUMP_MS + DATE_SLACK_MS || created > day + DATE_SLACK_MS) return false
  const events = await store.journal.outlines(planScope(plan))
  return !events.some((event) => event.at > day + DATE_SLACK_MS && event.at < at - JUMP_MS)
}

/**
 * Throws if the server's date must not be sealed: other people's devices outvote it, or the record sides with the
 * closing device. `deviceDate` is null if that device shows the server's date, as the server's own computer does.
 */
export async function requireSoundClock(context: EventContext, deviceDate: string | null): Promise<void> {
  const { clock, at } = context
  if (clock === undefined) return
  const fault = await clock.fault()
  const recordSupports = async (day: number): Promise<boolean> =>
    day > at ? fault === 'behind-record' : !clock.isBackedByDevices() && recordEndsAt(context, day)
  const isOutvoted = fault === 'ahead-of-devices' || fault === 'behind-devices'
  if (isOutvoted || (deviceDate !== null && (await recordSupports(Date.parse(deviceDate)))))
    throw new ApiError('clock-wrong', { serverTime: at })
}
