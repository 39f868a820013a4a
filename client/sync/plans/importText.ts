/** The text's part of importWork.ts. */
import { fromBase64, toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import type { Me } from '#shared/wire/api.ts'
import { newId } from '../../lib/newId.ts'
import { savedDoc } from '../holdings/readSavedFile.ts'
import type { SavedPlan } from '../holdings/savedPlan.ts'
import { readStoredDocs, withLocalText } from '../holdings/storedText.ts'
import { saveCreation } from '../storage/deviceIndex.ts'
import type { SetAsideRecord } from '../storage/setAsideRecord.ts'
import { isPendingRow, type UpdateRow, writeMeta } from '../storage/rows.ts'
import { changedBlockIds } from '../yjs/changedBlocks.ts'
import { contains } from '../yjs/updates.ts'
import { rememberImported, withDelivered } from './deliveredEdits.ts'
import { withRepeatedDeletions } from './repeatedDeletions.ts'

export type PlanVisibility = 'visible' | 'hidden' | 'missing'

/** One piece of a file's work. It is stored once for each `key`. */
export type ImportPiece = { key: string; store: () => Promise<unknown> }

/** No server has this epoch, so a copy with it is treated as one from before a restore. */
const OTHER_HISTORY = 'imported'

/** Whether a plan that the server lacks was created on the file's device, and never reached a server. */
export const isNewPlan = ({ unsynced, epoch, row, events }: SavedPlan): boolean =>
  unsynced !== undefined && epoch === undefined && row === undefined && events.length === 0

function conflictRecord(base: Uint8Array | null, mine: Uint8Array): SetAsideRecord {
  return { id: newId(), at: Date.now(), reason: 'conflict', base, mine, keys: [], done: [] }
}

function pendingRow(text: string, unsynced: string): UpdateRow {
  const doc = savedDoc(text)
  const update = Y.diffUpdate(fromBase64(unsynced), Y.encodeStateVector(doc))
  const places: string[] = []
  doc.on('afterTransaction', (transaction) => void places.push(...changedBlockIds(transaction)))
  Y.applyUpdate(doc, update)
  return { key: newId(), update, pending: true, places }
}

/**
 * Makes the file's copy this device's, so that the next sync merges it from the base that its edits were made on.
 * Beside a copy that the server cannot replace, its edits are set aside instead.
 */
async function adoptCopy(
  me: Me,
  saved: SavedPlan,
  text: string,
  presence: PlanVisibility,
  epoch: string,
): Promise<void> {
  const { id: plan, title, unsynced } = saved
  const [user, base] = [me.user.id, fromBase64(text)]
  const isNew = presence === 'missing' && isNewPlan(saved)
  const copy: UpdateRow[] = [{ key: plan, update: base, pending: isNew, places: [] }]
  const edits = unsynced === undefined ? [] : [pendingRow(text, unsynced)]
  if (isNew) await saveCreation(user, { plan, first: base, title, createdAt: Date.now(), refused: null })
  await withLocalText(user, plan, 'readwrite', async ({ rows, meta }, tx) => {
    if (presence === 'visible' ? rows.some(isPendingRow) : rows.length > 0) {
      tx.objectStore('aside').put(conflictRecord(unsynced ? base : null, fromBase64(unsynced ?? text)))
      return
    }
    tx.objectStore('rows').clear()
    for (const row of [...copy, ...edits]) tx.objectStore('rows').put(row)
    const access = meta.standing ?? {
      user,
      role: me.role,
      stage: 'draft',
      schema: SCHEMA_VERSION,
      mayWrite: true,
    }
    writeMeta(tx, { generation: meta.generation + 1, standing: isNew ? null : { ...access, epoch } })
    await rememberImported(tx, edits)
  })
}

export async function textImportPieces(
  me: Me,
  saved: SavedPlan,
  presence: PlanVisibility,
): Promise<ImportPiece[]> {
  const { id: plan, text, unsynced, setAside = [] } = saved
  const { doc, meta } = await readStoredDocs(me.user.id, plan)
  const isHere = (state: string): boolean => doc !== null && contains(Y.snapshot(doc), fromBase64(state))
  const offer = (record: SetAsideRecord): Promise<unknown> =>
    withLocalText(me.user.id, plan, 'readwrite', (_, tx) => tx.objectStore('aside').put(record))
  const pieces = setAside.map(({ base, mine, ...rest }): ImportPiece => {
    const record: SetAsideRecord = {
      ...rest,
      base: base === null ? null : fromBase64(base),
      mine: fromBase64(mine),
      keys: [],
    }
    return { key: record.id, store: () => offer(record) }
  })
  if (text === undefined || isHere(unsynced ?? text)) return pieces
  // Without edits, a copy matters only if the server has lost some or all of it.
  if (unsynced === undefined && (presence === 'hidden' || saved.isDeleted)) return pieces
  const epoch =
    presence === 'hidden'
      ? (saved.epoch ?? me.epoch)
      : presence === 'visible' && isHere(text)
        ? (meta.standing?.epoch ?? me.epoch)
        : OTHER_HISTORY
  const base = presence === 'visible' ? await withDelivered(me, saved, text, doc) : text
  const repeated =
    presence === 'visible' && unsynced !== undefined && doc !== null
      ? withRepeatedDeletions(fromBase64(base), fromBase64(unsynced), doc)
      : null
  const store = async (): Promise<void> => {
    // The merge starts after the repeated deletions, so it leaves them to their author.
    if (repeated !== null) await offer(conflictRecord(fromBase64(base), repeated))
    await adoptCopy(me, saved, repeated === null ? base : toBase64(repeated), presence, epoch)
  }
  return [{ key: unsynced ?? text, store }, ...pieces]
}
