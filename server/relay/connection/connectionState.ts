import { MAX_FRAME_BYTES, MAX_READER_FRAME_BYTES } from '#shared/plan/validation/limits.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { maySeeHistory } from '#shared/record/permissions.ts'
import type { Role, Stage } from '#shared/record/roles.ts'
import type { DocView } from '#shared/text/digest.ts'
import { SCHEMA_VERSION, TEXT_SCHEMA } from '#shared/text/schema.ts'
import { type Basis, accessFrame } from '#shared/wire/messages.ts'
import type { TokenBucket } from '../../ops/limits/tokenBucket.ts'
import { type AckState, INITIAL_ACK_STATE, refusalToWrite } from './ackState.ts'
import type { Connection } from './connection.ts'
import { StockCopy } from './stockCopy.ts'

export type PlanAccess = { role: Role; stage: Stage; guest?: true }

/** A room's state for one connection. */
export type ConnectionState = {
  id: symbol
  connection: Connection
  /** The condition for its next updates; null for a client that writes unconditionally. */
  basis: Basis | null
  /** Set for a writer's program, until it sends a basis. */
  stock: StockCopy | null
  /** The smallest difference between our clock and the client's since its last sync step 1. */
  clockOffset: number
  access: PlanAccess
  /** Update frames received, and the last count that was acknowledged. */
  received: number
  acked: number
  ackState: AckState
  /** Client ids that the store refused, cached so that a forged id causes only one rebuild. */
  rejectedClients: Map<number, RefusalCode>
  /** The number of replica rebuilds that its refused frames caused. */
  rebuilds: number
} & Quotas

export type Quotas = { disk: TokenBucket; download: TokenBucket }

export const permittedView = ({ access }: ConnectionState): DocView =>
  maySeeHistory(access.role) ? 'whole' : 'present'

export const createConnectionState = (
  connection: Connection,
  access: PlanAccess,
  { disk, download }: Quotas,
): ConnectionState => ({
  id: Symbol('connection'),
  connection,
  basis: null,
  stock: connection.askReceipt && maySeeHistory(access.role) ? new StockCopy(connection.askReceipt) : null,
  clockOffset: Infinity,
  access,
  received: 0,
  acked: 0,
  ackState: INITIAL_ACK_STATE,
  rejectedClients: new Map(),
  rebuilds: 0,
  disk,
  download,
})

export function accessFrameFor(
  { person, schema }: Pick<Connection, 'person' | 'schema'>,
  access: PlanAccess,
  epoch: string,
) {
  const mayWrite = refusalToWrite(access, schema) === null
  // A program that knows the whole text is not told that it is outdated.
  const current = schema !== null && schema >= TEXT_SCHEMA ? Math.min(schema, SCHEMA_VERSION) : SCHEMA_VERSION
  return accessFrame({ ...access, user: person.user.id, epoch, schema: current, mayWrite })
}

/** Sets the frame size limit for the connection's access and notifies Gongni clients. */
export function sendAccess({ connection, access }: ConnectionState, epoch: string): void {
  connection.setMaxFrameBytes(
    refusalToWrite(access, connection.schema) === null ? MAX_FRAME_BYTES : MAX_READER_FRAME_BYTES,
  )
  if (connection.schema !== null) connection.send(accessFrameFor(connection, access, epoch))
}
