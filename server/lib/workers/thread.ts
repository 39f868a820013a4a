import { Piscina } from 'piscina'

/** A call of the function `name`, which the module at the URL `filename` exports. */
export type WorkerTask = {
  filename: string
  name: string
  input: unknown
  deadlineMs: number
  /** Known to be slow, so no task waits for it. */
  isLarge?: boolean
}

export class DeadlineError extends Error {
  override readonly name = 'DeadlineError'
}

/** Cloning turns a parser's error into a plain Error. This class keeps its message, which may quote a plan, out of logs. */
class WorkerError extends Error {
  override readonly name = 'WorkerError'
  constructor(thrown: unknown) {
    super(String(thrown))
    if (thrown instanceof Error) this.stack = thrown.stack ?? ''
  }
}

/** After this long, other tasks stop waiting for the thread. */
const SLOW_MS = 40
/** How long a module's first task counts as loading it. */
const LOAD_MS = 1_500
/** An idle thread keeps its peak memory, so it is stopped. */
const IDLE_MS = 60_000
/** V8 would grow the young generation past 100 MiB. */
const RESOURCE_LIMITS = { maxYoungGenerationSizeMb: 16, maxOldGenerationSizeMb: 2_048 }

/** One worker thread, started on demand. It has its own Piscina, so that a task can wait for a particular thread. */
export class WorkerThread {
  state: 'stopped' | 'idle' | 'busy' | 'slow' = 'stopped'
  /** The module that it is probably still loading. A new thread would be no quicker at that. */
  loading: string | null = null
  private readonly modules = new Set<string>()
  private piscina: Piscina | null = null
  private idleTimer: ReturnType<typeof setTimeout> | undefined
  private readonly onChange: () => void

  /** `onChange` is called when a task ends or turns out to be slow. */
  constructor(onChange: () => void) {
    this.onChange = onChange
  }

  /** Runs one task at a time. At its deadline, terminates the thread and rejects with DeadlineError. */
  async run({ filename, name, input, deadlineMs, isLarge }: WorkerTask): Promise<unknown> {
    clearTimeout(this.idleTimer)
    let isOverdue = false
    const slow = setTimeout(() => this.setState('slow'), SLOW_MS)
    const loaded = this.modules.has(filename) || isLarge ? undefined : this.markLoading(filename)
    this.modules.add(filename)
    const deadline = setTimeout(() => {
      isOverdue = true
      this.terminate()
    }, deadlineMs)
    this.state = isLarge ? 'slow' : 'busy'
    try {
      this.piscina ??= this.start()
      return await this.piscina.run(input, { filename, name })
    } catch (cause) {
      throw isOverdue
        ? new DeadlineError(`the job ${name} took more than ${deadlineMs} ms`)
        : new WorkerError(cause)
    } finally {
      this.loading = null
      clearTimeout(loaded)
      clearTimeout(slow)
      clearTimeout(deadline)
      this.idleTimer = setTimeout(() => this.terminate(), IDLE_MS).unref()
      this.setState(this.piscina === null ? 'stopped' : 'idle')
    }
  }

  private markLoading(filename: string): ReturnType<typeof setTimeout> {
    this.loading = filename
    return setTimeout(() => {
      this.loading = null
      this.onChange()
    }, LOAD_MS)
  }

  private setState(state: WorkerThread['state']): void {
    this.state = state
    this.onChange()
  }

  private start(): Piscina {
    const piscina = new Piscina({
      minThreads: 1,
      maxThreads: 1,
      atomics: 'disabled',
      recordTiming: false,
      resourceLimits: RESOURCE_LIMITS,
    })
    // A crash between tasks loses only caches, and Piscina replaces the thread.
    return piscina.on('error', () => undefined)
  }

  private terminate(): void {
    void this.piscina?.destroy()
    this.piscina = null
    this.modules.clear()
    if (this.state === 'idle') this.state = 'stopped'
  }
}
