/** A TCP proxy that can cut, delay, fragment or drop traffic. */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'

export type Direction = 'up' | 'down'

/** What the proxy does with one direction's bytes. */
export type Mode =
  | { kind: 'pass' }
  /** Passes `after` more bytes, then closes both ends. */
  | { kind: 'cut'; after: number }
  /** Passes chunks of at most `piece` bytes, each delayed by `ms`. */
  | { kind: 'delay'; piece: number; ms: number }
  /** Drops everything, including the close: a half-open connection. */
  | { kind: 'drop' }

const PASS: Mode = { kind: 'pass' }

export class Network {
  url = ''
  /** Applies to all connections from now on. */
  readonly modes: Record<Direction, Mode> = { up: PASS, down: PASS }
  private readonly target: URL
  private readonly server: Server
  private readonly sockets = new Set<Socket>()

  constructor(target: string) {
    this.target = new URL(target)
    this.server = createServer((near) => this.join(near))
  }

  async open(): Promise<this> {
    this.server.listen(0, '127.0.0.1')
    await once(this.server, 'listening')
    this.url = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`
    return this
  }

  private join(near: Socket): void {
    const far = connect(Number(this.target.port), this.target.hostname)
    for (const socket of [near, far]) {
      this.sockets.add(socket)
      socket.setNoDelay(true)
      // Errors are expected; 'close' ends the other side.
      socket.on('error', () => undefined)
      socket.on('close', () => {
        this.sockets.delete(socket)
        if (this.modes.up.kind === 'drop') return
        near.destroy()
        far.destroy()
      })
    }
    near.on('data', this.carry('up', far))
    far.on('data', this.carry('down', near))
  }

  private carry(direction: Direction, to: Socket): (bytes: Buffer) => void {
    let late: Promise<void> = Promise.resolve()
    return (bytes) => {
      const mode = this.modes[direction]
      if (mode.kind === 'pass') late = late.then(() => void to.write(bytes))
      else if (mode.kind === 'cut') {
        const cuts = mode.after < bytes.byteLength
        to.write(bytes.subarray(0, mode.after), () => {
          if (cuts) to.destroy()
        })
        this.modes[direction] = { kind: 'cut', after: Math.max(0, mode.after - bytes.byteLength) }
      } else if (mode.kind === 'delay') {
        for (let at = 0; at < bytes.byteLength; at += mode.piece) {
          const piece = bytes.subarray(at, at + mode.piece)
          late = late.then(async () => {
            await new Promise((resolve) => setTimeout(resolve, mode.ms))
            to.write(piece)
          })
        }
      }
    }
  }

  close(): void {
    for (const socket of this.sockets) socket.destroy()
    this.server.close()
  }
}
