import { trashApi, type TrashRow } from '#shared/wire/routes/trash.ts'
import type { Deps } from '../../features/deps.ts'
import { eraseInTrash, listErasable, purgePlan } from '../../features/erasure/trash.ts'
import { planRow } from '../../features/plans/planRows.ts'
import { listTrash, restorePlan } from '../../features/plans/trash.ts'
import type { Handle } from './router.ts'

export function trashRoutes(handle: Handle, deps: Deps): void {
  handle(trashApi.list, async ({ by }) => {
    const rows: TrashRow[] = []
    for (const plan of await listTrash(deps.store, by))
      rows.push({ ...(await planRow(deps, plan)), deletedAt: plan.deletedAt })
    return rows
  })

  handle(trashApi.restore, async ({ by, params }) => planRow(deps, await restorePlan(deps, by, params().id)))

  handle(trashApi.erasable, ({ by, params }) => listErasable(deps.store, by, params().id))

  const overwrite = (): Promise<void> => deps.store.maintenance.checkpoint().catch(deps.ops.fault)

  handle(trashApi.erase, async ({ by, params, body }) => {
    await eraseInTrash(deps, by, params().id, (await body()).item)
    await overwrite()
  })

  handle(trashApi.purge, async ({ by, params }) => {
    await purgePlan(deps, by, params().id)
    await overwrite()
  })
}
