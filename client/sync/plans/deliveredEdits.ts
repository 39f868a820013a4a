/**
 * The edits of a recovery file that an earlier file has delivered. Their device never heard that they arrived, and the
 * merge cannot tell, because a deletion has no author.
 */
import { fromBase64, toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import type { Me } from '#shared/wire/api.ts'
import { savedDoc } from '../holdings/readSavedFile.ts'
import type { SavedPlan } from '../holdings/savedPlan.ts'
import { withLocalText } from '../holdings/storedText.ts'
import { getEntry } from '../storage/idb.ts'
import type { UpdateRow } from '../storage/rows.ts'
import { contains, docOf, mergeAll, type ClockSpan } from '../yjs/updates.ts'

/** In the text's `meta` store: the updates that earlier files brought. The number is the format's version. */
const IMPORTED_EDITS = 'importedEdits.1'

const readImported = async (tx: IDBTransaction): Promise<Uint8Array[]> =>
  (await getEntry<Uint8Array[]>(tx.objectStore('meta'), IMPORTED_EDITS)) ?? []

export async function rememberImported(tx: IDBTransaction, rows: readonly UpdateRow[]): Promise<void> {
  const updates = [...(await readImported(tx)), ...rows.map(({ update }) => update)]
  tx.objectStore('meta').put(updates, IMPORTED_EDITS)
}

function overlaps(a: readonly ClockSpan[], b: readonly ClockSpan[]): ClockSpan[] {
  const found: ClockSpan[] = []
  for (let [i, j] = [0, 0]; ;) {
    const [left, right] = [a[i], b[j]]
    if (left === undefined || right === undefined) return found
    const clock = Math.max(left.clock, right.clock)
    const end = Math.min(left.clock + left.len, right.clock + right.len)
    if (end > clock) found.push({ clock, len: end - clock })
    if (end === left.clock + left.len) i++
    else j++
  }
}

/** The insertions and deletions that two states both have. */
function commonState(a: Y.Snapshot, b: Y.Snapshot): Y.Snapshot {
  const common = Y.createSnapshot(Y.createDeleteSet(), new Map())
  for (const [client, clock] of a.sv) {
    common.sv.set(client, Math.min(clock, b.sv.get(client) ?? 0))
    const ranges = overlaps(a.ds.clients.get(client) ?? [], b.ds.clients.get(client) ?? [])
    if (ranges.length > 0) common.ds.clients.set(client, ranges)
  }
  return common
}

/** The file's base, `text`, with those edits. `here` is the plan at this address. */
export async function withDelivered(
  me: Me,
  { id, unsynced }: SavedPlan,
  text: string,
  here: Y.Doc | null,
): Promise<string> {
  if (unsynced === undefined || here === null) return text
  const common = commonState(Y.snapshot(here), Y.snapshot(savedDoc(unsynced)))
  const earlier = await withLocalText(me.user.id, id, 'readonly', (_, tx) => readImported(tx))
  const base = mergeAll([fromBase64(text), ...earlier.filter((update) => contains(common, update))])
  const history = docOf(base, { gc: false })
  const isExplained = [...common.sv].every(([client, clock]) => clock <= Y.getState(history.store, client))
  if (isExplained || !contains(common, base)) return toBase64(base)

  // Some insertions came through another browser, so the deletions that both sides have count as delivered with them.
  Y.applyUpdate(history, fromBase64(unsynced))
  return toBase64(Y.encodeStateAsUpdate(Y.createDocFromSnapshot(history, common, docOf())))
}
