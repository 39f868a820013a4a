import { type DownloadRequest, hasFigures } from '#shared/documents/export/formats.ts'
import type { SheetTable } from '#shared/documents/export/sheetTable.ts'
import { stampPublicKey } from '#shared/documents/review/stampKeys.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import type { EventId, PlanId } from '#shared/plan/ids.ts'
import type { KeptBudgets } from '#shared/reading/budget/kept.ts'
import { listThreads, type Thread } from '#shared/record/threads.ts'
import type { Reader } from '#shared/record/visibility.ts'
import { stateFor } from '#shared/record/withholding.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import { updatesOf } from '../../store/text/textStore.ts'
import { loadFrozen } from '../adoption/frozenPlan.ts'
import type { ServerPlugin } from '../../plugins/types.ts'
import type { StoredPlan, SuggestedBlocks } from './exportJob.ts'
import type { Viewer } from './viewer.ts'

/** What the record's state leaves out of these threads. */
async function loadPatches(store: Store, id: PlanId, threads: Thread[]): Promise<Map<EventId, Uint8Array>> {
  const patches = new Map<EventId, Uint8Array>()
  for (const thread of threads.filter(({ patch, base }) => patch ?? base)) {
    const body = (await store.journal.find(planScope(id), thread.id))?.body as SuggestedBlocks | null
    const blocks: SuggestedBlocks = { patch: body?.patch, base: body?.base }
    patches.set(thread.id, new TextEncoder().encode(JSON.stringify(blocks)))
  }
  return patches
}

type Options = { printsComments?: boolean }

/** Reads a plan's text, the comments that the reader sees and the names of their authors. */
export async function loadText(
  store: Store,
  id: PlanId,
  reader: Reader,
  { printsComments = true }: Options = {},
): Promise<StoredPlan> {
  const { entries, threads, consultation } = stateFor(await readRecordState(store, id), reader)
  const mentioned = listThreads(threads)
    .flatMap((thread) => [thread, ...thread.replies])
    .flatMap(({ mentions = [] }) => mentions)
  const names = await store.members.namesOf([
    ...[...entries.values()].map(({ author }) => author),
    ...mentioned,
  ])
  const frozen = await loadFrozen(store, id)
  const updates = updatesOf(await store.texts.stored(id))
  const patches = await loadPatches(store, id, printsComments ? listThreads(threads) : [])
  const plan = await store.plans.find(id)
  const stampKey = plan ? stampPublicKey(await store.meta.stampSecret(plan.committee)) : undefined
  return { id, stampKey, frozen, updates, threads: listThreads(threads), patches, consultation, names }
}

/** The same with its images. */
export async function loadPlan(
  store: Store,
  id: PlanId,
  reader: Reader,
  options?: Options,
): Promise<StoredPlan> {
  const text = await loadText(store, id, reader, options)
  const hasFiles = (await store.files.hashesOf(id)).size > 0
  return {
    ...text,
    files: await store.files.findAll(id, hasFiles ? [...new Set(text.updates.flatMap(filesInUpdate))] : []),
  }
}

export type ExportDeps = { store: Store; plugins: readonly ServerPlugin[] }

export const keptBudgetsFromPlugins = async (
  { store, plugins }: ExportDeps,
  id: PlanId,
): Promise<KeptBudgets | null> =>
  (await plugins.find(({ keptBudgets }) => keptBudgets)?.keptBudgets?.(store, id)) ?? null

/** Reads a plan with its images, and with the sheets and budgets that plugins give its file. */
export async function loadForExport(
  { store, plugins }: ExportDeps,
  id: PlanId,
  viewer: Viewer,
  { format, report, comments, internalComments }: DownloadRequest,
): Promise<StoredPlan> {
  const sheets: SheetTable[] = []
  for (const plugin of format === 'xlsx' && report === undefined ? plugins : [])
    sheets.push(...((await plugin.sheets?.(store, id, viewer)) ?? []))
  const printsComments = comments === true || internalComments === true || report === 'consultation'
  const kept = hasFigures({ format, report }) ? await keptBudgetsFromPlugins({ store, plugins }, id) : null
  return { ...(await loadPlan(store, id, viewer, { printsComments })), sheets, kept }
}
