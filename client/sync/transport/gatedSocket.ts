import * as decoding from 'lib0/decoding'
import { MAX_UPDATE_BYTES } from '#shared/plan/validation/limits.ts'
import { type Basis, basisFrame, MESSAGE, SYNC } from '#shared/wire/messages.ts'
import { backlogBasis } from './basis.ts'
import { shallowEqual } from '../../lib/observable.ts'

export type SocketConstructor = typeof WebSocket

export type SocketGate = {
  /** This page's id in awareness. */
  clientId: number
  /** The document's tick now. */
  tick: () => number
  /** The condition for an update frame encoded now; null drops the frame. */
  basis: (step2: boolean) => Basis | null
  /** Resolves when the current state is stored locally. */
  whenStored: () => Promise<void>
  /** A frame with changes up to `tick` was sent. */
  sent: (tick: number, step2: boolean) => void
  /** A new connection: counting starts again. */
  opened: () => void
}

/** Which update frame these bytes are, or null for any other frame. */
export function updateFrameKind(data: unknown): 'step2' | 'update' | null {
  if (!(data instanceof Uint8Array)) return null
  const decoder = decoding.createDecoder(data)
  if (decoding.readVarUint(decoder) !== MESSAGE.sync) return null
  const step = decoding.readVarUint(decoder)
  return step === SYNC.step2 ? 'step2' : step === SYNC.update ? 'update' : null
}

/** y-websocket sends back every presence update it receives. The relay ignores those, but would have to read them. */
function isPresenceEcho(data: unknown, clientId: number): boolean {
  if (!(data instanceof Uint8Array) || data[0] !== MESSAGE.awareness) return false
  const update = decoding.createDecoder(decoding.readVarUint8Array(decoding.createDecoder(data.subarray(1))))
  for (let left = decoding.readVarUint(update); left > 0; left--) {
    if (decoding.readVarUint(update) === clientId) return false
    // Skip the clock and the state.
    decoding.readVarUint(update)
    decoding.readVarUint8Array(update)
  }
  return true
}

const byteLengthOf = (data: unknown): number => (data instanceof Uint8Array ? data.byteLength : 0)

/**
 * A WebSocket subclass that sends nothing until `release` confirms the user and epoch (RULES L2). Update frames also
 * wait for the local store, and are sent in order after their basis.
 */
export function gatedSocket(
  Base: SocketConstructor,
  gate: SocketGate,
): SocketConstructor & Record<'release', (socket: WebSocket | null) => void> {
  const releases = new WeakMap<WebSocket, () => void>()

  class Gated extends Base {
    private isReleased = false
    private readonly released: Promise<void>
    private chain = Promise.resolve()
    private basis: Basis | null = null

    constructor(url: string | URL, protocols?: string | string[]) {
      super(url, protocols)
      gate.opened()
      this.released = new Promise((resolve) => {
        releases.set(this, () => {
          this.isReleased = true
          resolve()
        })
      })
    }

    private sendIfOpen(data: string | BufferSource | Blob): boolean {
      if (this.readyState !== Base.OPEN) return false
      super.send(data)
      return true
    }

    private sendBasis(basis: Basis): void {
      if (!shallowEqual(basis, this.basis)) this.sendIfOpen(new Uint8Array(basisFrame(basis)))
      this.basis = basis
    }

    private sendOther(data: string | BufferSource | Blob): void {
      // A basis before sync step 1 turns on the relay's position messages and tells it our clock.
      if (data instanceof Uint8Array && data[0] === MESSAGE.sync) this.sendBasis(backlogBasis(0, 0))
      this.sendIfOpen(data)
    }

    override send(data: string | BufferSource | Blob): void {
      if (isPresenceEcho(data, gate.clientId)) return
      const kind = updateFrameKind(data)
      if (kind === null) {
        if (this.isReleased) this.sendOther(data)
        else void this.released.then(() => this.sendOther(data))
        return
      }
      const basis = gate.basis(kind === 'step2')
      if (basis === null) return
      if (kind === 'update' && byteLengthOf(data) > MAX_UPDATE_BYTES) {
        // Too large for a live update (an import): the next connection's sync step 2 may carry it.
        this.close()
        return
      }
      const tick = gate.tick()
      const stored = gate.whenStored()
      this.chain = this.chain
        .then(() => stored)
        .then(() => {
          this.sendBasis(basis)
          if (this.sendIfOpen(data)) gate.sent(tick, kind === 'step2')
        })
    }

    static release(socket: WebSocket | null): void {
      if (socket !== null) releases.get(socket)?.()
    }
  }
  return Gated
}
