/**
 * Creates plans, online or offline (RULES L4). The id and first update are stored before sending, and creation is
 * idempotent by id, so retries are safe.
 */
import * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { markDraftedFrom, type Stamps } from '#shared/text/draftedFrom.ts'
import { type DraftNote, writeNotes } from '#shared/text/draftNotes.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import type { PlanRow } from '#shared/wire/api.ts'
import { newFront } from '#shared/writing/import/newFront.ts'
import { ResponseError } from '../../api/errors.ts'
import { withTimeout } from '../../lib/withTimeout.ts'
import { fileCache } from '../files/fileCache.ts'
import {
  type Creation,
  deleteKnownPlan,
  saveCreation,
  saveKnownPlan,
  settleCreation,
} from '../storage/deviceIndex.ts'
import { deleteDatabase, thenClose } from '../storage/idb.ts'
import { openPlanDatabase, type UpdateRow } from '../storage/rows.ts'
import { planStoreName } from '../storage/names.ts'
import { newId } from '../../lib/newId.ts'
import type { CopyOwner } from '../planSession.ts'
import { type CreationRequest, sendCreation, UNREACHABLE } from '../session/sendCreations.ts'

type Extras = { versionName?: string; notes?: readonly DraftNote[]; draftedFrom?: Stamps }
export type Created = { plan: PlanId; onServer: boolean }

/**
 * Resolves once the plan is on the server or, after a timeout, on this device. Throws ResponseError if the server
 * refuses, and the store's error if both store and network fail.
 */
export async function createPlan(
  me: CopyOwner,
  front: Front,
  blocks: readonly Block[],
  nodes?: readonly NodeJson[],
  { versionName, notes = [], draftedFrom }: Extras = {},
): Promise<Created> {
  const plan = PlanId.parse(newId())
  const doc = new Y.Doc()
  const stored = newFront(front, blocks)
  writeBlocks(doc, stored, blocks, nodes)
  writeNotes(doc, notes)
  if (draftedFrom) markDraftedFrom(doc, draftedFrom)
  const title = planName(front, blocks)
  const creation: CreationRequest = {
    plan,
    first: Y.encodeStateAsUpdate(doc),
    title,
    versionName,
    createdAt: Date.now(),
    refused: null,
  }
  doc.destroy()
  await fileCache(me.user.id).enqueue(plan, filesInUpdate(creation.first))
  let kept: unknown = null
  try {
    await keep(me, creation, readPlan(stored, blocks).period)
  } catch (cause) {
    kept = cause
  }
  const sent = sendCreation(me, creation)
  const answer = kept === null ? await withTimeout(sent, UNREACHABLE) : await sent
  if (answer.kind === 'refused') {
    // The plan has no edits yet, so it can be removed.
    await settleCreation(me.user.id, plan, null)
    await deleteKnownPlan(me.user.id, plan)
    await deleteDatabase(planStoreName(me.user.id, plan))
    throw new ResponseError(answer.code)
  }
  if (answer.kind === 'unreachable' && kept !== null) throw kept
  return { plan, onServer: answer.kind === 'created' }
}

/** Stores the pending creation, its first row and its home page entry. */
async function keep(me: CopyOwner, creation: Creation, period: PlanRow['period']): Promise<void> {
  const { plan, first, title, createdAt } = creation
  await saveCreation(me.user.id, creation)
  const row: UpdateRow = { key: plan, update: first, pending: true, places: [] }
  await thenClose(openPlanDatabase(me.user.id, plan), (db) =>
    db.inStore('readwrite', 'rows', (rows) => void rows.put(row)),
  )
  await saveKnownPlan(me.user.id, { plan, title, stage: 'draft', openedAt: createdAt, period })
}
