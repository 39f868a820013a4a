/**
 * Wraps y-websocket's provider with our messages and ack tracking. socketSync.ts handles sync messages.
 *
 * 1. Nothing is sent until the relay confirms epoch and user; a shared computer's cookie may have changed (RULES L2).
 *    Updates also wait for the relay's text and the local store (RULES P3).
 * 2. Frames are sent in order and recorded with the tick at which they were encoded.
 * 3. Reconnects use exponential backoff with jitter. The `online` event retries immediately.
 * 4. A dead network can leave a socket open, so `connected` also requires `isOnline` and timely acks.
 * Private API: replaces entries of y-websocket's `messageHandlers`, and sets `synced`.
 */
import * as decoding from 'lib0/decoding'
import { WebsocketProvider } from 'y-websocket'
import { RefusalCode } from '#shared/plan/validation/refusals.ts'
import {
  digestRequestFrame,
  MESSAGE,
  readAck,
  readDigest,
  readPosition,
  readPushedEvent,
  readRecord,
  readRefused,
  readAccess,
  readSynced,
  SUBPROTOCOL,
  SYNC,
} from '#shared/wire/messages.ts'
import { heardOfMove } from '../../api/heardOfMove.ts'
import { backoff } from '../../lib/backoff.ts'
import { answersOffline, isOnline } from '../../lib/online.ts'
import { gatedSocket, type SocketGate } from './gatedSocket.ts'
import type { TransportEvents, TransportOptions, Transport } from './transport.ts'
import { SocketSync } from './socketSync.ts'

export type SocketEvents = Omit<TransportEvents, 'unreachable'> & {
  /** The first sync on a connection is done. */
  synced: () => void
  /** A connection failed; `attempts` counts consecutive failures. */
  unreachable: (attempts: number) => void
}

/** Timeout for an ack, or for the first message of a connection. */
const TIMEOUT_MS = 10_000
/** Bounds of the reconnect backoff. */
const MIN_WAIT_MS = 300
const MAX_WAIT_MS = 15_000
/** Close codes that get the maximum backoff: message too big, try again later. */
const LATER: readonly number[] = [1009, 1013]

export function connectSocket(options: TransportOptions & { events: SocketEvents }): Transport {
  const { doc, acks, events } = options
  let attempts = 0
  let silent = false
  let closed = false
  let sync: SocketSync | null = null
  let silence: ReturnType<typeof setTimeout> | undefined
  let retry: ReturnType<typeof setTimeout> | undefined
  let opening: ReturnType<typeof setTimeout> | undefined

  const listen = (): void => {
    clearTimeout(silence)
    silence = undefined
    if (acks.unanswered() > 0) {
      silence = setTimeout(() => {
        silent = true
        events.changed()
      }, TIMEOUT_MS)
    }
  }

  const gate: SocketGate = {
    clientId: options.awareness.clientID,
    tick: () => acks.now(),
    basis: (step2) => sync?.basisOf(step2) ?? null,
    whenStored: options.whenStored,
    sent: (tick, step2) => {
      acks.sent(tick, step2)
      if (silence === undefined) listen()
    },
    opened: () => {
      acks.connected()
      sync = new SocketSync({
        ...options,
        origin: provider,
        send: (frame) => provider.ws?.send(new Uint8Array(frame)),
        onSynced: () => {
          provider.synced = true
        },
        onError: (cause) => {
          console.error('sync:', cause)
          giveUp()
        },
      })
    },
  }
  const Socket = gatedSocket(options.Socket ?? WebSocket, gate)
  const provider = new WebsocketProvider(syncUrl(), options.plan, doc, {
    connect: false,
    awareness: options.awareness,
    protocols: [SUBPROTOCOL],
    WebSocketPolyfill: Socket,
    disableBc: true,
    // Reconnection is handled below.
    shouldReconnect: () => false,
  })

  const on = (type: number, read: (decoder: decoding.Decoder) => void): void => {
    provider.messageHandlers[type] = (_encoder, decoder) => read(decoder)
  }
  on(MESSAGE.sync, (decoder) => {
    if (decoding.readVarUint(decoder) === SYNC.step1) sync?.onResyncRequest()
    else sync?.onUpdate(decoding.readVarUint8Array(decoder))
  })
  on(MESSAGE.position, (decoder) => sync?.onPosition(readPosition(decoder)))
  on(MESSAGE.synced, (decoder) => sync?.onSynced(readSynced(decoder)))
  on(MESSAGE.stale, () => sync?.onStale())
  on(MESSAGE.ack, (decoder) => {
    const { count, seq } = readAck(decoder)
    const keys = acks.ack(count)
    silent = false
    listen()
    events.acked(keys)
    sync?.onAck(seq)
    events.changed()
  })
  on(MESSAGE.refused, (decoder) => {
    const code = RefusalCode.safeParse(readRefused(decoder).code)
    acks.refuse()
    events.refused(code.success ? code.data : 'malformed')
  })
  on(MESSAGE.access, (decoder) => {
    clearTimeout(opening)
    if (events.access(readAccess(decoder))) {
      Socket.release(provider.ws)
      return
    }
    provider.disconnect()
    // The document's owner may sign in again.
    connectLater()
  })
  on(MESSAGE.record, (decoder) => events.record(readRecord(decoder), readPushedEvent(decoder)))
  on(MESSAGE.digest, (decoder) => events.digest(readDigest(decoder)))

  const connect = (): void => {
    clearTimeout(retry)
    if (closed) return
    clearTimeout(opening)
    opening = setTimeout(giveUp, TIMEOUT_MS)
    provider.connect()
  }
  const connectLater = (code: number | null = null): void => {
    if (closed) return
    attempts += 1
    const longest =
      code !== null && LATER.includes(code) ? MAX_WAIT_MS : backoff(attempts, MIN_WAIT_MS, MAX_WAIT_MS)
    clearTimeout(retry)
    retry = setTimeout(connect, longest * (0.5 + Math.random() / 2))
  }
  const lost = (code: number | null): void => {
    if (closed) return
    connectLater(code)
    events.unreachable(attempts)
    events.changed()
  }
  /** A timeout counts as two failures, which starts the HTTP fallback. */
  const giveUp = (): void => {
    attempts += 1
    provider.disconnect()
    lost(null)
  }
  provider.on('sync', (isSynced: boolean) => {
    attempts = 0
    if (isSynced) events.synced()
    events.changed()
  })
  provider.on('connection-close', (event) => {
    sync?.close()
    // y-websocket times out after 30 s without a complete message, so a long text on a slow link would never load. Fall
    // back to HTTP, which sees partial progress.
    if (event === null && provider.shouldConnect && !provider.synced) {
      attempts += 2
      events.unreachable(attempts)
    }
    clearTimeout(opening)
    silent = false
    clearTimeout(silence)
    silence = undefined
    events.changed()
  })
  provider.on('closed', ({ code, reason }) => {
    if (reason === 'moving') heardOfMove.set({})
    lost(code)
  })

  const reconnect = (): void => {
    attempts = 0
    provider.disconnect()
    connect()
  }
  const onOffline = (): void => events.changed()
  globalThis.addEventListener?.('online', reconnect)
  globalThis.addEventListener?.('offline', onOffline)
  const unsubscribe = answersOffline.subscribe(onOffline)
  connect()

  return {
    origin: provider,
    connected: () => provider.synced && isOnline() && !silent,
    connecting: () => isOnline() && attempts === 0 && !provider.synced && !silent,
    askDigest: () => provider.ws?.send(new Uint8Array(digestRequestFrame())),
    resync: reconnect,
    close: () => {
      closed = true
      clearTimeout(opening)
      clearTimeout(retry)
      clearTimeout(silence)
      globalThis.removeEventListener?.('online', reconnect)
      globalThis.removeEventListener?.('offline', onOffline)
      unsubscribe()
      provider.destroy()
    },
  }
}

const syncUrl = (): string => {
  const { protocol, host } = location
  return `${protocol === 'https:' ? 'wss' : 'ws'}://${host}/sync/text`
}
