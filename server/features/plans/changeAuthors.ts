import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { maySeeHistory } from '#shared/record/permissions.ts'
import type { ChangeAuthors, TraceBody } from '#shared/wire/history.ts'
import { ApiError } from '../../lib/apiError.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import type { Blame } from '../../store/history/changeTracker.ts'
import type * as TraceJob from '../../store/history/traceJob.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'

const runJob = workerModule<typeof TraceJob>(new URL('../../store/history/traceJob.ts', import.meta.url))

/** How many of the latest updates are replayed, until every change has an author. A key is one update. */
const SPANS = [2_000, 50_000]

/** Compaction keeps the log's rows, so any position can be rebuilt, from the nearest stored version. */
async function readReplay(store: Store, plan: PlanId, from: number, head: number): Promise<TraceJob.Replay> {
  const start = from === 0 ? { plan, updates: [] } : await store.texts.encoded(plan, from)
  const updates = await store.log.updates(plan, from, head)
  if (updates.length !== head - from)
    throw new Error(`plan ${plan} lacks log rows between ${from} and ${head}`)
  return { start, updates, authors: await store.log.authorsOf(plan, from, head) }
}

const isComplete = (blame: Blame): boolean => Object.values(blame).every((users) => !users.includes(null))

/** The authors of each change, in order. What lies before the longest replay has an unknown author. */
export async function findChangeAuthors(
  store: Store,
  plan: PlanId,
  { user, role, guest }: Session,
  { since = 0, seen, changes }: TraceBody,
): Promise<ChangeAuthors[]> {
  if (guest === true) throw new ApiError('not-allowed')
  const snapshot = maySeeHistory(role) ? null : Buffer.from(seen ?? '', 'base64')
  const head = await store.log.head(plan)
  const earliest = Math.min(since, head)
  let blames: Blame[] = []
  for (const span of SPANS) {
    const from = Math.max(earliest, head - span)
    const load = async () => ({ ...(await readReplay(store, plan, from, head)), changes })
    const found =
      snapshot === null
        ? await runJob('traceChanges', { plan, user }, load)
        : await runJob('traceUnseen', { plan, user }, async () => ({ ...(await load()), seen: snapshot }))
    if (found === null) throw new ApiError('malformed')
    blames = found
    if (from === earliest || blames.every(isComplete)) break
  }
  const names = new Map<UserId, string>()
  for (const id of blames.flatMap((blame) => Object.values(blame).flat()))
    if (id !== null && !names.has(id)) names.set(id, await store.members.nameOf(id))
  const named = (ids: Blame['deleted']): ChangeAuthors['deleted'] =>
    ids.map((id) => id && { id, name: names.get(id) ?? '' })
  return blames.map(({ deleted, wrote, moved }) => ({
    deleted: named(deleted),
    wrote: named(wrote),
    moved: named(moved),
  }))
}
