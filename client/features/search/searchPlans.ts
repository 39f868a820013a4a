import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { knownEvents } from '#shared/record/events.ts'
import { reducePending, replay } from '#shared/record/reduce.ts'
import { searchableComments, searchableText } from '#shared/record/search/entries.ts'
import { findMatches, parseQuery } from '#shared/record/search/match.ts'
import { type PlanMatches, searchApi, type SearchResults } from '#shared/wire/routes/search.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { loadRecord } from '../../sync/record/recordStore.ts'
import type { HomePlans } from '../../sync/plans/homePlans.ts'
import { readStored } from '../../sync/holdings/storedText.ts'
import { knownPlans } from '../../sync/storage/deviceIndex.ts'
import { docOf, mergeAll } from '../../sync/yjs/updates.ts'

async function searchStoredPlan(user: UserId, plan: PlanId, query: string): Promise<PlanMatches[]> {
  const { rows } = await readStored(user, plan)
  if (rows.length === 0) throw new Error(`no local text for plan ${plan}`)
  const doc = docOf(mergeAll(rows.map(({ update }) => update)))
  const { title, entries } = searchableText(doc)
  doc.destroy()
  const { events, waiting } = await loadRecord(user, plan)
  const pending = waiting.filter(({ refused }) => refused === null)
  const { threads } = reducePending(replay(knownEvents(events)), user, pending)
  const matches = findMatches([...entries, ...searchableComments(threads)], parseQuery(query))
  return matches === null ? [] : [{ plan, title, ...matches }]
}

async function searchDevice(user: UserId, plans: readonly PlanId[], query: string): Promise<SearchResults> {
  const results: SearchResults = { plans: [], skipped: 0 }
  for (const plan of plans) {
    try {
      results.plans.push(...(await searchStoredPlan(user, plan, query)))
    } catch (cause) {
      console.warn('search:', cause)
      results.skipped += 1
    }
  }
  return results
}

const searchServer = (query: string, limit: number): Promise<SearchResults | null> =>
  call(searchApi.find, { body: { query, limit } }).catch((error: unknown) => {
    if (error instanceof NetworkError) return null
    throw error
  })

/** Searches the server and local unsynced work or, offline, all plans on the device. */
export async function searchPlans(
  user: UserId,
  home: HomePlans,
  query: string,
  limit: number,
): Promise<SearchResults & { offline: boolean }> {
  const remote = home.fresh ? await searchServer(query, limit) : null
  if (remote === null) {
    const stored = (await knownPlans(user))
      .toSorted((a, b) => b.openedAt - a.openedAt)
      .map(({ plan }) => plan)
    return { ...(await searchDevice(user, stored, query)), offline: true }
  }
  const found = new Set(remote.plans.map(({ plan }) => plan))
  const ahead = home.plans.filter(({ id, work }) => work.edits > 0 && !found.has(id)).map(({ id }) => id)
  const local = await searchDevice(user, ahead, query)
  return {
    ...remote,
    plans: [...local.plans, ...remote.plans],
    skipped: remote.skipped + local.skipped,
    offline: false,
  }
}
