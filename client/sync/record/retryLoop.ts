import { backoff } from '../../lib/backoff.ts'

const MIN_RETRY_MS = 1_000
const MAX_RETRY_MS = 30_000

type State =
  | { kind: 'idle' }
  /** `next` is the run that has been asked for since this one began. */
  | { kind: 'running'; next: 'now' | 'later' | null; ended: PromiseWithResolvers<void> }
  | { kind: 'waiting'; timer: ReturnType<typeof setTimeout> }
  | { kind: 'closed' }

/** Runs a task on request, one run at a time, and again with exponential backoff while it asks for that. */
export class RetryLoop {
  private state: State = { kind: 'idle' }
  private readonly task: () => Promise<'done' | 'retry'>
  private readonly onChange: () => void
  private retries = 0

  /** `task` must not reject. `onChange` is called when the loop starts or stops running. */
  constructor(task: RetryLoop['task'], onChange: () => void = () => undefined) {
    this.task = task
    this.onChange = onChange
  }

  get kind(): State['kind'] {
    return this.state.kind
  }

  /** Starts a run, or queues one after the current one. */
  readonly request = (): void => {
    const { state } = this
    if (state.kind === 'running') state.next = 'now'
    else if (state.kind !== 'closed') void this.run()
  }

  /** Like `request`, but after the backoff. */
  readonly retryLater = (): void => {
    const { state } = this
    if (state.kind === 'running') state.next ??= 'later'
    if (state.kind !== 'idle') return
    const timer = setTimeout(this.request, backoff(this.retries++, MIN_RETRY_MS, MAX_RETRY_MS))
    this.state = { kind: 'waiting', timer }
  }

  /** Settles once the loop is not running. */
  whenEnded(): Promise<void> {
    return this.state.kind === 'running' ? this.state.ended.promise : Promise.resolve()
  }

  close(): void {
    this.enter({ kind: 'closed' })
  }

  private enter(state: State): void {
    if (this.state.kind === 'waiting') clearTimeout(this.state.timer)
    if (this.state.kind === 'running') this.state.ended.resolve()
    this.state = state
  }

  private async run(): Promise<void> {
    const running: State = { kind: 'running', next: 'now', ended: Promise.withResolvers() }
    this.enter(running)
    this.onChange()
    while (running.next === 'now' && this.kind === 'running') {
      running.next = null
      if ((await this.task()) === 'retry') this.retryLater()
      else this.retries = 0
    }
    if (this.kind === 'closed') return
    this.enter({ kind: 'idle' })
    if (running.next === 'later') this.retryLater()
    this.onChange()
  }
}
