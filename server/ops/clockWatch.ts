import type { Logger } from 'pino'
import type { UserId } from '#shared/plan/ids.ts'
import { CLOCK_TOLERANCE_MS, type ClockFault } from '#shared/wire/routes/server.ts'
import type { Session } from '../store/people/sessions.ts'
import type { Store } from '../store/store.ts'

/** How long an observation counts. It is measured on the watched clock, so correcting that drops them all. */
const FRESH_MS = 3_600_000

type Reading = { user: UserId; at: number; offset: number }

/** Checks the server's clock against the record and the members' devices (RULES O6). */
export class ClockWatch {
  private readonly store: Store
  private readonly now: () => number
  private readonly log: Logger
  private readonly devices = new Map<string, Reading>()
  private newest: { at: number; time: number } | null = null
  private logged: ClockFault | null = null

  constructor(store: Store, now: () => number, log: Logger) {
    this.store = store
    this.now = now
    this.log = log
  }

  /** Notes the time that a signed-in device shows. */
  report({ session, user }: Session, time: number): void {
    const at = this.now()
    this.devices.set(session, { user, at, offset: time - at })
  }

  /** Whether more devices agree with the server than not. */
  isBackedByDevices(): boolean {
    const { earlier, later, same } = this.countDevices()
    return same > earlier + later
  }

  /** Also logs each change. */
  async fault(): Promise<ClockFault | null> {
    const { earlier, later, same } = this.countDevices()
    const outvotes = (count: number): boolean => count >= 2 && count > (earlier + later + same) / 2
    const newestEvent = await this.newestEventTime()
    let fault: ClockFault | null = null
    if (outvotes(earlier)) fault = 'ahead-of-devices'
    else if (outvotes(later)) fault = 'behind-devices'
    else if (newestEvent - this.now() > CLOCK_TOLERANCE_MS) fault = 'behind-record'
    if (fault !== this.logged && fault !== null) {
      const [clock, newest] = [this.now(), newestEvent].map((time) => new Date(time).toISOString())
      this.log.warn({ reason: fault, clock, newestEvent: newest }, 'the server’s clock is probably wrong')
    }
    this.logged = fault
    return fault
  }

  /** Takes the clock to be right, and the later events to come from a time when it ran ahead. */
  async confirm(): Promise<void> {
    const { meta, journal } = this.store
    await meta.setMisdated(this.now(), await journal.newestTime({ after: 0, until: 0 }))
    this.newest = null
  }

  private isFresh({ at }: { at: number }): boolean {
    return Math.abs(this.now() - at) < FRESH_MS
  }

  /** Counts people, so that nobody outvotes the server by signing in twice. */
  private countDevices(): { earlier: number; later: number; same: number } {
    const [earlier, later, same] = [new Set<UserId>(), new Set<UserId>(), new Set<UserId>()]
    for (const [device, reading] of this.devices) {
      if (!this.isFresh(reading)) this.devices.delete(device)
      else if (Math.abs(reading.offset) <= CLOCK_TOLERANCE_MS) same.add(reading.user)
      else if (reading.offset < 0) earlier.add(reading.user)
      else later.add(reading.user)
    }
    return { earlier: earlier.size, later: later.size, same: same.size }
  }

  /** Cached, because it scans the whole record. Events since then have this clock's times. */
  private async newestEventTime(): Promise<number> {
    const { meta, journal } = this.store
    if (this.newest !== null && this.isFresh(this.newest)) return this.newest.time
    const at = this.now()
    const time = await journal.newestTime(await meta.misdated())
    this.newest = { at, time }
    return time
  }
}
