import { DAY_MS, MINUTE_MS } from '#shared/plan/calendar/durations.ts'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { Mutex } from '../../lib/mutex.ts'
import type { Deps } from '../../features/deps.ts'
import { deliver } from './deliver.ts'

/** The longest sleep. Timers stand still while a computer is suspended, and relays take over from each other. */
const POLL_MS = { single: MINUTE_MS, cluster: 5_000 }
/** How long stopping waits for a service's answer. */
const STOP_MS = 2_000

type Options = { delayMs: number; isCluster: boolean }

/** Serves each robot when its time has come. A single server without robots sets no timer. */
export class RobotSender {
  private readonly deps: Deps
  private readonly options: Options
  private readonly mutex = new Mutex()
  private readonly stop = new AbortController()
  private timer: NodeJS.Timeout | undefined
  private isClosed = false

  constructor(deps: Deps, options: Options) {
    this.deps = deps
    this.options = options
  }

  start(): void {
    this.deps.store.robots.onWake = () => this.tick()
    this.tick()
  }

  /** Serves the robots that are due, and returns how long to sleep. */
  run(): Promise<number> {
    return this.mutex.run(async () => {
      const { store, now, ops } = this.deps
      const { isCluster } = this.options
      const poll = POLL_MS[isCluster ? 'cluster' : 'single']
      let sleep = isCluster ? poll : Infinity
      for (const { committee, at } of this.isClosed ? [] : await store.robots.wakeTimes()) {
        let next = at
        // No robot sleeps for two days, unless the clock was ahead.
        if (!this.isClosed && (at <= now() || at > now() + 2 * DAY_MS))
          next = await this.serve(committee).catch((cause: unknown) => {
            ops.fault(cause)
            return Infinity
          })
        sleep = Math.min(sleep, poll, Math.max(0, next - now()))
      }
      return sleep
    })
  }

  async close(): Promise<void> {
    this.isClosed = true
    clearTimeout(this.timer)
    const timer = setTimeout(() => this.stop.abort(), STOP_MS)
    await this.mutex.run(() => clearTimeout(timer))
  }

  /** Returns the robot's next time, or Infinity if another relay has it. */
  private async serve(committee: CommitteeId): Promise<number> {
    const { robots } = this.deps.store
    let next = Infinity
    await robots.claim(committee, async () => {
      const robot = await robots.find(committee)
      if (robot === null) return
      next = await deliver(this.deps, robot, { delayMs: this.options.delayMs, stop: this.stop.signal })
      await robots.sleepUntil(robot, next)
    })
    return next
  }

  private tick(): void {
    const schedule = (sleep: number): void => {
      clearTimeout(this.timer)
      if (sleep !== Infinity && !this.isClosed) this.timer = setTimeout(() => this.tick(), sleep).unref()
    }
    this.run().then(schedule, (cause: unknown) => {
      this.deps.ops.fault(cause)
      schedule(POLL_MS.single)
    })
  }
}
