import { type IncomingMessage, STATUS_CODES } from 'node:http'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import type { PlanId } from '#shared/plan/ids.ts'
import { MAX_FRAME_BYTES } from '#shared/plan/validation/limits.ts'
import type { ConnectedUser } from '../connection/connection.ts'
import { offeredSchema } from './webSocket.ts'

/** The user and plan that a route authorised for an upgrade. */
export type Admitted = { person: ConnectedUser; plan: PlanId }

/** Passed to the routes. A route accepts the upgrade by calling `admit`. */
export type UpgradeContext = { incoming: IncomingMessage; admit: (as: Admitted) => void }

type UpgradeOptions = {
  server: { on: (event: 'upgrade', listener: UpgradeListener) => unknown }
  sockets: WebSocketServer
  fetch: (request: Request, upgrading: UpgradeContext) => Response | Promise<Response>
  onSocket: (socket: WebSocket, stream: Duplex, as: Admitted) => void
  onFault: (cause: unknown) => void
}
type UpgradeListener = (request: IncomingMessage, stream: Duplex, head: Buffer) => void

/**
 * Other upgrade requests are handled as plain HTTP. Node removes its error listener from an upgraded socket, so a
 * reset on an unhandled one would crash the process.
 */
export const isWebSocketUpgrade = ({ headers, url = '' }: IncomingMessage): boolean =>
  headers.upgrade?.toLowerCase() === 'websocket' &&
  url.startsWith('/') &&
  URL.canParse(url, `http://${headers.host ?? 'localhost'}`)

export const makeSocketServer = (): WebSocketServer =>
  new WebSocketServer({
    noServer: true,
    maxPayload: MAX_FRAME_BYTES,
    perMessageDeflate: false,
    handleProtocols: (protocols) => [...protocols].find((one) => offeredSchema([one]) !== null) ?? false,
  })

const refuse = (stream: Duplex, status: number, challenge: string | null = null): Duplex =>
  stream.end(
    `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}\r\n` +
      (challenge === null ? '' : `WWW-Authenticate: ${challenge}\r\n`) +
      'Connection: close\r\nContent-Length: 0\r\n\r\n',
    // Node's HTTP timeouts no longer apply, so the peer could keep the socket open forever.
    () => stream.destroy(),
  )

function asRequest({ url, headers }: IncomingMessage): Request {
  const given = Object.entries(headers).flatMap(([name, value]): [string, string][] =>
    value === undefined ? [] : [[name, String(value)]],
  )
  return new Request(new URL(url ?? '', `http://${headers.host ?? 'localhost'}`), { headers: given })
}

/**
 * Authorises upgrade requests through the routes. Hono's helper would retain the request context for the socket's
 * lifetime and copy every message into an unused event.
 */
export function handleUpgrades({ server, sockets, fetch, onSocket, onFault }: UpgradeOptions): void {
  const handle: (...given: Parameters<UpgradeListener>) => Promise<void> = async (request, stream, head) => {
    let admitted = null as Admitted | null
    const upgrading: UpgradeContext = {
      incoming: request,
      admit: (as) => {
        admitted = as
      },
    }
    const { status, headers } = await fetch(asRequest(request), upgrading)
    const as = admitted
    if (stream.destroyed) return
    if (as === null) refuse(stream, status, headers.get('www-authenticate'))
    else sockets.handleUpgrade(request, stream, head, (socket) => onSocket(socket, stream, as))
  }
  server.on('upgrade', (request, stream, head) => {
    handle(request, stream, head).catch((cause: unknown) => {
      onFault(cause)
      refuse(stream, 500)
    })
  })
}
