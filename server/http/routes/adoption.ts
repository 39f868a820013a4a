import { currentRound } from '#shared/record/adoption/rounds.ts'
import { maySeeHistory, mayWrite } from '#shared/record/permissions.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { createAmendment } from '../../features/adoption/amendment.ts'
import { isLost, loadCopy } from '../../features/adoption/frozenPlan.ts'
import { amendedVersion, nextVersion } from '../../features/adoption/versions.ts'
import type { Deps } from '../../features/deps.ts'
import { canSeePlan } from '../../features/plans/access.ts'
import { planRow } from '../../features/plans/planRows.ts'
import { ApiError } from '../../lib/apiError.ts'
import { withReadQuota } from '../../ops/limits/readQuota.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { requireDiskQuota } from '../../features/plans/diskQuota.ts'
import type { Handle } from './router.ts'

/** Frozen texts, seals and amendments. Votes are events of the record. */
export function adoptionRoutes(handle: Handle, deps: Deps): void {
  const { store, relay, now } = deps

  handle(adoptionApi.frozen, async ({ c, by, plan, query }) => {
    const { rounds } = await readRecordState(store, plan.id)
    const current = currentRound(rounds)
    const wanted = query().round ?? current?.id
    const round = rounds.find(({ id }) => id === wanted)
    if (round === undefined) throw new ApiError('not-found')
    if (round !== current && !maySeeHistory(by.role)) throw new ApiError('not-allowed')
    if (round !== current && (await isLost(store, plan.id, round))) throw new ApiError('not-found')
    acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    return withReadQuota(deps, by.user, () => loadCopy(store, plan.id, round))
  })

  handle(adoptionApi.info, async ({ by, plan }) => {
    const next = await nextVersion(store, plan.id)
    const isVisible = next !== null && (await canSeePlan(store, by, next.id))
    const amends = await amendedVersion(store, plan)
    const isOriginalHidden = amends !== null && !(await canSeePlan(store, by, amends))
    return {
      seal: await store.frozenTexts.sealOf(plan.id),
      amends,
      ...(isOriginalHidden && { isOriginalHidden }),
      ...(amends === null && plan.amends !== null && { isRedraft: true as const }),
      amendment: isVisible ? { id: next.id, stage: next.stage } : null,
    }
  })

  handle(adoptionApi.writers, async ({ plan }) => {
    const times = await store.syncTimes.of(plan.id)
    const connected = relay.usersIn(plan.id)
    return (await store.members.list(plan.committee))
      .filter(({ role, joinedAt }) => joinedAt !== null && mayWrite(role, 'draft'))
      .map(({ id, name }) => {
        const online = connected.has(id)
        return { id, name, online, syncedAt: online ? now() : (times.get(id) ?? null) }
      })
  })

  handle(adoptionApi.amend, async ({ c, by, plan: adopted }) => {
    const storage = requireDiskQuota(deps, by)
    const { plan, created, bytes } = await createAmendment(deps, by, adopted.id)
    storage.consume(bytes)
    if (!created) c.status(200)
    return { plan: await planRow(deps, plan), created }
  })
}
