/**
 * Tells a page of an earlier release from a program that offers the same subprotocol. The page knows the text, but would
 * misapply stored changes or read a draft differently, so it must reload before it syncs. The program syncs, even if it
 * runs in a browser.
 */
import * as decoding from 'lib0/decoding'
import { SCHEMA_VERSION, TEXT_SCHEMA } from '#shared/text/schema.ts'
import { MESSAGE, readBasis, SYNC } from '#shared/wire/messages.ts'

/** The schema of such a page. It gets no text: if it synced, its backlog would be refused and set aside. */
export const OUTDATED_PAGE = -1

/** A y-websocket client sends its first frame as soon as the socket is open. */
const FIRST_FRAME_MS = 1_000

export const mayBeOutdatedPage = (schema: number | null, userAgent = ''): boolean =>
  schema !== null && schema >= TEXT_SCHEMA && schema < SCHEMA_VERSION && userAgent.startsWith('Mozilla/')

/** Every released page starts a socket, and each HTTP exchange, with an exclusive basis. */
export function isPageOpening(frame: Uint8Array | undefined): boolean {
  if (frame?.[0] !== MESSAGE.basis) return false
  try {
    return readBasis(decoding.createDecoder(frame.subarray(1))).exclusive
  } catch {
    // The room refuses a truncated frame.
    return false
  }
}

/**
 * Identifies a socket's peer by its first frame. A page sends nothing until it has its access, and then its opening.
 *
 * A silent peer is told that it is outdated, because a page that was let in for a moment would lose what is typed in
 * that moment. If it then proves to be a program, it gets its true access.
 */
export class PeerProbe {
  private state: 'listening' | 'told' | 'page' | 'program' = 'listening'
  private timer: ReturnType<typeof setTimeout> | undefined

  /** Calls `tell` unless the peer speaks first. */
  start(tell: () => void): void {
    this.timer = setTimeout(() => {
      this.state = 'told'
      tell()
    }, FIRST_FRAME_MS)
  }

  stop(): void {
    clearTimeout(this.timer)
  }

  identify(firstFrame: Uint8Array): 'page' | 'program' {
    this.stop()
    this.state = this.state === 'told' && isPageOpening(firstFrame) ? 'page' : 'program'
    return this.state
  }

  maySend([type, step]: Uint8Array): boolean {
    if (this.state === 'program') return true
    if (this.state === 'listening') return false
    // A program may be waiting for sync step 1, which a page ignores.
    return type === MESSAGE.access || (type === MESSAGE.sync && step === SYNC.step1)
  }
}
