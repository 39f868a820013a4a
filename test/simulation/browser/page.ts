/** The globals of one page on plain http, which has neither Web Locks nor `crypto.subtle`. */
import { IDBKeyRange } from 'fake-indexeddb'
import { Timers } from '../world/clock.ts'
import { ORIGIN } from '../world/committee.ts'
import type { Context } from '../world/context.ts'
import { fetchOver, type Line, socketOver } from './transports.ts'

export type Channel = { name: string; page: Page; listeners: ((event: { data: unknown }) => void)[] }

/** What the pages of a device share. */
export type Profile = {
  channels: Set<Channel>
  localStorage: Map<string, string>
}

type Options = { name: string; line: Line; profile: Profile; indexedDB: unknown }

/** A message reaches other tabs sooner than any transaction commits. */
const CHANNEL_MS = 0.4

const storageOf = (items: Map<string, string>): object => ({
  getItem: (key: string) => items.get(key) ?? null,
  setItem: (key: string, value: string) => items.set(key, value),
  removeItem: (key: string) => items.delete(key),
})

export class Page {
  readonly timers: Timers
  readonly globals: Record<string, unknown>
  readonly document = { hidden: false, querySelector: () => null }
  /** What the page has posted to other tabs. */
  readonly posted: unknown[] = []
  private readonly listeners = new Map<string, Set<(event: Event) => void>>()
  private readonly context: Context
  private readonly profile: Profile

  constructor({ name, line, profile, indexedDB }: Options) {
    const { context } = line
    this.context = context
    this.profile = profile
    const timers = new Timers(context.clock)
    this.timers = timers
    const events = {
      addEventListener: (type: string, listener: () => void) =>
        this.listeners.set(type, (this.listeners.get(type) ?? new Set()).add(listener)),
      removeEventListener: (type: string, listener: () => void) => this.listeners.get(type)?.delete(listener),
    }
    const log = (...parts: unknown[]): void => context.log(`${name} logs: ${parts.map(String).join(' ')}`)
    const globals = {
      ...events,
      setTimeout: timers.setTimeout,
      setInterval: timers.setInterval,
      clearTimeout: timers.clear,
      clearInterval: timers.clear,
      indexedDB,
      IDBKeyRange,
      localStorage: storageOf(profile.localStorage),
      sessionStorage: storageOf(new Map()),
      BroadcastChannel: this.channelClass(line.isAlive),
      WebSocket: socketOver(line),
      fetch: fetchOver(line),
      AbortSignal: { timeout: (ms: number) => this.timeoutSignal(ms) },
      location: new URL(ORIGIN),
      navigator: {
        vendor: context.settings.isOldWebKit ? 'Apple Computer, Inc.' : '',
        get onLine(): boolean {
          return line.link.fault !== 'offline'
        },
      },
      document: Object.assign(this.document, events),
      crypto: { getRandomValues: (view: Uint8Array) => context.random.fill(view) },
      console: { warn: log, error: log },
      process: undefined,
      maxLooseRows: context.settings.maxLooseRows,
    }
    this.globals = { ...globals, globalThis: globals, window: globals }
  }

  dispatch(type: string): void {
    for (const listener of Array.from(this.listeners.get(type) ?? [])) listener(new Event(type))
  }

  channels(): Channel[] {
    return Array.from(this.profile.channels).filter(({ page }) => page === this)
  }

  /** The events that the page still listens to. */
  listened(): string[] {
    return Array.from(this.listeners).flatMap(([type, listeners]) => (listeners.size > 0 ? type : []))
  }

  destroy(): void {
    this.timers.stop()
    this.listeners.clear()
    for (const channel of this.channels()) this.profile.channels.delete(channel)
  }

  /** The timer is the browser's, so it does not count as one that the page has left behind. */
  private timeoutSignal(ms: number): AbortSignal {
    const controller = new AbortController()
    this.context.clock.after(ms, () => controller.abort())
    return controller.signal
  }

  private channelClass(isAlive: () => boolean): unknown {
    const { channels } = this.profile
    const { context, posted } = this
    const join = (name: string): Channel => {
      const channel = { name, page: this, listeners: [] }
      if (isAlive()) channels.add(channel)
      return channel
    }
    const deliver = (to: Channel, data: unknown): void => {
      if (channels.has(to)) for (const listener of to.listeners) listener({ data })
    }
    return class {
      private readonly channel: Channel

      constructor(name: string) {
        this.channel = join(name)
      }

      addEventListener(_type: 'message', listener: Channel['listeners'][number]): void {
        this.channel.listeners.push(listener)
      }

      postMessage(message: unknown): void {
        if (!isAlive()) return
        if (!channels.has(this.channel)) throw new DOMException('Channel is closed', 'InvalidStateError')
        posted.push(message)
        for (const other of channels) {
          if (other === this.channel || other.name !== this.channel.name) continue
          const data = structuredClone(message)
          context.clock.after(CHANNEL_MS, () => deliver(other, data))
        }
      }

      close(): void {
        channels.delete(this.channel)
      }
    }
  }
}
