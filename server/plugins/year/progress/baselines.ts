/** Reads and stores a year's baselines. A missing one is built from the frozen texts. */
import type { PlanId } from '#shared/plan/ids.ts'
import type { AdoptedVersion } from '#shared/plugins/year/progress/baseline/build.ts'
import { closeBaseline } from '#shared/plugins/year/progress/closing.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { FRONT } from '#shared/text/roots.ts'
import { readStoredBaseline } from '#shared/upgrade/baselines/steps.ts'
import type { ClosingSummary } from '#shared/upgrade/year/closedBy.ts'
import { type Adopted, closedBaseline, openBaseline } from '#shared/upgrade/year/steps.ts'
import { loadFrozen } from '../../../features/adoption/frozenPlan.ts'
import { adoptedVersions, upToVersionInForce } from '../../../features/adoption/versions.ts'
import { planScope } from '../../../store/record/journal.ts'
import { readRecordState } from '../../../store/record/recordState.ts'
import type { Store } from '../../../store/store.ts'
import type { PlanRecord } from '../../../store/text/plans.ts'

/** The first adopted version, then its amendments. */
type Records = readonly [PlanRecord, ...PlanRecord[]]

async function loadVersion(store: Store, { id }: PlanRecord): Promise<AdoptedVersion> {
  const stored = await loadFrozen(store, id)
  if (!stored?.round.end?.date) throw new Error(`adopted plan ${id} has no adopted round`)
  const recordedAs = stored.round.corrections?.[0]?.before.date
  const { reading, tracksTable, omitsMeasures, at } = stored.round
  const adoptedOn = stored.round.end.date
  return {
    id,
    frozen: parseFrozen(stored.canonical),
    adoptedOn,
    recordedAs,
    reading,
    tracksTable,
    omitsMeasures,
    frozenAt: at ?? undefined,
  }
}

export async function loadAdopted(store: Store, [root, ...amendments]: Records): Promise<Adopted> {
  const versions: [AdoptedVersion, ...AdoptedVersion[]] = [await loadVersion(store, root)]
  for (const plan of amendments) versions.push(await loadVersion(store, plan))
  const events = await store.journal.all(planScope(root.id), ['budget-set'])
  return { versions, budgetEvents: events.map(({ body }) => body) }
}

/** The year-end summary that was adopted first. */
export async function loadClosingSummary(store: Store, root: PlanRecord): Promise<ClosingSummary | null> {
  const adopted = (await store.plans.list(root.committee)).filter(
    ({ summary, summarises, stage }) => summary === 'year-end' && summarises === root.id && isAdopted(stage),
  )
  const texts = await Promise.all(adopted.map(async ({ id }) => ({ id, text: await loadFrozen(store, id) })))
  const [first] = texts.toSorted((a, b) => (a.text?.round.end?.at ?? 0) - (b.text?.round.end?.at ?? 0))
  if (first === undefined) return null
  const { id, text } = first
  return {
    canonical: text?.canonical ?? '',
    state: await readRecordState(store, id),
    frontKeys: await store.texts.read(id, undefined, (doc) => [...doc.getMap(FRONT).keys()]),
  }
}

async function buildOpen(store: Store, records: Records): Promise<Baseline> {
  const [root, ...amendments] = records
  const previous = amendments.length > 0 ? await readOpen(store, [root, ...amendments.slice(0, -1)]) : null
  return openBaseline(await loadAdopted(store, records), previous)
}

const readOpen = async (store: Store, records: Records): Promise<Baseline> =>
  (await store.baselines.find((records.at(-1) ?? records[0]).id)) ?? buildOpen(store, records)

/** The baseline of the last of these versions, with the year's outcome if it is closed. */
export async function readBaseline(store: Store, records: Records): Promise<Baseline> {
  const [root] = records
  const state = root.stage === 'closed' ? await readRecordState(store, root.id) : null
  if (!state?.progress.closed) return readOpen(store, records)
  const stored = await store.baselines.findClosed(root.id, state.progress.closed.event)
  const current = stored === null ? null : readStoredBaseline(stored)
  if (current !== null) return current
  const summary = stored === null ? await loadClosingSummary(store, root) : null
  return closedBaseline(await loadAdopted(store, records), { state, summary }, stored)
}

/** The versions of a tracked plan, given any of them: all adopted ones, and those up to the one in force. */
async function versionsOf(store: Store, plan: PlanId): Promise<{ all: Records; inForce: Records } | null> {
  const [root, ...amendments] = await adoptedVersions(store, plan)
  if (root === undefined || root.summary !== null) return null
  const standing = await upToVersionInForce(store, [root, ...amendments])
  return { all: [root, ...amendments], inForce: [root, ...standing.slice(1)] }
}

/**
 * Stores those of a year's baselines that are missing. After its meeting's date was corrected, it also replaces those
 * that this moves to another year. Call it in a transaction.
 */
export async function storeBaselines(store: Store, plan: PlanId, { isRedated = false } = {}): Promise<void> {
  const versions = await versionsOf(store, plan)
  if (versions === null) return
  const [root, ...amendments] = versions.all
  for (const [count, { id }] of versions.all.entries()) {
    const stored = await store.baselines.find(id)
    if (stored !== null && !isRedated) continue
    const built = await buildOpen(store, [root, ...amendments.slice(0, count)])
    if (built.span.first !== stored?.span.first) await store.baselines.save(built)
  }
  if (root.stage !== 'closed') return
  const baseline = await readBaseline(store, versions.inForce)
  if (baseline.closed) await store.baselines.saveClosed(baseline.closed.event, baseline)
}

/** Stores how a year stands at its closing. Only its first version holds the progress. */
export async function storeClosing(store: Store, plan: PlanId): Promise<void> {
  const versions = await versionsOf(store, plan)
  const { progress } = await readRecordState(store, plan)
  if (versions?.all[0].id !== plan || !progress.closed) return
  const { event } = progress.closed
  await store.baselines.saveClosed(
    event,
    closeBaseline(await readOpen(store, versions.inForce), progress, event),
  )
}
