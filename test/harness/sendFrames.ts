/** Sends each frame on its own connection, because the relay discards whatever follows a malformed frame. */
import * as decoding from 'lib0/decoding'
import type { WebSocket } from 'ws'
import { MESSAGE, readRefused, SYNC, syncFrame } from '#shared/wire/messages.ts'

/** Responses that prove the relay examined the frame. */
const VERDICTS = new Set([
  'closed 1007',
  'answered',
  'kept',
  'gap',
  'malformed',
  'too-large',
  'foreign-client-id',
])
/** Concurrent frames, so that they share batches. */
const CONCURRENCY = 10
const ASK_ALL = syncFrame(SYNC.step1, Uint8Array.of(0))

/** The first two varints of a frame, or fewer if it ends early. */
export function headOf(frame: Uint8Array): number[] {
  const decoder = decoding.createDecoder(frame)
  const head: number[] = []
  try {
    while (head.length < 2) head.push(decoding.readVarUint(decoder))
  } catch {
    // lib0 throws where the bytes end early.
  }
  return head
}

/** The relay's verdict on one frame. */
function verdictOn(socket: WebSocket, frame: Uint8Array): Promise<string> {
  const [type, step] = headOf(frame)
  const isSyncRequest = type === MESSAGE.sync && step === SYNC.step1
  // A throttled frame (W18) gets its verdict before the sync request behind it is answered.
  let verdict = isSyncRequest ? 'answered' : 'no response'
  let isSent = false
  socket.binaryType = 'arraybuffer'
  return new Promise<string>((resolve, reject) => {
    socket.on('error', reject)
    socket.on('close', (code) => resolve(`closed ${code}`))
    socket.on('message', (data) => {
      if (!(data instanceof ArrayBuffer)) return
      const decoder = decoding.createDecoder(new Uint8Array(data))
      const messageType = decoding.readVarUint(decoder)
      if (messageType === MESSAGE.refused) resolve(readRefused(decoder).code)
      if (messageType === MESSAGE.ack) verdict = 'kept'
      const sync = messageType === MESSAGE.sync ? decoding.readVarUint(decoder) : null
      if (sync === SYNC.step2) resolve(verdict)
      if (sync !== SYNC.step1) return
      if (isSent) return resolve('gap')
      isSent = true
      socket.send(frame)
      // Only the newer of two sync requests is answered.
      if (!isSyncRequest) socket.send(ASK_ALL)
    })
  }).finally(() => socket.terminate())
}

/** Sends each frame on a connection of its own and returns the verdicts. Throws when one has none. */
export async function sendFrames(dial: () => WebSocket, frames: readonly Uint8Array[]): Promise<string[]> {
  const examine = async (frame: Uint8Array): Promise<string> => {
    const verdict = await verdictOn(dial(), frame)
    if (VERDICTS.has(verdict)) return verdict
    throw new Error(`no verdict (${verdict}) on ${Buffer.from(frame).toString('hex')}`)
  }
  const verdicts: string[] = []
  for (let from = 0; from < frames.length; from += CONCURRENCY)
    verdicts.push(...(await Promise.all(frames.slice(from, from + CONCURRENCY).map(examine))))
  return verdicts
}
