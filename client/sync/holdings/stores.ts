/**
 * Every IndexedDB database of the app. Home, the save state, sign-out, the move to https and the recovery file learn
 * what a device holds from this list alone, and browser tests fail for a database that it lacks.
 * The session counts typing itself, so a keystroke reads no store.
 */
import { toBase64 } from 'lib0/buffer'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { isErasure } from '#shared/record/erasable.ts'
import { fileCache } from '../files/fileCache.ts'
import { readDrafts } from '../record/privateCopyStore.ts'
import { changeKept, type KeptEvent, readKept } from '../record/lostStore.ts'
import { loadRecord, withRecord } from '../record/recordStore.ts'
import { cachedRoots, deleteBaseline } from '../storage/baselineCache.ts'
import {
  creationOf,
  deleteKnownPlan,
  knownPlans,
  pendingCreations,
  settleCreation,
} from '../storage/deviceIndex.ts'
import { deleteFacts, readFacts } from '../storage/heldFacts.ts'
import { deleteDatabase } from '../storage/idb.ts'
import * as names from '../storage/names.ts'
import { mergeAll } from '../yjs/updates.ts'
import type { SavedPlan } from './savedPlan.ts'
import { countText, exportText, forgetSavedText, forgetText } from './storedText.ts'
import type { UnsentCounts } from './work.ts'

type OfPlan<T> = (user: UserId, plan: PlanId) => Promise<T>

export type DeviceStore = {
  name: (user: UserId, plan: PlanId) => string
  /** For a database that is not one plan's: the plans that it may have work for. */
  plans?: (user: UserId) => Promise<PlanId[]>
  /** What only this device has. */
  count: OfPlan<Partial<UnsentCounts>>
  /** Its part of the plan's line in the recovery file. */
  export: OfPlan<Partial<SavedPlan>>
  /** Drops the plan's data, unsent work included. */
  forget: OfPlan<unknown>
  /** For a plan's database that copies the server's data: drops that, and keeps what unsent work needs. */
  forgetSaved?: OfPlan<unknown>
}

const nothing = async (): Promise<object> => ({})
const none = async (): Promise<PlanId[]> => []

const lostIn = async (user: UserId, plan: PlanId): Promise<KeptEvent[]> =>
  (await readKept(user)).find((one) => one.plan === plan)?.events.filter(({ isQuiet }) => !isQuiet) ?? []

const forgetVisit: OfPlan<void> = (user, plan) => deleteDatabase(names.visitStoreName(user, plan))

export const STORES: readonly DeviceStore[] = [
  // Who has signed in here.
  { name: names.deviceName, plans: none, count: nothing, export: nothing, forget: nothing },
  // Forms that belong to no plan. Home offers their words.
  { name: names.formStoreName, plans: none, count: nothing, export: nothing, forget: nothing },
  {
    name: names.indexName,
    plans: async (user) =>
      [...(await pendingCreations(user)), ...(await knownPlans(user))].map(({ plan }) => plan),
    count: async (user, plan) => ({ newPlan: (await creationOf(user, plan)) === null ? 0 : 1 }),
    // A new plan's first update is exported with its text.
    export: nothing,
    forget: (user, plan) => Promise.all([settleCreation(user, plan, null), deleteKnownPlan(user, plan)]),
  },
  {
    name: names.planStoreName,
    count: countText,
    export: exportText,
    forget: forgetText,
    forgetSaved: forgetSavedText,
  },
  {
    name: names.recordStoreName,
    async count(user, plan) {
      const { waiting, drafts } = await loadRecord(user, plan, Number.MAX_SAFE_INTEGER)
      const events = waiting.filter(({ refused }) => refused === null).length
      return { events, refused: waiting.length - events, drafts: drafts.length }
    },
    async export(user, plan) {
      const { events, waiting, drafts } = await loadRecord(user, plan)
      // Anybody can write a file, so it carries a form's words and not its state.
      const words = drafts.map(({ form, ...draft }) => ({
        ...draft,
        ...(form && { form: { label: form.label } }),
      }))
      return { events, unsent: waiting, drafts: words }
    },
    forget: (user, plan) => deleteDatabase(names.recordStoreName(user, plan)),
    forgetSaved: (user, plan) => withRecord(user, plan, (store) => store.forgetAccepted()),
  },
  {
    name: names.draftStoreName,
    count: async (user, plan) => ({ suggesting: (await readDrafts(user, plan)).length }),
    export: async (user, plan) => ({
      suggesting: (await readDrafts(user, plan)).map(({ base, edits, ...draft }) => ({
        ...draft,
        base: toBase64(base),
        edits: toBase64(mergeAll(edits)),
      })),
    }),
    forget: (user, plan) => deleteDatabase(names.draftStoreName(user, plan)),
  },
  {
    name: names.fileStoreName,
    plans: async (user) => (await fileCache(user).uploads()).map(({ plan }) => plan),
    count: async (user, plan) => ({ uploads: (await fileCache(user).queued(plan)).length }),
    // Files have lines of their own, found through the texts and events that name them.
    export: nothing,
    forget: async (user, plan) => fileCache(user).forget(plan, await fileCache(user).queued(plan)),
  },
  {
    name: names.lostStoreName,
    plans: async (user) => (await readKept(user)).map(({ plan }) => plan),
    count: async (user, plan) => ({ lost: (await lostIn(user, plan)).length }),
    export: async (user, plan) => ({ lost: await lostIn(user, plan) }),
    // Erasures stay, so that nothing comes back.
    forget: (user, plan) =>
      changeKept(user, plan, (kept) =>
        kept.flatMap((event) => (isErasure(event.body.kind) ? { ...event, isQuiet: true } : [])),
      ),
  },
  {
    name: names.baselineStoreName,
    plans: cachedRoots,
    count: nothing,
    export: nothing,
    forget: deleteBaseline,
  },
  {
    name: names.factStoreName,
    plans: none,
    count: nothing,
    async export(user, plan) {
      const { row, seal, frozen } = (await readFacts(user, plan)) ?? {}
      return { row, seal, frozen }
    },
    forget: deleteFacts,
  },
  {
    name: names.visitStoreName,
    count: nothing,
    export: nothing,
    forget: forgetVisit,
    forgetSaved: forgetVisit,
  },
]
