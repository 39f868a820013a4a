import { hash } from 'node:crypto'
import type { PlanId } from '#shared/plan/ids.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { workerModule } from '../../../lib/workers/jobs.ts'
import { withReadQuota } from '../../../ops/limits/readQuota.ts'
import type { Feed } from '../../../store/people/calendarFeeds.ts'
import { planScope } from '../../../store/record/journal.ts'
import { readRecordState } from '../../../store/record/recordState.ts'
import type { Store } from '../../../store/store.ts'
import { adoptedVersions, isInForce, upToVersionInForce } from '../../../features/adoption/versions.ts'
import type { Deps } from '../../../features/deps.ts'
import { knownMembers } from '../../../features/people/renaming.ts'
import { isTracked, loadBaseline, seesEveryVersion } from '../progress/loadProgress.ts'
import type * as FeedJob from './feedJob.ts'

const runJob = workerModule<typeof FeedJob>(new URL('./feedJob.ts', import.meta.url), { deadlineMs: 60_000 })

type OpenedFeed = { plans: PlanId[]; etag: string; render: () => Promise<string> }

async function plansOf(store: Store, { plan, user, committee }: Feed): Promise<PlanId[]> {
  if (plan !== null) {
    if (!(await seesEveryVersion(store, plan, user))) throw new ApiError('not-found')
    return [plan]
  }
  const visible: PlanId[] = []
  for (const one of await store.plans.list(committee))
    if (
      isTracked(one) &&
      !one.amends &&
      (await isInForce(store, one)) &&
      (await seesEveryVersion(store, one.id, user))
    )
      visible.push(one.id)
  return visible
}

/** Changes with the text, the record and every adopted amendment. */
const revisionOf = async (store: Store, id: PlanId): Promise<number[]> => [
  await store.log.head(id),
  await store.journal.head(planScope(id)),
  (await upToVersionInForce(store, await adoptedVersions(store, id))).length,
]

/** Checks the owner's access and computes the ETag without reading any text. Throws ApiError. */
export async function openFeed(deps: Deps, feed: Feed): Promise<OpenedFeed> {
  const { store } = deps
  const { user } = feed
  const plans = await plansOf(store, feed)
  const now = new Date(deps.now())
  const options = {
    roster: await knownMembers(store, feed.committee),
    person: feed.plan === null ? { id: user, calendarName: `${feed.committeeName} · ${feed.name}` } : null,
    url: deps.url(),
  }
  const revisions = await Promise.all(plans.map((id) => revisionOf(store, id)))
  // The current month decides the dates of a draft that names no year.
  const inputs = [deps.epoch, plans, revisions, options, now.toISOString().slice(0, 7)]

  const loadSource = async (id: PlanId): Promise<FeedJob.FeedSource> => {
    const baseline = await withReadQuota(deps, user, () => loadBaseline(store, id))
    const state = (await readRecordState(store, id)).progress
    return baseline ? { state, baseline } : { state, id, draft: await store.texts.encoded(id) }
  }
  const load = async () => ({ ...options, now, sources: await Promise.all(plans.map(loadSource)) })
  const [plan] = plans
  return {
    plans,
    etag: `"${hash('sha256', JSON.stringify(inputs), 'base64url')}"`,
    // An empty calendar needs no worker.
    render: async () =>
      plan
        ? runJob('renderFeed', { plan, user }, load)
        : (await import('./feedJob.ts')).renderFeed(await load()),
  }
}
