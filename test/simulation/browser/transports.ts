/** A tab's `WebSocket` and `fetch`, which reach the real server over a simulated link. */
import { EventEmitter } from 'node:events'
import type { Duplex } from 'node:stream'
import type { WebSocket as ServerSocket } from 'ws'
import type { Admitted } from '../../../server/relay/transport/upgrade.ts'
import { connect } from '../../../server/relay/transport/webSocket.ts'
import { updateFrameKind } from '../../../client/sync/transport/gatedSocket.ts'
import type { Context, Moment } from '../world/context.ts'
import { type Connection, type Link, type Pipe, pipesOver } from '../world/network.ts'
import type { Server } from '../world/server.ts'

export type Line = {
  context: Context
  server: Server
  link: Link
  cookie: () => string
  isAlive: () => boolean
  onMoment: (moment: Moment) => void
  onConnection: (kind: 'socket' | 'request', path: string) => void
}

const [CONNECTING, OPEN, CLOSED] = [0, 1, 3]
const ABNORMAL = 1006

/** The server's end of a socket, with as much of `ws` as the relay uses. */
class ServerEnd extends EventEmitter {
  readyState = OPEN
  isPaused = false
  readonly stream = Object.assign(new EventEmitter(), { writableLength: 0, cork() {}, uncork() {} })
  readonly protocol: string
  private readonly peer: SimulatedSocket

  constructor(peer: SimulatedSocket, protocol: string) {
    super()
    this.peer = peer
    this.protocol = protocol
  }

  receive(frame: Buffer): void {
    this.stream.emit('data', frame)
    this.emit('message', frame, true)
  }

  send(frame: Uint8Array): void {
    // The relay shares one buffer among its recipients.
    const copy = new Uint8Array(frame)
    this.peer.down.send(() => this.peer.receive(copy))
  }

  ping(): void {
    this.peer.down.send(() => this.peer.up.send(() => this.stream.emit('data', Buffer.alloc(0))))
  }

  pause(): void {
    this.isPaused = true
  }

  resume(): void {
    this.isPaused = false
    this.peer.up.resume()
  }

  close(code: number): void {
    if (this.readyState === CLOSED) return
    this.readyState = CLOSED
    this.peer.down.send(() => this.peer.end(code))
    queueMicrotask(() => this.emit('close'))
  }

  terminate(): void {
    this.close(ABNORMAL)
  }
}

/** The browser's end, with as much of `WebSocket` as y-websocket uses. */
class SimulatedSocket implements Connection {
  static readonly OPEN = OPEN
  readonly OPEN = OPEN
  readonly isSocket = true
  readyState = CONNECTING
  onopen?: (() => void) | null
  onclose?: ((event: { code: number }) => void) | null
  onmessage?: ((event: { data: ArrayBuffer }) => void) | null
  readonly up: Pipe
  readonly down: Pipe
  private readonly line: Line
  private serverEnd: ServerEnd | undefined

  constructor(line: Line, url: string, [protocol = '']: string[]) {
    this.line = line
    const { up, down } = pipesOver(line.context, line.link, () => this.serverEnd?.isPaused === true)
    this.up = up
    this.down = down
    if (!line.isAlive()) return
    const { pathname } = new URL(url)
    line.onConnection('socket', pathname)
    line.link.connections.add(this)
    up.send(() => void this.upgrade(pathname, protocol))
  }

  private async upgrade(path: string, protocol: string): Promise<void> {
    const { server, link, cookie } = this.line
    const admit = (admitted: Admitted): void => {
      if (server.process === null) return
      const end = new ServerEnd(this, protocol)
      this.serverEnd = end
      server.connections.add(this)
      end.once('close', () => server.connections.delete(this))
      this.down.send(() => this.open())
      void connect(
        end as unknown as ServerSocket,
        end.stream as unknown as Duplex,
        admitted,
        server.process.relay,
      )
    }
    if (!link.refuses(true))
      await server.answer(path, { headers: { upgrade: 'websocket' } }, cookie(), { admit })
    if (this.serverEnd === undefined) this.down.send(() => this.end(ABNORMAL))
  }

  private open(): void {
    if (this.readyState !== CONNECTING) return
    this.readyState = OPEN
    this.line.onMoment('connecting')
    this.onopen?.()
  }

  send(bytes: Uint8Array): void {
    if (this.readyState !== OPEN || !this.line.isAlive()) return
    if (updateFrameKind(bytes) !== null) this.line.onMoment('sending')
    const frame = Buffer.from(bytes)
    this.up.send(() => this.serverEnd?.receive(frame))
  }

  receive(frame: Uint8Array): void {
    const passed = this.line.link.filter(frame)
    if (passed !== null && this.readyState === OPEN) this.onmessage?.({ data: new Uint8Array(passed).buffer })
  }

  /** What was sent before still arrives. */
  close(): void {
    if (this.readyState === CLOSED) return
    this.readyState = CLOSED
    this.up.send(() => (this.serverEnd ? this.serverEnd.close(1005) : this.end(ABNORMAL)))
  }

  end(code: number): void {
    this.readyState = CLOSED
    this.down.clear()
    if (this.line.link.connections.delete(this) && this.line.isAlive()) this.onclose?.({ code })
  }

  cut(closeCode = ABNORMAL): void {
    this.up.clear()
    this.serverEnd?.terminate()
    this.end(closeCode)
  }

  resume(): void {
    this.up.resume()
    this.down.resume()
  }
}

export const socketOver = (line: Line): unknown =>
  class extends SimulatedSocket {
    constructor(url: string, protocols: string[] = []) {
      super(line, url, protocols)
    }
  }

export const fetchOver =
  (line: Line) =>
  (path: string, init: RequestInit = {}): Promise<Response> =>
    new Promise((resolve, reject) => {
      const { context, server, link } = line
      if (!line.isAlive()) return
      line.onConnection('request', path)
      if (path.endsWith('/exchange')) line.onMoment('polling')
      const { up, down } = pipesOver(context, link)
      const finish = (response: Response | null): void => {
        server.connections.delete(connection)
        if (!link.connections.delete(connection) || !line.isAlive()) return
        if (response === null) reject(new TypeError('Failed to fetch'))
        else resolve(response)
      }
      const connection: Connection = {
        isSocket: false,
        cut: () => {
          up.clear()
          finish(null)
        },
        resume: () => [up, down].forEach((pipe) => pipe.resume()),
      }
      const serve = async (): Promise<void> => {
        if (link.proxy !== null) return finish(link.proxy())
        server.connections.add(connection)
        const response = link.refuses(false) ? null : await server.answer(path, init, line.cookie())
        if (response?.ok && path.endsWith('/exchange')) context.count('sync over HTTP')
        down.send(() => finish(response))
      }
      link.connections.add(connection)
      init.signal?.addEventListener('abort', () => connection.cut())
      up.send(() => void serve())
    })
