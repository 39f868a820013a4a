import type { UserId } from '#shared/plan/ids.ts'

/** The authenticated user of a connection. */
export type ConnectedUser = { user: { id: UserId; name: string }; session: string }

/** A client connection, over WebSocket or HTTP. */
export type Connection = {
  person: ConnectedUser
  /** The schema that the client edits with, or null for a stock y-websocket client. */
  schema: number | null
  send: (frame: Uint8Array) => void
  /** Sends the frames in one socket write. */
  sendBatch?: (frames: readonly Uint8Array[]) => void
  /** Sends a sync response, which may exceed the send buffer limit. */
  sendLarge: (...frames: Uint8Array[]) => void
  setMaxFrameBytes: (bytes: number) => void
  isOpen: () => boolean
  close: (code: number, reason: string) => void
  ping: () => void
  /** Only on a program's socket. Calls back once the peer has read all that was sent before. */
  askReceipt?: (onReceipt: () => void) => void
}

/**
 * How a connection ends while its committee is moving: "try again later". A page then keeps its edits as unsent,
 * whereas a refused update would be set aside.
 */
export const MOVING_CLOSE = [1013, 'moving'] as const

/** Closes a connection that has lost access. */
export const closeRevoked = (connection: Connection, reason: 'signed-out' | 'not-allowed'): void =>
  connection.close(1008, reason)
