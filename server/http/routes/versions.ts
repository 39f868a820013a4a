import { recoverFileKey } from '#shared/documents/review/stampKeys.ts'
import { MAX_VERSIONS_PER_MINUTE } from '#shared/plan/validation/limits.ts'
import { versionApi } from '#shared/wire/routes/versions.ts'
import type { Deps } from '../../features/deps.ts'
import { ChangeAuthorFinder } from '../../features/plans/changeAuthors.ts'
import { listDeletions } from '../../features/plans/deletions.ts'
import { listVersions, requireVersion, saveVersion, versionState } from '../../features/plans/history.ts'
import { LogChunks } from '../../features/plans/logChunks.ts'
import { ApiError } from '../../lib/apiError.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import { withReadQuota } from '../../ops/limits/readQuota.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import type { Handle } from './router.ts'

/** A plan's version history (RULES W15). Restoring a version is an ordinary edit by the client. */
export function versionRoutes(handle: Handle, deps: Deps): void {
  const { store, now } = deps
  const rate = new RateLimiter(MAX_VERSIONS_PER_MINUTE, now)

  handle(versionApi.list, ({ plan }) => listVersions(store, plan.id))

  handle(versionApi.authors, async ({ by, plan }) => (by.guest ? [] : store.clientIds.authors(plan.id)))

  const log = new LogChunks(store)
  handle(versionApi.deletions, async ({ c, by, plan, body }) => {
    acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    return listDeletions(store, log, { plan: plan.id, user: by.user }, await body())
  })

  const authors = new ChangeAuthorFinder(store, log)
  handle(versionApi.trace, async ({ by, plan, body }) => authors.find(plan.id, by, await body()))

  handle(versionApi.get, async ({ c, by, plan, params }) => {
    acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    const row = await requireVersion(store, plan.id, params().seq)
    const bytes = await versionState(store, plan.id, row.seq, by.user)
    const state = await withReadQuota(deps, by.user, () => Buffer.from(bytes).toString('base64'))
    return { ...row, state }
  })

  handle(versionApi.stampKey, async ({ plan, query }) => ({
    key: recoverFileKey(plan.id, await store.meta.stampSecret(plan.committee), query().sender),
  }))

  handle(versionApi.save, async ({ by, plan, body }) => {
    if (!rate.allows(by.user)) throw new ApiError('too-many')
    const seq = await saveVersion(deps, by, plan.id, await body())
    return requireVersion(store, plan.id, seq)
  })
}
