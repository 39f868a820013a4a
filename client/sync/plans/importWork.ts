/**
 * Puts the work in one's own recovery file into this device's stores, as if it had been written here. From there it
 * takes the ordinary ways: the merge, the outbox, and what a device does after a restore (RULES L11).
 */
import { fromBase64 } from 'lib0/buffer'
import { uint32 } from 'lib0/random'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { erasedFiles } from '#shared/record/erasures.ts'
import type { ProposedEvent } from '#shared/record/events.ts'
import { findLost, presentAuthors } from '#shared/record/lost.ts'
import { ThreadAudience } from '#shared/record/roles.ts'
import type { EventKind } from '#shared/record/subjects.ts'
import type { Me } from '#shared/wire/api.ts'
import { lostApi } from '#shared/wire/routes/lost.ts'
import { call } from '../../api/call.ts'
import { ResponseError, NetworkError } from '../../api/errors.ts'
import { fileCache } from '../files/fileCache.ts'
import type { SavedFile } from '../holdings/readSavedFile.ts'
import { savedPlanFiles } from '../holdings/recoveryFile.ts'
import type { SavedPlan } from '../holdings/savedPlan.ts'
import { withLocalText } from '../holdings/storedText.ts'
import { checkAbsence } from '../record/absence.ts'
import { PrivateCopyStore } from '../record/privateCopyStore.ts'
import { keepLost } from '../record/lostStore.ts'
import { loadRecord, withRecord } from '../record/recordStore.ts'
import { knownPlans, saveKnownPlan } from '../storage/deviceIndex.ts'
import { getEntry, thenClose } from '../storage/idb.ts'
import { isNewPlan, type ImportPiece, type PlanVisibility, textImportPieces } from './importText.ts'
import { syncClosedPlan } from './sendUnsynced.ts'

/** In the text's `meta` store: the hashes of the pieces that were imported. The number is the format's version. */
const IMPORTED = 'imported.1'

/** A person's own words and figures. Anybody can write a file, so it decides nothing and widens no audience. */
const CARRIED: ReadonlySet<EventKind> = new Set([
  'comment',
  'reply',
  'comment-edited',
  'conflict-opened',
  'progress-reported',
  'work-ticked',
  'report-corrected',
  'report-withdrawn',
  'goal-counted',
  'row-added',
  'score-entered',
  'score-explained',
  'summary-answered',
] as const)

/** Whether an event is imported. Taking back one of the file's own unsent events is. */
const isCarried = ({ body }: ProposedEvent, { unsent }: SavedPlan): boolean =>
  CARRIED.has(body.kind) ||
  (body.kind === 'files-shared' && body.audience === 'writers') ||
  (body.kind === 'erase' && unsent.some(({ id, refused }) => id === body.event && refused === null))

/** How many of a file's unsent events their author must repeat. */
export const countDecisions = ({ plans }: SavedFile): number =>
  plans.flatMap((saved) =>
    saved.unsent.filter((event) => !isCarried(event, saved) && event.body.kind !== 'consultation-read'),
  ).length

async function recordPieces(
  user: UserId,
  saved: SavedPlan,
  presence: PlanVisibility,
): Promise<ImportPiece[]> {
  const { id: plan, unsent, conflicts = [], lost = [], drafts = [], suggesting = [] } = saved
  const here = await loadRecord(user, plan)
  const present = new Set([...presentAuthors(here.events).keys(), ...here.waiting.map(({ id }) => id)])
  const isDue = (event: ProposedEvent): boolean => isCarried(event, saved) && !present.has(event.id)
  // A hidden plan's record cannot be compared.
  const missed = [...lost, ...(presence === 'hidden' ? [] : findLost(saved.events, here.events))]
  return [
    ...missed
      .filter((event) => event.author === user && isCarried(event, saved))
      .map((event) => ({ key: event.id, store: () => keepLost(user, plan, [event]) })),
    ...[...unsent, ...conflicts.map((event) => ({ ...event, refused: null }))].filter(isDue).map((event) => ({
      key: event.id,
      store: () => withRecord(user, plan, (store) => store.saveWaiting({ ...event, tried: true })),
    })),
    ...drafts.map((draft) => {
      // The same box may have been begun here too. The narrower audience then holds.
      const begun = here.drafts.find(({ key }) => key === draft.key)
      const lines = new Set([begun?.text, begun?.suggestion, draft.text].filter(Boolean))
      const audience = ThreadAudience.options.find((one) => one === draft.audience || one === begun?.audience)
      // A form reopens only with the words that its state was stored with.
      const form = lines.size === 1 ? (begun ?? draft).form : draft.form
      const joined = { ...draft, text: [...lines].join('\n'), audience, form }
      return {
        key: JSON.stringify(draft),
        store: () => withRecord(user, plan, (store) => store.saveDraft(joined)),
      }
    }),
    ...suggesting.map(({ base, edits, ...draft }) => ({
      key: draft.id + edits,
      store: () =>
        thenClose(new PrivateCopyStore(user, plan), (store) =>
          store.save({ ...draft, base: fromBase64(base) }, uint32(), fromBase64(edits)),
        ),
    })),
  ]
}

async function presenceOf(user: UserId, plan: PlanId): Promise<PlanVisibility> {
  try {
    return (await call(lostApi.presence, { params: { id: plan }, from: user })).presence
  } catch (error) {
    if (error instanceof ResponseError && error.code === 'not-found') return 'hidden'
    throw error
  }
}

async function sync(me: Me, plan: PlanId): Promise<void> {
  if (!(await syncClosedPlan(me, plan, new AbortController().signal)))
    throw new NetworkError('the plan did not sync')
}

const readImported = async (tx: IDBTransaction): Promise<string[]> =>
  (await getEntry<string[]>(tx.objectStore('meta'), IMPORTED)) ?? []

/** Queues only the files of unsent work. The server asks for others that it has lost. */
async function storeFiles(user: UserId, saved: SavedPlan, files: SavedFile['files']): Promise<void> {
  const erased = erasedFiles((await loadRecord(user, saved.id)).events)
  const queued = savedPlanFiles({ ...saved, text: undefined, setAside: [], lost: [], events: [] })
  for (const hash of new Set(savedPlanFiles(saved))) {
    const file = files.get(hash)
    if (file === undefined || erased.includes(hash)) continue
    await fileCache(user).put(hash, file)
    if (queued.includes(hash)) await fileCache(user).enqueue(saved.id, [hash])
  }
}

/** Whether it had anything new. */
async function importPlan(me: Me, saved: SavedPlan, files: SavedFile['files']): Promise<boolean> {
  const [user, plan] = [me.user.id, saved.id]
  const presence = await presenceOf(user, plan)
  // The file is compared with the server's text and record as they are now.
  if (presence === 'visible') await sync(me, plan)
  const imported = new Set(await withLocalText(user, plan, 'readonly', (_, tx) => readImported(tx)))
  const pieces = [
    ...(await textImportPieces(me, saved, presence)),
    ...(await recordPieces(user, saved, presence)),
  ]
    .map(({ key, store }) => ({ hash: fingerprintOf(key), store }))
    .filter(({ hash }) => !imported.has(hash))
  if (pieces.length === 0) return false

  if (!(await knownPlans(user)).some((known) => known.plan === plan))
    await saveKnownPlan(user, { plan, title: saved.title, stage: 'draft', openedAt: Date.now() })
  await storeFiles(user, saved, files)
  for (const { hash, store } of pieces) {
    await store()
    await withLocalText(user, plan, 'readwrite', async (_, tx) => {
      tx.objectStore('meta').put([...(await readImported(tx)), hash], IMPORTED)
    })
  }
  if (presence === 'visible' || (presence === 'missing' && isNewPlan(saved)))
    // What does not arrive now stays listed, and Home sends it.
    await syncClosedPlan(me, plan, new AbortController().signal)
  else await checkAbsence(user, plan)
  return true
}

/** Returns the plans of which the file had something new. Rejects like `call`, and can then be repeated. */
export async function importWork(me: Me, file: SavedFile): Promise<SavedPlan[]> {
  if (file.account.user.id !== me.user.id) throw new ResponseError('not-allowed')
  const changed: SavedPlan[] = []
  for (const saved of file.plans) if (await importPlan(me, saved, file.files)) changed.push(saved)
  return changed
}
