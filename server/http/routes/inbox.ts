import type { PlanId } from '#shared/plan/ids.ts'
import { tasksFor } from '#shared/record/inbox.ts'
import { isAdopted, seesAllPlans } from '#shared/record/visibility.ts'
import { stateFor } from '#shared/record/withholding.ts'
import { pageOf } from '#shared/wire/paging.ts'
import { inboxApi, type InboxItem, urgency } from '#shared/wire/routes/inbox.ts'
import type { Deps } from '../../features/deps.ts'
import { visiblePlans } from '../../features/plans/access.ts'
import { planTitleOf } from '../../features/plans/planRows.ts'
import type { ServerPlugin } from '../../plugins/types.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Handle } from './router.ts'

/** What waits for the caller, in the plans they see. */
export function inboxRoutes(handle: Handle, deps: Deps<ServerPlugin>): void {
  const { store, now } = deps

  const hasObjections = async (plan: PlanId): Promise<boolean> =>
    (await store.journal.all(planScope(plan), ['objection'])).length > 0

  handle(inboxApi.list, async ({ by, query }) => {
    const items: InboxItem[] = []
    const added = seesAllPlans(by.role)
      ? await Promise.all(deps.plugins.flatMap(({ tasks }) => tasks?.(store, by.committee) ?? []))
      : []
    for (const plan of await visiblePlans(store, by)) {
      for (const task of added.flatMap((tasks) => tasks.get(plan.id) ?? []))
        items.push({ plan: plan.id, title: await planTitleOf(deps, plan), task })
      // Replaying years of adopted plans would evict the active ones from the state cache.
      if (isAdopted(plan.stage) && !(by.role === 'chair' && (await hasObjections(plan.id)))) continue
      const state = stateFor(await readRecordState(store, plan.id), by)
      for (const task of tasksFor(state, { ...by, at: now() }))
        items.push({ plan: plan.id, title: await planTitleOf(deps, plan), task })
    }
    const paging = query()
    const page = pageOf(paging.limit ? items.toSorted((a, b) => urgency(b) - urgency(a)) : items, paging)
    for (const item of page)
      if ('author' in item.task) item.authorName = await store.members.nameOf(item.task.author)
    return page
  })
}
