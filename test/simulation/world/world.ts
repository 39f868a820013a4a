import type { LoadClient } from '../browser/bundle.ts'
import { Device } from '../browser/device.ts'
import type { Surroundings, Tab } from '../browser/tab.ts'
import { Clock } from './clock.ts'
import type { Committee } from './committee.ts'
import type { Settings } from './context.ts'
import { simulated } from './globals.ts'
import { Program } from './program.ts'
import { Random } from './random.ts'
import { Server } from './server.ts'

/** What is costly to make, and the same for every seed. */
export type Fixtures = { committees: Record<'prose' | 'rows', Committee>; loadClient: LoadClient }

export type TraceLine = { at: number; text: string; isDetail: boolean }

/** The server, the three devices and the program of one run. */
export class World implements Surroundings {
  readonly clock: Clock
  readonly random = new Random(0)
  readonly settings: Settings
  readonly committee: Committee
  readonly loadClient: LoadClient
  readonly server: Server
  readonly devices: Device[]
  readonly program = new Program(this)
  readonly trace: TraceLine[] = []
  readonly counts = new Map<string, number>()
  /** The tabs in which something has changed during the current task. */
  readonly changed = new Set<Tab>()
  /** Uncaught errors of the pages, and faults of the server. */
  readonly errors: unknown[] = []

  constructor({ committees, loadClient }: Fixtures, settings: Settings, afterTask: () => void) {
    const committee = settings.hasRows ? committees.rows : committees.prose
    this.clock = new Clock(afterTask)
    this.settings = settings
    this.committee = committee
    this.loadClient = loadClient
    this.server = new Server(this, committee, (cause) => this.errors.push(cause))
    this.devices = committee.members.map((member) => new Device(this, member))
    this.server.onCommitting = () => this.devices.forEach(({ moments }) => moments.add('committing'))
  }

  get tabs(): Tab[] {
    return this.devices.flatMap(({ tabs }) => tabs)
  }

  /** Runs `work` under this world's time and chance, and then ends its tabs and its server. */
  run<T>(work: () => Promise<T>): Promise<T> {
    const { clock, random, server } = this
    const onRejection = (cause: unknown): void => void this.errors.push(cause)
    return simulated({ clock, random, serverTimers: () => server.timers, onRejection }, () =>
      work().finally(() => {
        for (const tab of this.tabs) tab.end(false)
        server.dispose()
      }),
    )
  }

  count(name: string): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1)
  }

  tell(text: string): void {
    this.trace.push({ at: this.clock.now, text, isDetail: false })
  }

  log(text: string): void {
    this.trace.push({ at: this.clock.now, text, isDetail: true })
  }
}
