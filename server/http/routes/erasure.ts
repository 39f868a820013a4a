import { erasureApi } from '#shared/wire/routes/erasure.ts'
import type { Deps } from '../../features/deps.ts'
import { anonymise, listFormerMembers } from '../../features/erasure/anonymise.ts'
import { erasureNotices } from '../../features/erasure/notices.ts'
import type { Handle } from './router.ts'

/** Anonymising, and what devices must forget. Content is erased by a plan's events. */
export function erasureRoutes(handle: Handle, deps: Deps): void {
  const { store, ops } = deps

  handle(erasureApi.notices, ({ by, query }) => erasureNotices(store, by, query().after))

  handle(erasureApi.former, ({ by }) => listFormerMembers(store, by.committee))

  handle(erasureApi.anonymise, async ({ by, params }) => {
    await anonymise(deps, by, params().user)
    await store.maintenance.checkpoint().catch(ops.fault)
  })
}
