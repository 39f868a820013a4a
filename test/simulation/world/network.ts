/** The way between one tab and the server. */
import type { Context } from './context.ts'

/** `deaf` delivers to the server and loses its answers. `offline` is `down` with a browser that knows it. */
export type LinkFault = 'down' | 'offline' | 'stalled' | 'deaf' | 'no sockets' | 'no requests'

/** A socket or a request that is under way. */
export type Connection = { isSocket: boolean; cut: (closeCode?: number) => void; resume: () => void }

export class Link {
  fault: LinkFault | null = null
  readonly connections = new Set<Connection>()
  /** Lets a script see or change each frame on its way to the tab. Null drops it. */
  filter: (frame: Uint8Array) => Uint8Array | null = (frame) => frame
  /** Lets a script answer requests in the server's place, as a proxy does. */
  proxy: (() => Response) | null = null

  refuses(isSocket: boolean): boolean {
    return (
      this.fault === 'down' ||
      this.fault === 'offline' ||
      this.fault === (isSocket ? 'no sockets' : 'no requests')
    )
  }

  set(fault: LinkFault | null): void {
    // A stream that has lost bytes cannot go on.
    const hasLostAnswers = this.fault === 'deaf'
    this.fault = fault
    for (const connection of Array.from(this.connections))
      if (hasLostAnswers || this.refuses(connection.isSocket)) connection.cut()
      else connection.resume()
  }
}

/** One direction of a connection. It delivers in order, after the network's delay. */
export class Pipe {
  private readonly context: Context
  private readonly isHeld: () => boolean
  private queue: { at: number; deliver: () => void }[] = []
  private isScheduled = false

  constructor(context: Context, isHeld: () => boolean) {
    this.context = context
    this.isHeld = isHeld
  }

  send(deliver: () => void): void {
    const { clock, random, settings } = this.context
    this.queue.push({ at: clock.now + random.duration(1, settings.latency.network), deliver })
    this.resume()
  }

  /** Loses what is on its way. */
  clear(): void {
    this.queue = []
  }

  resume(): void {
    const { clock } = this.context
    const [next] = this.queue
    if (next === undefined || this.isScheduled) return
    this.isScheduled = true
    clock.after(Math.max(0, next.at - clock.now), () => {
      this.isScheduled = false
      if (this.isHeld()) return
      this.queue.shift()?.deliver()
      this.resume()
    })
  }
}

/** Both directions of a new connection. `isPaused` says whether the server has stopped reading. */
export const pipesOver = (
  context: Context,
  link: Link,
  isPaused = () => false,
): Record<'up' | 'down', Pipe> => ({
  up: new Pipe(context, () => link.fault === 'stalled' || isPaused()),
  down: new Pipe(context, () => link.fault === 'stalled' || link.fault === 'deaf'),
})
