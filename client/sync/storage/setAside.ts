/**
 * Moves the work to set aside out of the synced rows (RULES L3). It is never resent as a Yjs update: later edits depend
 * on it, so every resync would be refused again.
 */
import * as Y from 'yjs'
import { hasPendingUpdates } from '#shared/text/yjsInternals.ts'
import { newId } from '../../lib/newId.ts'
import { contains, docOf, mergeAll } from '../yjs/updates.ts'
import type { Idb } from './idb.ts'
import { LocalCopy } from './localCopy.ts'
import { writeMergeReport } from './mergeReport.ts'
import { isReset, type SetAsideRecord, type SetAsideReason } from './setAsideRecord.ts'
import {
  ALL_STORES,
  isPendingRow,
  isSettledRow,
  readSetAside,
  readRows,
  readStoredMeta,
  settledRow,
  type UpdateRow,
  updatesOfRows,
  writeMeta,
} from './rows.ts'

/** A stopped replica's copy and document. */
export type Stopped = { copy: LocalCopy; doc: Y.Doc }

/** `record` is null if there was nothing to keep. `next` is what remains of the copy, as its next generation. */
type SetAside = { record: SetAsideRecord | null; next: LocalCopy }

const stateOf = (rows: readonly UpdateRow[]): Uint8Array => mergeAll(updatesOfRows(rows))

/** The acknowledged rows are no text if they build on an edit whose acknowledgement never reached the store. */
const hasWholeBase = (rows: readonly UpdateRow[]): boolean =>
  !hasPendingUpdates(docOf(stateOf(rows.filter(isSettledRow))))

/**
 * The relay's answers carry all its deletions. If it took a replacement of 3 by 4 and its acknowledgement was lost, the
 * acknowledged rows thus have neither digit.
 */
function mayHoldHalfAnEdit(rows: readonly UpdateRow[]): boolean {
  const { ds: deleted } = Y.decodeUpdate(stateOf(rows.filter(isSettledRow)))
  const { structs, ds } = Y.decodeUpdate(stateOf(rows.filter(isPendingRow)))
  const isDeleted = (client: number, clock: number): boolean =>
    Y.isDeleted(deleted, Y.createID(client, clock))
  return (
    structs.length > 0 &&
    [...ds.clients].some(([client, ranges]) => ranges.some(({ clock }) => isDeleted(client, clock)))
  )
}

function recordOf(reason: SetAsideReason, rows: readonly UpdateRow[], doc: Y.Doc): SetAsideRecord {
  const [settled, keys] = [rows.filter(isSettledRow), rows.filter(isPendingRow).map(({ key }) => key)]
  const hasBase = !isReset(reason) || (reason === 'restored' && keys.length > 0 && settled.length > 0)
  // The rows still have text that the document has dropped as deleted. The search for a common ancestor needs it.
  const mine = docOf(stateOf(rows), { gc: false })
  Y.applyUpdate(mine, Y.encodeStateAsUpdate(doc))
  const base = hasBase && hasWholeBase(rows) ? stateOf(settled) : null
  return { id: newId(), at: Date.now(), reason, base, mine: Y.encodeStateAsUpdate(mine), keys, done: [] }
}

/** Divides a copy without touching the database. `stored` are further rows of the same generation. */
export function setAsideInMemory(
  { copy, doc }: Stopped,
  reason: SetAsideReason,
  stored: readonly UpdateRow[] = [],
): SetAside {
  const rows = [...copy.rows(), ...stored.filter(({ key }) => !copy.has(key))]
  const moved = isReset(reason) ? rows : rows.filter(isPendingRow)
  const kept =
    isReset(reason) || !hasWholeBase(rows) || mayHoldHalfAnEdit(rows) ? [] : rows.filter(isSettledRow)
  const meta = { generation: copy.meta.generation + 1, standing: isReset(reason) ? null : copy.meta.standing }
  return {
    record: moved.length === 0 ? null : recordOf(reason, rows, doc),
    next: new LocalCopy(meta, kept.length === 0 ? [] : [settledRow(stateOf(kept))], copy.report),
  }
}

/** What the database holds once another tab has replaced the copy, or the browser has cleared it. */
type Successor = { epoch: string | undefined; rows: readonly UpdateRow[]; held: readonly SetAsideRecord[] }

/** A record of the work that the successor lacks. It is only offered, since another record may be merged. */
function recordOfRest(
  { copy, doc }: Stopped,
  reason: SetAsideReason,
  { epoch, rows, held }: Successor,
): SetAsideRecord | null {
  // Acknowledged edits count too, if a restore may have undone them and this tab could not store them.
  if (epoch !== copy.epoch || isReset(reason)) {
    const state = Y.snapshot(docOf(mergeAll([...updatesOfRows(rows), ...held.map(({ mine }) => mine)])))
    if (copy.rows().some(({ pending, update }) => !pending && !contains(state, update)))
      return { ...recordOf(reason, copy.rows(), doc), base: null }
  }
  // Pending rows that are kept elsewhere count as the base. The successor may have had them from the relay, under other keys.
  const keys = new Set([...rows.map(({ key }) => key), ...held.flatMap((record) => record.keys)])
  const text = Y.snapshot(docOf(stateOf(rows)))
  const isKept = ({ key, pending, update }: UpdateRow): boolean =>
    keys.has(key) || (pending && contains(text, update))
  const rest = copy.rows().map((row) => (isKept(row) ? { ...row, pending: false } : row))
  return rest.some(isPendingRow) ? recordOf(isReset(reason) ? 'conflict' : reason, rest, doc) : null
}

/**
 * Atomically stores the record and the next generation. If the database already holds another copy, only the work that
 * it lacks makes a record. Returns all records, since another tab's may hold this one's work.
 */
export const setAside = (db: Idb, stopped: Stopped, reason: SetAsideReason): Promise<SetAsideRecord[]> =>
  db.run('readwrite', ALL_STORES, async (tx) => {
    const { copy } = stopped
    const [meta = copy.meta, rows, held] = await Promise.all([
      readStoredMeta(tx),
      readRows(tx),
      readSetAside(tx),
    ])
    const standing = meta.standing ?? copy.meta.standing
    const isOwn =
      meta.generation === copy.meta.generation && standing?.epoch === (copy.epoch ?? standing?.epoch)
    const { record, next } = isOwn
      ? setAsideInMemory(stopped, reason, rows)
      : { record: recordOfRest(stopped, reason, { epoch: meta.standing?.epoch, rows, held }), next: null }
    if (record !== null) tx.objectStore('aside').put(record)
    const records = record === null ? held : [...held, record]
    if (next === null) return records
    tx.objectStore('rows').clear()
    for (const row of next.rows()) tx.objectStore('rows').put(row)
    writeMeta(tx, { ...next.meta, standing: isReset(reason) ? null : (next.meta.standing ?? standing) })
    if (next.report.events.length > 0) writeMergeReport(tx, next.report)
    return records
  })
