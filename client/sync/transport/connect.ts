import { HttpTransport } from './httpTransport.ts'
import type { TransportEvents, TransportOptions, Transport } from './transport.ts'
import { connectSocket } from './socketTransport.ts'

/** Consecutive socket failures before falling back to HTTP. */
const FAILED_SOCKETS = 2

/** Connects by WebSocket, with HTTP polling as the fallback. */
export function connectRelay({
  events,
  ...options
}: TransportOptions & { events: TransportEvents }): Transport {
  const socket = connectSocket({
    ...options,
    events: {
      ...events,
      synced: () => {
        // The page stayed connected, so nothing else fetches the events since the last poll.
        if (exchange.connected()) events.record(0)
        exchange.stop()
      },
      unreachable: (attempts) => {
        if (attempts >= FAILED_SOCKETS) exchange.start()
      },
    },
  })
  const { origin } = socket
  const exchange = new HttpTransport({ ...options, origin, events })
  return {
    origin,
    connected: () => socket.connected() || exchange.connected(),
    connecting: () => socket.connecting() && !exchange.connected(),
    askDigest: () => (socket.connected() ? socket.askDigest() : exchange.askDigest()),
    resync: () => (socket.connected() ? socket.resync() : exchange.resync()),
    close: () => {
      exchange.close()
      socket.close()
    },
  }
}
