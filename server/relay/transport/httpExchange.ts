import type { PlanId } from '#shared/plan/ids.ts'
import { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { ackFrame, MESSAGE, SYNC } from '#shared/wire/messages.ts'
import type { Connection, ConnectedUser } from '../connection/connection.ts'
import type { Relay } from '../relay.ts'
import type { Room } from '../room.ts'

type Requester = { plan: PlanId; person: ConnectedUser; schema: number }

export type ExchangeResult = { frames: Uint8Array[] } | { refusal: RefusalCode }

export const isSyncStep1 = ([type, step]: Uint8Array): boolean => type === MESSAGE.sync && step === SYNC.step1

const isAccepted = ([type]: Uint8Array): boolean =>
  type === MESSAGE.sync || type === MESSAGE.digest || type === MESSAGE.basis

/** Frames omitted from an HTTP response. Other users' updates are already in its sync step 2. */
const isSocketOnly = ([type, step]: Uint8Array): boolean =>
  type === MESSAGE.awareness || type === MESSAGE.position || (type === MESSAGE.sync && step === SYNC.update)

/** Treats an HTTP request as a connection that lasts for one batch, and resolves after its commit (RULES W16). */
export async function exchange(
  relay: Relay,
  { plan, person, schema }: Requester,
  frames: readonly Uint8Array[],
): Promise<ExchangeResult> {
  const response: Uint8Array[] = []
  const ended = Promise.withResolvers<RefusalCode | null>()
  let room: Room | null = null
  let isOpen = true
  const connection: Connection = {
    person,
    schema,
    send: (frame) => {
      if (isOpen && !isSocketOnly(frame)) response.push(frame)
    },
    // The sync response ends the exchange.
    sendLarge: (...difference) => {
      response.push(...difference, ackFrame(0, room?.text.seq ?? 0))
      ended.resolve(null)
    },
    setMaxFrameBytes: () => undefined,
    isOpen: () => isOpen,
    close: (_code, reason) => ended.resolve(RefusalCode.safeParse(reason).data ?? 'server-fault'),
    ping: () => undefined,
  }
  room = await relay.join(plan, connection)
  if (room !== null) {
    if (
      !frames.some(isSyncStep1) ||
      !frames.every((frame) => isAccepted(frame) && room?.receive(connection, frame))
    )
      ended.resolve('malformed')
    const refusal = await ended.promise
    isOpen = false
    relay.leaveAndLinger(room, connection)
    return refusal === null ? { frames: response } : { refusal }
  }
  return { refusal: (await ended.promise) ?? 'server-fault' }
}
