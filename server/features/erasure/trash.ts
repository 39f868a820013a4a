/** Erasing in deleted plans, which no other route opens. Only drafts can be deleted, so none was adopted. */
import { EventId, type PlanId } from '#shared/plan/ids.ts'
import { erasableContentOf, erasableItems, versionsFor } from '#shared/record/erasable.ts'
import { knownEvents, type PlanEventBody } from '#shared/record/events.ts'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import { trashApi, type TrashedItem } from '#shared/wire/routes/trash.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { planScope } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'
import { actAs, type Services } from '../people/authorize.ts'
import { appendEvent } from '../plans/events.ts'
import type { EventServices } from '../plans/hookTypes.ts'
import { listTrash } from '../plans/trash.ts'

async function requireTrashed(store: Store, caller: Session, plan: PlanId): Promise<void> {
  if (!(await listTrash(store, caller)).some(({ id }) => id === plan)) throw new ApiError('not-found')
}

/** What the caller may erase, newest first. */
async function findErasable(store: Store, caller: Session, plan: PlanId) {
  await requireTrashed(store, caller, plan)
  const items = erasableItems(knownEvents(await store.journal.outlines(planScope(plan))))
  return [...items.values()].toReversed().flatMap((item) => {
    const versions = versionsFor(item, caller.user, caller.role)
    const { texts } = erasableContentOf(versions)
    return versions[0] && texts.length > 0 ? { ...item, author: versions[0].author, texts } : []
  })
}

export async function listErasable(store: Store, caller: Session, plan: PlanId): Promise<TrashedItem[]> {
  return Promise.all(
    (await findErasable(store, caller, plan)).map(async ({ key, kind, author, texts }) => ({
      key,
      kind,
      author: await store.members.nameOf(author),
      texts: texts.flatMap(({ values }) => values),
    })),
  )
}

export const eraseInTrash = (
  services: EventServices,
  by: Session,
  plan: PlanId,
  key: string,
): Promise<void> =>
  actAs(services, by, mayCreatePlan, async (caller, at) => {
    const { store, plugins } = services
    const item = (await findErasable(store, caller, plan)).find((one) => one.key === key)
    if (item === undefined) throw new ApiError('not-found')
    const body: PlanEventBody = item.isWhole
      ? { kind: 'erase', event: EventId.parse(key) }
      : { kind: 'content-erased', item: key, fields: item.texts.map(({ field }) => field), files: [] }
    await appendEvent({ store, relay: null, plugins, caller, plan, at }, { body })
    await store.journal.audit(caller, at, { kind: 'plan-erasure', plan, files: [] })
  })

/** Destroys a deleted plan's text, history, record and files. */
export async function destroyPlan(store: Store, caller: Session, plan: PlanId, at: number): Promise<void> {
  const files = [...(await store.files.hashesOf(plan))]
  await store.files.removeAll(plan)
  await store.plans.purge(plan, at)
  await store.journal.audit(caller, at, { kind: 'plan-erasure', plan, files })
}

export const purgePlan = (services: Services, by: Session, plan: PlanId): Promise<void> =>
  actAs(services, by, trashApi.purge.role, async (caller, at) => {
    await requireTrashed(services.store, caller, plan)
    await destroyPlan(services.store, caller, plan, at)
  })
