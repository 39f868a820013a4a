import * as Y from 'yjs'
import { z } from 'zod'
import type { PlanId } from '#shared/plan/ids.ts'
import { comparableContent } from '#shared/text/digest.ts'
import { hasPendingUpdates } from '#shared/text/yjsInternals.ts'
import { rowChecksum } from '../checksum.ts'
import { StoredVersion, versionChecksum } from '../history/versions.ts'
import { applyAll, docOfLog } from '../text/apply.ts'
import { unpackSnapshot } from '../text/snapshot.ts'
import { RECOVERY_SESSION } from '../text/updateLog.ts'
import { isStall } from './machineFault.ts'
import type { Corruption } from './types.ts'

// These schemas accept corrupt values, so that the verifier can name the row.
const bytes = z.instanceof(Uint8Array).nullable().catch(null)
const LogRow = z.object({
  row: z.number(),
  before: z.number(),
  seq: z.number(),
  body: bytes,
  author: z.coerce.string(),
  session: z.coerce.string(),
  at: z.number().catch(Number.NaN),
  sum: z.number().nullable(),
})
type LogRow = z.infer<typeof LogRow>
const HeadRow = z.object({ seq: z.number(), row: z.number() })
const SnapshotRow = z.object({
  upto: z.number(),
  state: bytes,
  at: z.number().catch(Number.NaN),
  sum: z.number().nullable(),
})
const VersionRow = SnapshotRow.extend({
  kind: z.coerce.string(),
  name: z.coerce.string().nullable(),
  author: z.coerce.string().nullable(),
  writers: z.coerce.string().nullable(),
})
const ClientRow = z.object({ client: z.number().catch(Number.NaN), user: z.coerce.string() })

export const PlanRows = z.object({
  log: LogRow.array(),
  snapshots: SnapshotRow.array(),
  versions: VersionRow.array(),
  head: HeadRow.optional(),
  clients: ClientRow.array(),
  /** The client ids of the plan that this one amends. */
  inherited: ClientRow.array(),
  isAmendment: z.boolean(),
})
export type PlanRows = z.infer<typeof PlanRows>

/** Not by `toJSON`: a map lists its keys as they arrived, which differs between a log and a stored state. */
const isSame = (one: Y.Doc, other: Y.Doc): boolean =>
  Y.equalSnapshots(Y.snapshot(one), Y.snapshot(other)) &&
  comparableContent(one, Infinity) === comparableContent(other, Infinity)

/** Replays one plan's log and checks its snapshots, versions, head and client ids against it. */
export class PlanVerifier {
  private readonly plan: PlanId
  private readonly doc = new Y.Doc({ gc: true })
  /** The author who first used each Yjs client id. */
  private readonly writers = new Map<number, string>()
  constructor(plan: PlanId) {
    this.plan = plan
  }

  private fault(table: string, at: string | number, why: string): Corruption {
    return { table, row: `plan ${this.plan}, ${at}`, why }
  }

  verify({
    log: rows,
    snapshots,
    versions,
    head,
    clients,
    inherited,
    isAmendment,
  }: PlanRows): Corruption | null {
    for (const { client, user } of inherited) this.writers.set(client, user)
    if (rows.length === 0) return this.fault('log', 'seq 1', 'the plan has no first update')
    for (const [index, row] of rows.entries()) {
      if (row.seq !== index + 1) return this.fault('log', `seq ${index + 1}`, 'the row is missing')
      // Nobody knows who wrote a recovered text, which an amendment may have copied. Its ids go to their next writer.
      const isCopy = index === 0 && (isAmendment || row.session === RECOVERY_SESSION)
      const why =
        row.before === (rows[index - 1]?.row ?? 0)
          ? this.apply(row, isCopy)
          : 'it names another row before it'
      if (why !== null) return this.fault('log', `seq ${row.seq}`, why)
      for (const one of snapshots) {
        const wrong = one.upto === row.seq ? this.compare(one) : null
        if (wrong !== null) return this.fault('snapshots', `upto ${one.upto}`, wrong)
      }
      for (const one of versions) {
        const wrong = one.upto === row.seq ? this.compareVersion(one, row.at) : null
        if (wrong !== null) return this.fault('versions', `upto ${one.upto}`, wrong)
      }
    }
    for (const [table, states] of [['snapshots', snapshots] as const, ['versions', versions] as const]) {
      const beyond = states.find(({ upto }) => !(upto >= 1 && upto <= rows.length && Number.isInteger(upto)))
      if (beyond !== undefined)
        return this.fault(table, `upto ${beyond.upto}`, 'it is of no position of the log')
    }
    return this.head(rows, head) ?? this.clients(clients)
  }

  /** The head must point at the last row. */
  private head(rows: readonly LogRow[], head: PlanRows['head']): Corruption | null {
    if (head === undefined) return this.fault('heads', `seq ${rows.length}`, 'the row is missing')
    if (head.seq > rows.length) return this.fault('log', `seq ${rows.length + 1}`, 'the row is missing')
    return head.seq === rows.length && head.row === rows.at(-1)?.row
      ? null
      : this.fault('heads', `seq ${head.seq}`, 'it names another row than the newest')
  }

  /** Applies a row. Returns what is wrong with it, or null. */
  private apply({ seq, body, author, session, at, sum }: LogRow, isCopy: boolean): string | null {
    if (body === null) return 'its update is missing'
    if (sum !== null && rowChecksum([this.plan, seq, author, session, at], body) !== sum)
      return 'it differs from its checksum'
    try {
      for (const client of Y.parseUpdateMeta(body).to.keys())
        if (!isCopy && !this.writers.has(client)) this.writers.set(client, author)
      applyAll(this.doc, [body])
    } catch (cause) {
      if (isStall(cause)) throw cause
      return 'its update cannot be decoded'
    }
    return hasPendingUpdates(this.doc) ? 'its update lacks what came before it' : null
  }

  private compare({ upto, state, at, sum }: z.infer<typeof SnapshotRow>): string | null {
    if (state === null) return 'its state is missing'
    if (sum !== null && rowChecksum([this.plan, upto, at], state) !== sum)
      return 'it differs from its checksum'
    return this.compareState(state)
  }

  private compareVersion(row: z.infer<typeof VersionRow>, at: number): string | null {
    const version = StoredVersion.safeParse({ ...row, bytes: 0 }).data
    if (version === undefined) return 'it cannot be read'
    if (row.sum !== null && versionChecksum(this.plan, version, row.state) !== row.sum)
      return 'it differs from its checksum'
    if (version.at !== at) return 'it is not of the time that the log tells'
    // Without a state of its own it is read from the log.
    return row.state === null ? null : this.compareState(row.state)
  }

  /** A stored state must equal the replayed document at its position. */
  private compareState(state: Uint8Array): string | null {
    try {
      const doc = docOfLog(this.plan, [unpackSnapshot(state).state()])
      const same = isSame(doc, this.doc)
      doc.destroy()
      return same ? null : 'it is not what the log makes'
    } catch (cause) {
      if (isStall(cause)) throw cause
      return 'its state cannot be decoded'
    }
  }

  /** Each client id belongs to whoever first wrote with it (RULES W7). */
  private clients(bound: PlanRows['clients']): Corruption | null {
    for (const { client, user } of bound)
      if (this.writers.get(client) !== user)
        return this.fault('client_ids', `client ${client}`, 'the log shows another writer')
    const known = new Set(bound.map(({ client }) => client))
    const missing = [...this.writers.keys()].find((client) => !known.has(client))
    return missing === undefined ? null : this.fault('client_ids', `client ${missing}`, 'the row is missing')
  }
}
