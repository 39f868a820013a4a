/** Sends frames so that the relay examines each: what follows a malformed one on its connection is thrown away unread. */
import * as decoding from 'lib0/decoding'
import type { WebSocket } from 'ws'
import { MESSAGE, readRefused, SYNC, syncFrame } from '../../shared/wire/messages.ts'

/** What the relay says only of a frame that it has examined. */
const VERDICTS = new Set([
  'closed 1007',
  'answered',
  'kept',
  'gap',
  'malformed',
  'too-large',
  'foreign-client-id',
])
/** Frames that are under way at once, so that they share turns. */
const AT_ONCE = 10
const ASK_ALL = syncFrame(SYNC.step1, Uint8Array.of(0))

/** The number with which a frame begins, and the one behind it; fewer where it ends or they are none. */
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

/** What the relay makes of one frame on a new connection. */
function verdictOn(socket: WebSocket, frame: Uint8Array): Promise<string> {
  const [type, step] = headOf(frame)
  const isQuestion = type === MESSAGE.sync && step === SYNC.step1
  // Of what is put off (W18) nothing is said before the question behind it is answered.
  let verdict = isQuestion ? 'answered' : 'nothing was said'
  let isSent = false
  socket.binaryType = 'arraybuffer'
  return new Promise<string>((resolve, reject) => {
    socket.on('error', reject)
    socket.on('close', (code) => resolve(`closed ${code}`))
    socket.on('message', (data) => {
      if (!(data instanceof ArrayBuffer)) return
      const decoder = decoding.createDecoder(new Uint8Array(data))
      const said = decoding.readVarUint(decoder)
      if (said === MESSAGE.refused) resolve(readRefused(decoder).code)
      if (said === MESSAGE.ack) verdict = 'kept'
      const sync = said === MESSAGE.sync ? decoding.readVarUint(decoder) : null
      if (sync === SYNC.step2) resolve(verdict)
      if (sync !== SYNC.step1) return
      if (isSent) return resolve('gap')
      isSent = true
      socket.send(frame)
      // Of two questions only the newer is answered.
      if (!isQuestion) socket.send(ASK_ALL)
    })
  }).finally(() => socket.terminate())
}

/** Sends each frame on a connection of its own and returns the verdicts. Throws when one has none. */
export async function attack(dial: () => WebSocket, frames: readonly Uint8Array[]): Promise<string[]> {
  const examine = async (frame: Uint8Array): Promise<string> => {
    const verdict = await verdictOn(dial(), frame)
    if (VERDICTS.has(verdict)) return verdict
    throw new Error(`no verdict (${verdict}) on ${Buffer.from(frame).toString('hex')}`)
  }
  const verdicts: string[] = []
  for (let from = 0; from < frames.length; from += AT_ONCE)
    verdicts.push(...(await Promise.all(frames.slice(from, from + AT_ONCE).map(examine))))
  return verdicts
}
