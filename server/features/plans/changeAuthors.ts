import { hash } from 'node:crypto'
import type { PlanId } from '#shared/plan/ids.ts'
import { maySeeHistory } from '#shared/record/permissions.ts'
import type { ChangeAuthors, TraceBody, TracedChange } from '#shared/wire/history.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import { LruCache } from '../../lib/lruCache.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import type { Chunk } from '../../store/history/blockLog.ts'
import type { Blame } from '../../store/history/changeTracker.ts'
import type * as TraceJob from '../../store/history/traceJob.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import { chunkStart, type LogChunks, type LogReader } from './logChunks.ts'

const runJob = workerModule<typeof TraceJob>(new URL('../../store/history/traceJob.ts', import.meta.url))

/** How many of the latest updates are traced at least, until every change has an author. A key is one update. */
const SPANS = [2_000, 50_000]
/** Each answer is kept until its block changes again. */
const MAX_ANSWER_BYTES = 8 * 1024 * 1024
/** An estimate. */
const ANSWER_BYTES = 400

/** A request about the log positions (earliest, head]. */
type Query = LogReader & { earliest: number }
/** A change's authors, as traced up to the log position `head`. */
type Answer = { blame: Blame; head: number }

/** Where each span starts, the shortest first. */
const spanStarts = ({ earliest, head }: Query): number[] => [
  ...new Set(SPANS.map((span) => Math.max(earliest, chunkStart(head - span)))),
]

const isComplete = (blame: Blame): boolean => Object.values(blame).every((users) => !users.includes(null))

const unknownAuthors = ({ after }: TracedChange): Blame => ({
  deleted: after ? [] : [null],
  wrote: after ? [null] : [],
  moved: [],
})

/** Whether the chunks show that a change's blocks are as they were when it was answered. */
function stillHolds({ head }: Answer, { before, after }: TracedChange, chunks: readonly Chunk[]): boolean {
  const changedLater = ({ changedAt }: Chunk): boolean =>
    [before, after].some((block) => block !== null && (changedAt.get(block.id) ?? 0) > head)
  return chunks.some(({ from }) => from <= head) && !chunks.some(changedLater)
}

/** Names who made changes. The log only grows, so what was answered before is kept and used again. */
export class ChangeAuthorFinder {
  private readonly store: Store
  private readonly log: LogChunks
  private readonly answers = new LruCache<string, Answer>(MAX_ANSWER_BYTES)

  constructor(store: Store, log: LogChunks) {
    this.store = store
    this.log = log
  }

  /** The authors of each change, in order. What lies before the longest span has an unknown author. */
  async find(plan: PlanId, { user, role, guest }: Session, body: TraceBody): Promise<ChangeAuthors[]> {
    if (guest === true) throw new ApiError('not-allowed')
    const { since = 0, seen = '', changes } = body
    const head = await this.store.log.head(plan)
    const query = { plan, user, earliest: Math.min(since, head), head }
    if (maySeeHistory(role))
      return this.named(await this.trace('traceChanges', query, spanStarts(query), changes))
    const visit = await this.positionOf(Buffer.from(seen, 'base64'), query)
    if (visit === null) return this.named(changes.map(unknownAuthors))
    return this.named(await this.trace('traceLoggedTexts', { ...query, earliest: visit }, [visit], changes))
  }

  /** The log position of a snapshot; null if it may lie before the longest span. */
  private async positionOf(seen: Uint8Array, query: Query): Promise<number | null> {
    for (const from of spanStarts(query)) {
      const load = async () => ({ updates: await this.log.updates(query.plan, from, query.head), seen })
      const count = await runJob('countSeen', query, load)
      if (count === null) throw malformed('seen', 'Expected a Yjs snapshot in base64')
      if (count > 0 || from === query.head) return from + count
    }
    return null
  }

  /** Traces each change from one start after the other, until it has all its authors. */
  private async trace(
    job: 'traceChanges' | 'traceLoggedTexts',
    query: Query,
    starts: readonly number[],
    changes: readonly TracedChange[],
  ): Promise<Blame[]> {
    const { plan, earliest, head } = query
    const entries = changes.map((change) => {
      const key = hash('sha256', JSON.stringify([job, plan, earliest, change]))
      return { change, key, blame: unknownAuthors(change) }
    })
    let open = entries
    for (const from of starts) {
      if (open.length === 0) break
      const chunks = await this.log.read(query, from)
      open = open.filter((entry) => {
        const answer = this.answers.get(entry.key)
        if (answer === undefined || answer.head > head || !stillHolds(answer, entry.change, chunks))
          return true
        entry.blame = answer.blame
        return false
      })
      if (open.length === 0) break
      const input = { chunks, changes: open.map(({ change }) => change) }
      const blames = await runJob(job, query, () => input)
      for (const [index, entry] of open.entries()) entry.blame = blames[index] ?? entry.blame
      open = open.filter(({ blame }) => !isComplete(blame))
    }
    for (const { key, blame } of entries) this.answers.set(key, { blame, head }, ANSWER_BYTES)
    return entries.map(({ blame }) => blame)
  }

  private async named(blames: readonly Blame[]): Promise<ChangeAuthors[]> {
    const users = blames.flatMap((blame) => Object.values(blame).flat())
    const names = await this.store.members.namesOf(users.filter((id) => id !== null))
    const named = (ids: Blame['deleted']): ChangeAuthors['deleted'] =>
      ids.map((id) => id && { id, name: names.get(id) ?? '' })
    return blames.map(({ deleted, wrote, moved }) => ({
      deleted: named(deleted),
      wrote: named(wrote),
      moved: named(moved),
    }))
  }
}
