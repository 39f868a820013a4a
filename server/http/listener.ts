import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { createServer as createHttpsServer, Server as HttpsServer } from 'node:https'
import type { Socket } from 'node:net'
import { createAdaptorServer, type ServerType } from '@hono/node-server'
import { MAX_FRAME_BYTES, MAX_VECTOR_BYTES, MIN_BYTES_PER_SECOND } from '#shared/plan/validation/limits.ts'
import { isLoopback } from '../lib/clientAddress.ts'
import { isWebSocketUpgrade } from '../relay/transport/upgrade.ts'

/** How long a request may take, milliseconds: Node's own five minutes are too few for a long text on a slow line. */
const REQUEST_MS = 60_000 + ((MAX_FRAME_BYTES + MAX_VECTOR_BYTES) / MIN_BYTES_PER_SECOND) * 1_000
/** A hall of delegates connects at once. Node's default of 511 drops their connections while the server is busy. */
const LISTEN_BACKLOG = 4_096
/** Keeps a connection from opening a page until the vote. Node's default is 5 seconds. */
const KEEP_ALIVE_MS = 60_000

export type Tls = { cert: Buffer | string; key: Buffer | string }
type Fetch = Parameters<typeof createAdaptorServer>[0]['fetch']

/** An http or https server that can move to another interface while it runs. */
export class Listener {
  readonly server: ServerType
  private readonly connections = new Set<Socket>()

  constructor(fetch: Fetch, tls: Tls | null) {
    const options = {
      shouldUpgradeCallback: isWebSocketUpgrade,
      requestTimeout: REQUEST_MS,
      keepAliveTimeout: KEEP_ALIVE_MS,
    }
    this.server = createAdaptorServer({
      fetch,
      ...(tls === null
        ? { createServer: createHttpServer, serverOptions: options }
        : { createServer: createHttpsServer, serverOptions: { ...tls, ...options } }),
    })
    this.server.on(tls === null ? 'connection' : 'secureConnection', (socket: Socket) => {
      this.connections.add(socket)
      socket.on('close', () => this.connections.delete(socket))
      // Whoever has taken a socket hears of its errors too; one that nobody holds must not end the process.
      socket.on('error', () => undefined)
    })
  }

  /** Listens there instead of where it did, and returns the port. Rejects with the system's error. */
  async listen(host: string, port: number): Promise<number> {
    this.close()
    await once(this.server.listen(port, host, LISTEN_BACKLOG), 'listening')
    const address = this.server.address()
    return address !== null && typeof address === 'object' ? address.port : port
  }

  /** For the connections to come. */
  setTls(tls: Tls): void {
    if (this.server instanceof HttpsServer) this.server.setSecureContext(tls)
  }

  /** Stops accepting connections. Those in use stay open. */
  close(): void {
    if (this.server.listening) this.server.close()
  }

  disconnectAll(): void {
    for (const socket of this.connections) socket.destroy()
  }

  disconnectOtherComputers(): void {
    for (const socket of this.connections) if (!isLoopback(socket.remoteAddress ?? '')) socket.destroy()
  }
}
