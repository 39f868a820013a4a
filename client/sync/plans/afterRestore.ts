/** What this device holds that a restore or a recovery took from the server (RULES J13). */
import { toBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { isErasure } from '#shared/record/erasable.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { fileCache } from '../files/fileCache.ts'
import { forgetPlan, holdingsOf } from '../holdings/holdings.ts'
import { changeMeta, readStoredDocs } from '../holdings/storedText.ts'
import { loadEngine } from '../merge/loadEngine.ts'
import type { CopyOwner } from '../planSession.ts'
import { checkAbsence } from '../record/absence.ts'
import { announceKept, changeKept, type KeptEvent, readKept } from '../record/lostStore.ts'
import { refreshStoredRecord } from '../record/storedRecord.ts'
import { cachedRoots } from '../storage/baselineCache.ts'
import { type Absence, knownPlans } from '../storage/deviceIndex.ts'
import { syncClosedPlan } from './sendUnsynced.ts'

/** The notice of one plan. */
export type Newer = {
  plan: PlanId
  title: string | null
  absence: Absence | undefined
  /** Whether an absent plan's text is on this device. */
  hasText: boolean
  /** Edits that were set aside when the text went back to the backup's. */
  edits: number
  events: KeptEvent[]
}

/** Reads the device alone. */
export async function listNewer(user: UserId): Promise<Newer[]> {
  const kept = new Map((await readKept(user)).map(({ plan, events }) => [plan, events]))
  const list: Newer[] = []
  for (const { plan, title, known, work } of await holdingsOf(user)) {
    const absence = known?.absence
    const { doc = null, aside = [] } =
      absence !== undefined || work.setAside > 0 ? await readStoredDocs(user, plan) : {}
    let edits = 0
    for (const record of aside.filter(({ reason }) => reason === 'restored'))
      edits += (await loadEngine()).setAsideEdits(record, doc ?? new Y.Doc()).length
    const events = kept.get(plan)?.filter(({ isQuiet }) => !isQuiet) ?? []
    if (absence !== undefined || edits + events.length > 0)
      list.push({ plan, title, absence, hasText: doc !== null, edits, events })
  }
  return list
}

/**
 * Compares every stored record with the server's once per `history`, which names the installation and its epoch. Later
 * calls retry only what still waits. Rejects like `call`.
 */
export async function compareWithServer(user: UserId, history: string): Promise<void> {
  const key = `gongni.history.${user}`
  const isNew = localStorage.getItem(key) !== history
  const [known, kept] = [await knownPlans(user), await readKept(user)]
  const absent = known.filter(({ absence }) => absence !== undefined).map(({ plan }) => plan)
  const waiting = kept.filter(({ events }) => isNew || events.some(({ isQuiet }) => !isQuiet))
  const all = isNew ? [...known.map(({ plan }) => plan), ...(await cachedRoots(user))] : []
  for (const plan of new Set([...all, ...absent, ...waiting.map((one) => one.plan)])) {
    if (absent.includes(plan) && (await checkAbsence(user, plan)) !== undefined) continue
    await refreshStoredRecord(user, plan)
  }
  localStorage.setItem(key, history)
}

/** Creates a plan that the server lacks from this device's text, as a draft with the same id. Rejects like `call`. */
export async function uploadAgain(me: CopyOwner, plan: PlanId): Promise<void> {
  const user = me.user.id
  const { doc } = await readStoredDocs(user, plan)
  if (doc === null) throw new Error('the text is not on this device')
  const first = Y.encodeStateAsUpdate(doc)
  await fileCache(user).enqueue(plan, filesInUpdate(first))
  const { created } = await call(planApi.create, { body: { id: plan, first: toBase64(first) }, from: user })
  // If a colleague was first, the old epoch has this copy set aside and compared with theirs.
  if (created) await changeMeta(user, plan, { standing: null, gone: false })
  await syncClosedPlan(me, plan, new AbortController().signal)
  await checkAbsence(user, plan)
}

/** Gives up a plan's lost events, and the plan if it is absent. Erasures stay, so that nothing comes back. */
export async function discardNewer(user: UserId, { plan, absence, events }: Newer): Promise<void> {
  const shown = new Set(events.map(({ id }) => id))
  await changeKept(user, plan, (kept) =>
    kept.flatMap((event) =>
      !shown.has(event.id) ? event : isErasure(event.body.kind) ? { ...event, isQuiet: true } : [],
    ),
  )
  if (absence !== undefined) await forgetPlan(user, plan)
  announceKept()
}
