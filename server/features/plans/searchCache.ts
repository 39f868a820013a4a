/** Search has no stored index: the server scans the caller's plans, and keeps their text here. */
import { EventId, type PlanId, type UserId } from '#shared/plan/ids.ts'
import { knownEvents } from '#shared/record/events.ts'
import { replay } from '#shared/record/reduce.ts'
import { searchableComments, type SearchableText } from '#shared/record/search/entries.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { seesThread } from '#shared/record/visibility.ts'
import { LruCache } from '../../lib/lruCache.ts'
import type { Session } from '../../store/people/sessions.ts'
import { planScope } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { runPlanJob } from './runPlanJob.ts'

const MAX_BYTES = 32 * 1024 * 1024
/** Estimates: two UTF-16 copies of the text, and the objects around them. */
const CHAR_BYTES = 4
const ENTRY_BYTES = 150

type Cached = SearchableText &
  Pick<PlanState, 'threads' | 'threadAudiences'> & { version: string; bytes: number }

/** An LRU cache of searchable text, validated against the log and journal positions on every read. */
export class SearchCache {
  private readonly store: Store
  private readonly plans = new LruCache<PlanId, Cached>(MAX_BYTES)

  constructor(store: Store) {
    this.store = store
  }

  /** The text, and the comments that the caller sees. */
  async read(plan: PlanRecord, by: Session): Promise<SearchableText> {
    const version = `${plan.seq} ${await this.store.journal.head(planScope(plan.id))}`
    const cached = this.plans.get(plan.id)
    const current = cached?.version === version ? cached : await this.load(plan.id, version, by.user)
    this.plans.set(plan.id, current, current.bytes)
    const entries = current.entries.filter(
      ({ kind, id }) => kind !== 'comment' || seesThread(current, by, EventId.parse(id)),
    )
    return { title: current.title, entries }
  }

  private async load(plan: PlanId, version: string, user: UserId): Promise<Cached> {
    const text = await runPlanJob('searchable', { plan, user }, () => this.store.texts.encoded(plan))
    // Not readRecordState: a search would evict the active plans from its cache.
    const { threads, threadAudiences } = replay(
      knownEvents(await this.store.journal.outlines(planScope(plan))),
    )
    const entries = [...text.entries, ...searchableComments(threads)]
    const bytes = entries.reduce(
      (sum, entry) => sum + ENTRY_BYTES + CHAR_BYTES * entry.text.length,
      ENTRY_BYTES,
    )
    return { title: text.title, entries, threads, threadAudiences, version, bytes }
  }
}
