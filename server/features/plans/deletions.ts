import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { Deletion, DeletionQuery } from '#shared/wire/history.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import { CHUNK_UPDATES } from '../../store/history/blockLog.ts'
import type * as DeletionJob from '../../store/history/deletionJob.ts'
import type { Store } from '../../store/store.ts'
import { chunkStart, type LogChunks } from './logChunks.ts'

const runJob = workerModule<typeof DeletionJob>(
  new URL('../../store/history/deletionJob.ts', import.meta.url),
)

/** The log is read from its end, in spans that grow by this factor until they hold enough deletions. */
const GROWTH = 4

function isEnough(found: readonly DeletionJob.FoundDeletion[], { blocks, limit }: DeletionQuery): boolean {
  const ids = new Set(found.flatMap(({ passages }) => passages.map(({ block }) => block)))
  return found.length >= limit || blocks?.every((id) => ids.has(id)) === true
}

/** A plan's latest deletions with their deleters' names, newest first. */
export async function listDeletions(
  store: Store,
  log: LogChunks,
  { plan, user }: { plan: PlanId; user: UserId },
  query: DeletionQuery,
): Promise<Deletion[]> {
  const head = await store.log.head(plan)
  const earliest = Math.min(query.seq ?? query.since ?? 0, head)
  for (let span = CHUNK_UPDATES; ; span *= GROWTH) {
    const since = Math.max(earliest, head - span)
    // A run of Backspace that began before the span must not be taken for a shorter deletion.
    const chunks = await log.read({ plan, user, head }, chunkStart(Math.max(0, since - CHUNK_UPDATES)))
    const found = await runJob('findDeletions', { plan, user }, () => ({ ...query, since, chunks }))
    if (since > earliest && !isEnough(found, query)) continue
    const names = await store.members.namesOf(found.map(({ author }) => author))
    return found.map((deletion) => ({ ...deletion, author: names.get(deletion.author) ?? '' }))
  }
}
