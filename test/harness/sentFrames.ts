/** What pages send on their sockets. */
import { MESSAGE, SYNC } from '#shared/wire/messages.ts'
import type { Device } from './device.ts'

/** A growing list of the frames of the sockets that open from now on. */
export function sentFrames(devices: readonly Device[]): Buffer[] {
  const sent: Buffer[] = []
  for (const { page } of devices)
    page.on('websocket', (socket) => socket.on('framesent', ({ payload }) => sent.push(Buffer.from(payload))))
  return sent
}

/** Whether a frame carries a non-empty update. */
export const isUpdate = (frame: Buffer): boolean =>
  frame[0] === MESSAGE.sync &&
  frame[1] !== SYNC.step1 &&
  !(frame[2] === 2 && frame[3] === 0 && frame[4] === 0)
