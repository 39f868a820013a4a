/** Virtual time. Everything that happens in a simulation is a task of its clock, or a microtask of such a task. */
import { setImmediate as realSetImmediate } from 'node:timers'

type Task = { at: number; run: () => void }

/** Resolves once the microtask queue is empty. */
const drainMicrotasks = (): Promise<void> => new Promise((resolve) => realSetImmediate(resolve))

export class Clock {
  /** Milliseconds since the start of the simulation. */
  now = 0
  /** The latest task comes first. Tasks that are due together run in the order in which they were added. */
  private readonly tasks: Task[] = []
  private readonly afterTask: () => void

  /** `afterTask` runs after each task and its microtasks. It ends the simulation if it throws. */
  constructor(afterTask: () => void) {
    this.afterTask = afterTask
  }

  /** Schedules a task, and returns the function that cancels it. */
  after(delay: number, run: () => void): () => void {
    const task = { at: this.now + delay, run }
    this.tasks.splice(this.tasks.findLastIndex(({ at }) => at > task.at) + 1, 0, task)
    return () => {
      const index = this.tasks.lastIndexOf(task)
      if (index >= 0) this.tasks.splice(index, 1)
    }
  }

  /** Runs one task now, before those that are due. */
  async perform(run: () => void): Promise<void> {
    run()
    await drainMicrotasks()
    this.afterTask()
  }

  /** Runs tasks for `duration`, or until `isDone`. Returns whether that ended it. */
  async advance(duration: number, isDone: () => boolean = () => false): Promise<boolean> {
    const end = this.now + duration
    while (!isDone()) {
      const task = this.tasks.at(-1)
      if (task === undefined || task.at > end) {
        this.now = end
        return false
      }
      this.tasks.pop()
      this.now = task.at
      await this.perform(task.run)
    }
    return true
  }
}

/** The timers of one tab or one server process, which end with it. */
export class Timers {
  private readonly clock: Clock
  private readonly cancels = new Map<unknown, () => void>()
  private isStopped = false

  constructor(clock: Clock) {
    this.clock = clock
  }

  get pending(): number {
    return this.cancels.size
  }

  readonly setTimeout = (run: (...args: unknown[]) => void, delay = 0, ...args: unknown[]): object =>
    this.start(() => run(...args), delay, false)

  readonly setInterval = (run: () => void, delay = 0): object => this.start(run, delay, true)

  readonly clear = (handle: unknown): void => {
    this.cancels.get(handle)?.()
    this.cancels.delete(handle)
  }

  stop(): void {
    this.isStopped = true
    for (const handle of this.cancels.keys()) this.clear(handle)
  }

  private start(run: () => void, delay: number, repeats: boolean): object {
    const handle = { unref: () => handle }
    const schedule = (): void => void this.cancels.set(handle, this.clock.after(Math.max(1, delay), fire))
    const fire = (): void => {
      if (repeats) schedule()
      else this.cancels.delete(handle)
      run()
    }
    if (!this.isStopped) schedule()
    return handle
  }
}
