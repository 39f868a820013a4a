import type * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { contentOfNodes } from '#shared/reading/inputs/planJson.ts'
import { copyContent } from '#shared/text/copyContent.ts'
import { NetworkError } from '../../api/errors.ts'
import type { OpenedPlan, CopyOwner, PlanSession } from '../planSession.ts'
import { openPlan } from '../session/openPlan.ts'
import { waitUntil } from '../../lib/waitUntil.ts'
import { createPlan } from './createPlan.ts'

const SYNC_TIMEOUT_MS = 30_000

async function readable({ session, failure }: OpenedPlan, mustSync: boolean): Promise<PlanSession> {
  await waitUntil([session, failure], () => session.get() !== null || failure.get() !== null, SYNC_TIMEOUT_MS)
  const facts = session.get()?.facts
  const isReady =
    facts && (await waitUntil([facts], () => !mustSync || facts.get().connected, SYNC_TIMEOUT_MS))
  // Syncing may have replaced the session.
  const current = session.get()
  if (!isReady || current === null) throw failure.get() ?? new NetworkError('the plan did not sync')
  return current
}

/** Reads a plan's text, unsynced edits included. Without `mustSync` it reads the local text. */
export async function readPlanDoc<T>(
  me: CopyOwner,
  plan: PlanId,
  mustSync: boolean,
  read: (doc: Y.Doc) => T,
): Promise<T> {
  const opened = openPlan(me, plan)
  try {
    return read((await readable(opened, mustSync)).doc)
  } finally {
    await opened.close()
  }
}

export async function copyPlan(
  me: CopyOwner,
  plan: PlanId,
  suffix: string,
  mustSync: boolean,
): Promise<void> {
  const { front, nodes } = await readPlanDoc(me, plan, mustSync, (doc) => copyContent(doc, suffix))
  await createPlan(me, front, contentOfNodes(front, nodes).blocks, nodes)
}
