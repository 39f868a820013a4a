import type { Duplex } from 'node:stream'
import { WebSocket } from 'ws'
import type { PlanId } from '#shared/plan/ids.ts'
import {
  MAX_READER_FRAME_BYTES,
  MIN_BYTES_PER_SECOND,
  MAX_UNSENT_BYTES,
} from '#shared/plan/validation/limits.ts'
import { MESSAGE, SUBPROTOCOL_PREFIX } from '#shared/wire/messages.ts'
import type { Backpressure } from '../../ops/limits/backpressure.ts'
import type { ConnectionLimiter, ConnectionSlot } from '../../ops/limits/connectionLimiter.ts'
import { isTokenSession } from '../../store/people/tokenSession.ts'
import type { Connection, ConnectedUser } from '../connection/connection.ts'
import type { Relay } from '../relay.ts'
import type { Room } from '../room.ts'
import { OUTDATED_PAGE, schemaFor } from './outdatedPage.ts'

/** Close codes by reason. A stock y-websocket client stops reconnecting, and reports it, only on 4400 to 4499. */
const STOCK_CODES: Record<string, number> = { 'signed-out': 4401, 'not-allowed': 4403, moving: 4410 }

/** The schema number in a client's offered subprotocols, or null for a stock y-websocket client. */
export function offeredSchema(protocols: Iterable<string>): number | null {
  for (const protocol of protocols) {
    if (!protocol.startsWith(SUBPROTOCOL_PREFIX)) continue
    const schema = Number(protocol.slice(SUBPROTOCOL_PREFIX.length))
    if (Number.isInteger(schema) && schema >= 0) return schema
  }
  return null
}

/** The largest socket read. One chunk may span two frames. */
const CHUNK_BYTES = 64 * 1024

/** Bytes that the slowest supported link transfers in the 20 seconds between pings. */
const PING_BYTES = MIN_BYTES_PER_SECOND * 20

/** Time for the peer to read the close frame. */
const CLOSE_TIMEOUT_MS = 2_000

/** Stops reading as well, so that the peer cannot use more memory during the close handshake. */
function closeAndPause(socket: WebSocket, code: number, reason: string): void {
  socket.close(code, reason)
  socket.pause()
  setTimeout(() => socket.terminate(), CLOSE_TIMEOUT_MS)
}

/** Numbers the pings, because a peer may answer only the latest. */
function receiptsOf(socket: WebSocket): (onReceipt: () => void) => void {
  const waiting: (() => void)[] = []
  let asked = 0
  socket.on('pong', (number) => {
    for (const onReceipt of waiting.splice(0, Number(number.toString()) - (asked - waiting.length)))
      onReceipt()
  })
  return (onReceipt) => {
    if (socket.readyState !== WebSocket.OPEN) return
    waiting.push(onReceipt)
    socket.ping(String(++asked))
  }
}

/** Adapts a WebSocket to a Connection. `onClose` runs when the relay closes it. */
function wrapSocket(
  socket: WebSocket,
  stream: Duplex,
  person: ConnectedUser,
  slot: ConnectionSlot,
  onClose: () => void,
) {
  let isAlive = true
  let maxFrameBytes = MAX_READER_FRAME_BYTES
  let buffered = 0
  /** Size of the sync response being sent, which is exempt from the send buffer limit. */
  let syncBytes = 0
  /** Worst-case estimate of undelivered sync bytes; kernel buffers hide the real progress. */
  let inFlightBytes = 0
  const schema = schemaFor(person.session, offeredSchema([socket.protocol]))

  const send = (frame: Uint8Array): void => {
    if (socket.readyState !== WebSocket.OPEN) return
    if (schema === OUTDATED_PAGE && frame[0] !== MESSAGE.access) return
    const unsent = stream.writableLength
    if (unsent <= MAX_UNSENT_BYTES) syncBytes = 0
    // Disconnect a slow reader to bound memory. It resyncs on reconnect (RULES W14).
    if (unsent > MAX_UNSENT_BYTES + syncBytes) socket.terminate()
    else socket.send(frame)
  }
  const connection: Connection = {
    person,
    schema,
    send,
    sendBatch: (frames) => {
      stream.cork()
      for (const frame of frames) send(frame)
      stream.uncork()
    },
    sendLarge: (...frames) => {
      const isFirst = syncBytes === 0
      const bytes = frames.reduce((sum, frame) => sum + frame.byteLength, 0)
      inFlightBytes = Math.max(inFlightBytes, bytes)
      for (const frame of frames) {
        send(frame)
        // Only one sync response at a time is exempt.
        if (isFirst) syncBytes += frame.byteLength
      }
    },
    setMaxFrameBytes: (bytes) => {
      maxFrameBytes = bytes
    },
    isOpen: () => socket.readyState === WebSocket.OPEN,
    close: (code, reason) => {
      socket.close(schema === null ? (STOCK_CODES[reason] ?? code) : code, reason)
      onClose()
    },
    ping: () => {
      if (!isAlive) socket.terminate()
      inFlightBytes = Math.max(0, inFlightBytes - PING_BYTES)
      // A ping queued behind a sync response cannot be answered yet.
      isAlive = inFlightBytes > 0
      if (socket.readyState === WebSocket.OPEN) socket.ping()
    },
  }
  if (schema === null || isTokenSession(person.session)) connection.askReceipt = receiptsOf(socket)
  return {
    connection,
    onData: (bytes: number) => {
      // A pong may be queued behind a large frame, so any data counts as a heartbeat.
      isAlive = true
      buffered += bytes
      if (slot.addBuffered(bytes) && buffered <= maxFrameBytes + CHUNK_BYTES) return
      closeAndPause(socket, 1009, 'too-large')
      onClose()
    },
    onFrame: () => {
      buffered = 0
      slot.clearBuffered()
    },
  }
}

/** Joins a socket to its plan's room until it closes. A malformed frame closes only this socket (RULES P7). */
export async function connect(
  socket: WebSocket,
  stream: Duplex,
  { person, plan }: { person: ConnectedUser; plan: PlanId },
  relay: Pick<Relay, 'join' | 'leave' | 'backpressureFor'> & {
    connectionLimiter: Pick<ConnectionLimiter, 'acquire'>
  },
): Promise<void> {
  // ws has sent the close code (1009 for an oversized frame) or has no peer left; 'close' follows either way.
  socket.on('error', () => undefined)
  const slot = relay.connectionLimiter.acquire(person.user.id, person.session, plan)
  if (slot === null) return closeAndPause(socket, 1013, 'too-many')
  let room: Room | null = null
  const leave = (): void => {
    if (room !== null) relay.leave(room, wrapped.connection)
  }
  const wrapped = wrapSocket(socket, stream, person, slot, leave)
  socket.on('close', () => {
    slot.release()
    leave()
  })
  // Leave incoming data in the kernel's buffer until the room is open.
  socket.pause()
  // Count each chunk before ws parses it, so that a completed frame resets the count.
  stream.prependListener('data', (chunk: Buffer) => wrapped.onData(chunk.byteLength))
  room = await relay.join(plan, wrapped.connection)
  if (socket.readyState !== WebSocket.OPEN) leave()
  if (room !== null) listen(socket, wrapped, room, relay.backpressureFor(person))
  socket.resume()
}

function listen(
  socket: WebSocket,
  { connection, onFrame }: ReturnType<typeof wrapSocket>,
  room: Room,
  shared: Backpressure,
): void {
  const backpressure = (): Backpressure => room.inbox.backpressureFor(connection.person.user.id) ?? shared
  /** ws still emits the frames it has already read after a pause. */
  const queued: Buffer[] = []
  const deliver = (frame: Buffer): void => {
    if (socket.readyState !== WebSocket.OPEN) return
    if (!room.receive(connection, frame)) connection.close(1007, 'malformed')
    backpressure().consume(frame.byteLength)
  }
  const resume = (): void => {
    while (backpressure().hasCapacity()) {
      const frame = queued.shift()
      if (frame === undefined) return socket.resume()
      deliver(frame)
    }
    backpressure().wait(resume)
  }
  socket.on('message', (data, isBinary) => {
    onFrame()
    if (socket.readyState !== WebSocket.OPEN) return
    if (!isBinary || !(data instanceof Buffer)) connection.close(1007, 'malformed')
    else if (queued.length === 0 && backpressure().hasCapacity()) deliver(data)
    else if (queued.push(data) === 1) {
      socket.pause()
      backpressure().wait(resume)
    }
  })
}
