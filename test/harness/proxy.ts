import { createServer, type IncomingMessage, request, type Server as HttpServer } from 'node:http'
import { connect, type Socket } from 'node:net'
import { once } from 'node:events'
import { freePort } from './daemon.ts'

async function listening(server: HttpServer): Promise<number> {
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const address = server.address()
  if (address === null || typeof address === 'string') throw new Error('no port')
  return address.port
}

/** A corporate proxy that forwards requests, and WebSockets only if told to. */
export class Proxy {
  url = ''
  /** A free port for the server. */
  target = 0
  /** `swallow` accepts the connection and never answers. */
  sockets: 'pass' | 'refuse' | 'swallow' = 'refuse'
  /** How many WebSockets were requested. */
  upgrades = 0
  /** How many requests synced text over HTTP. */
  exchanges = 0
  /** The addresses of all requests. */
  readonly requests: string[] = []
  /** The link is down from the request with this index on. */
  cutAt = Infinity
  /** Requests for this address get no answer until `cut`. */
  silentFor: string | null = null
  /** Requests for this address fail. */
  failFor: string | null = null
  private readonly open = new Set<Socket>()
  private readonly server = createServer((from, to) => {
    if (this.requests.push(from.url ?? '') > this.cutAt) return void to.destroy()
    if (from.url === this.failFor) return void to.destroy()
    if (from.url === this.silentFor) return
    if (from.url?.includes('/exchange')) this.exchanges += 1
    const onward = request(
      { port: this.target, host: '127.0.0.1', method: from.method, path: from.url, headers: from.headers },
      (answer) => {
        to.writeHead(answer.statusCode ?? 502, answer.headers)
        answer.pipe(to)
      },
    )
    onward.on('error', () => to.destroy())
    from.pipe(onward)
  })

  async start(): Promise<this> {
    // Clients follow the server's forwarded Keep-Alive header, so the proxy must not close idle connections sooner.
    this.server.keepAliveTimeout = 0
    this.server.on('upgrade', (from: IncomingMessage, socket: Socket, head: Buffer) => {
      this.upgrades += 1
      this.open.add(socket)
      socket.on('error', () => undefined)
      socket.on('close', () => this.open.delete(socket))
      if (this.requests.length > this.cutAt) return void socket.destroy()
      if (this.sockets === 'refuse') socket.end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n')
      if (this.sockets === 'pass') this.pass(from, socket, head)
    })
    this.url = `http://127.0.0.1:${await listening(this.server)}`
    this.target = await freePort()
    return this
  }

  private pass(from: IncomingMessage, socket: Socket, head: Buffer): void {
    const onward = connect(this.target, '127.0.0.1', () => {
      const headers = Object.entries(from.headers).map(([name, value]) => `${name}: ${String(value)}\r\n`)
      onward.write(`GET ${from.url} HTTP/1.1\r\n${headers.join('')}\r\n`)
      onward.write(head)
      onward.pipe(socket)
      socket.pipe(onward)
    })
    onward.on('error', () => socket.destroy())
    socket.on('close', () => onward.destroy())
  }

  /** Takes the link down now, also for requests that are waiting. */
  cut(): void {
    this.cutAt = 0
    this.server.closeAllConnections()
  }

  close(): void {
    this.server.close()
    this.server.closeAllConnections()
    this.dropSockets()
  }

  /** Ends the open WebSockets. */
  dropSockets(): void {
    for (const socket of this.open) socket.destroy()
  }
}
