import { withConflicts } from '#shared/record/conflicts.ts'
import { nextStep } from '#shared/record/nextStep.ts'
import { maySeeHistory, mayWrite } from '#shared/record/permissions.ts'
import { pageOf } from '#shared/wire/paging.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { typedPlanApi } from '#shared/wire/routes/typedPlan.ts'
import { amendedVersion, nextVersion } from '../../features/adoption/versions.ts'
import type { Deps } from '../../features/deps.ts'
import { visiblePlans } from '../../features/plans/access.ts'
import { loadFindings } from '../../features/plans/findings.ts'
import { createStoredPlan, deletePlan } from '../../features/plans/lifecycle.ts'
import { planRow, planRows, summaryOf, typedPlanAt } from '../../features/plans/planRows.ts'
import { runPlanJob } from '../../features/plans/runPlanJob.ts'
import { audienceOf } from '../../features/plans/sharing.ts'
import { ApiError, refusedWith } from '../../lib/apiError.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { requireDiskQuota } from '../../features/plans/diskQuota.ts'
import type { Handle } from './router.ts'

/** Listing, creating, reading and deleting plans. */
export function planRoutes(handle: Handle, deps: Deps): void {
  const { store, relay } = deps

  handle(planApi.list, async ({ by, query }) =>
    planRows(deps, pageOf(await visiblePlans(store, by), query())),
  )

  handle(planApi.recent, async ({ by, query }) => {
    const { limit = Infinity } = query()
    const { listed = [], unlisted = [] } = Object.groupBy(await visiblePlans(store, by), ({ stage }, index) =>
      index < limit || stage === 'consultation' || stage === 'ballot' ? 'listed' : 'unlisted',
    )
    return { plans: await planRows(deps, listed), unlisted: unlisted.map(({ id }) => id) }
  })

  handle(planApi.create, async ({ c, by, body }) => {
    const input = await body()
    const storage = requireDiskQuota(deps, by)
    // Reserving quota bounds the request bodies that can wait for a worker.
    storage.consume(input.first.length)
    const first = await runPlanJob(
      'validateFirst',
      { plan: input.id, user: by.user },
      () => input.first,
    ).finally(() => storage.consume(-input.first.length))
    if (first.kind !== 'new')
      throw refusedWith(first.kind === 'refused' ? first.code : 'malformed', {
        field: 'first',
        reason: 'Expected a whole, non-empty Yjs update in base64',
      })
    const { plan, created } = await createStoredPlan(deps, by, input.id, first, input.versionName)
    if (created) storage.consume(first.update.byteLength)
    if (!created) c.status(200)
    return { plan: await planRow(deps, plan), created }
  })

  handle(planApi.get, ({ plan }) => planRow(deps, plan))

  handle(planApi.standing, async ({ by, plan }) => {
    const now = deps.now()
    const { period, isEmpty } = await summaryOf(deps, plan)
    const audience =
      plan.stage === 'consultation' && mayWrite(by.role, 'draft') ? await audienceOf(store, plan) : undefined
    const amendment = await nextVersion(store, plan.id)
    const isVisible =
      amendment !== null && (await visiblePlans(store, by)).some(({ id }) => id === amendment.id)
    const isAmendment = (await amendedVersion(store, plan)) !== null
    return nextStep(await readRecordState(store, plan.id), by, now, {
      isEmpty,
      isSummary: plan.summary !== null,
      isAmendment,
      isRedraft: plan.amends !== null && !isAmendment,
      amendment: isVisible ? amendment.stage : undefined,
      audience: audience?.filter(({ via }) => via !== null).map(({ id }) => id),
      period,
      month: new Date(now).toISOString().slice(0, 7),
    })
  })

  handle(planApi.remove, async ({ by, plan }) => {
    await deletePlan(deps, by, plan.id)
    relay.refresh()
  })

  handle(typedPlanApi.get, async ({ by, plan, query }) => {
    const seq = query().at ?? plan.seq
    if (seq > plan.seq) throw new ApiError('not-found')
    if (seq < plan.seq && !maySeeHistory(by.role)) throw new ApiError('not-allowed')
    const typed = await typedPlanAt(deps, plan.id, seq, by.user)
    // Events have no log position, so only the current text is marked.
    const isMarked = seq === plan.seq && maySeeHistory(by.role)
    const open = isMarked ? [...(await readRecordState(store, plan.id)).conflicts.values()] : []
    const conflicts =
      open.length === 0
        ? open
        : await runPlanJob('presentConflicts', { plan: plan.id, user: by.user }, async () => ({
            text: await store.texts.encoded(plan.id, seq),
            open,
          }))
    return { id: plan.id, seq, plan: withConflicts(typed, conflicts) }
  })

  handle(typedPlanApi.findings, async ({ by, plan }) => ({
    seq: plan.seq,
    findings: await loadFindings(store, by, plan),
  }))
}
