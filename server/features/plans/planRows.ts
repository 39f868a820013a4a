import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { PlanRow } from '#shared/wire/api.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import type { PlanSummary } from '../../store/text/planSummaries.ts'
import { loadFrozen } from '../adoption/frozenPlan.ts'
import { isVoid } from '../adoption/versions.ts'
import type { Deps } from '../deps.ts'
import { runPlanJob } from './runPlanJob.ts'

/** The typed plan at a log position: the frozen copy if there is one, otherwise read from the text. */
export const typedPlanAt = ({ store }: Deps, plan: PlanId, seq: number, user: UserId): Promise<Plan> =>
  runPlanJob('typedPlan', { plan, user }, async () => {
    const frozen = await loadFrozen(store, plan)
    return frozen !== null && seq >= frozen.seq
      ? { canonical: frozen.canonical }
      : store.texts.encoded(plan, seq)
  })

/** `seq` is infinite while the job waits, because it will read the latest text. */
type Cached = { seq: number; summary: Promise<PlanSummary> }

/** Caches each plan's title and period until its next edit. */
const summaries = new WeakMap<Deps, Map<PlanId, Cached>>()

/** An unreadable plan is listed without a title instead of failing the whole list (RULES P7). */
export function summaryOf(deps: Deps, { id, seq, committee }: PlanRecord): Promise<PlanSummary> {
  const cache = summaries.get(deps) ?? new Map<PlanId, Cached>()
  summaries.set(deps, cache)
  const cached = cache.get(id)
  if (cached !== undefined && cached.seq >= seq) return cached.summary
  const { promise: summary, resolve } = Promise.withResolvers<PlanSummary>()
  const entry = { seq, summary }
  cache.set(id, entry)
  let isLoaded = false
  const load = async (): Promise<PlanSummary> => {
    const { planSummaries, texts } = deps.store
    const stored = await planSummaries.find(id, seq)
    if (stored !== null) return stored
    entry.seq = Infinity
    const read = await runPlanJob('summary', { plan: id, user: committee }, async () => {
      entry.seq = seq
      const text = await texts.encoded(id)
      isLoaded = true
      return text
    })
    // A full disk must not stop people from reading.
    await planSummaries.save(id, seq, read).catch(deps.relay.deps.onFault)
    return read
  }
  load().then(resolve, (cause: unknown) => {
    // A text that cannot be decoded stays so, but a database outage ends.
    if (!isLoaded) cache.delete(id)
    deps.relay.deps.onFault(cause)
    resolve({ title: null, period: { from: null, to: null, text: null }, isEmpty: false })
  })
  return summary
}

export const planTitleOf = async (deps: Deps, record: PlanRecord): Promise<string | null> =>
  (await summaryOf(deps, record)).title

export async function planRow(deps: Deps, record: PlanRecord): Promise<PlanRow> {
  const { title, period } = await summaryOf(deps, record)
  const { id, stage, createdBy, createdAt, editedAt, seq, amends, summary, summarises } = record
  return {
    id,
    title,
    period,
    stage,
    createdBy,
    createdAt,
    editedAt,
    seq,
    amends: amends ?? undefined,
    summary: summary ?? undefined,
    summarises: summarises ?? undefined,
    isVoid: (await isVoid(deps.store, record)) || undefined,
  }
}

export async function planRows(deps: Deps, records: readonly PlanRecord[]): Promise<PlanRow[]> {
  const rows: PlanRow[] = []
  for (const record of records) rows.push(await planRow(deps, record))
  return rows
}
