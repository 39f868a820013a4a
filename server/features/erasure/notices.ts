import type { EventId } from '#shared/plan/ids.ts'
import type { ErasureNotices } from '#shared/wire/routes/erasure.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'

/** What was erased since the notice `after`. An unknown one, as after a restore, gives everything. */
export async function erasureNotices(store: Store, by: Session, after?: EventId): Promise<ErasureNotices> {
  const all = await store.journal.audited(by.committee, ['plan-erasure', 'anonymised', 'renamed'])
  const events = all.slice(all.findIndex(({ id }) => id === after) + 1)
  const notices: ErasureNotices = { last: events.at(-1)?.id ?? null, plans: [], people: [] }
  for (const { body } of events) {
    if (body.kind === 'anonymised') notices.people.push(body.user)
    if (body.kind === 'renamed') notices.renamed = [...(notices.renamed ?? []), body.user]
    if (body.kind !== 'plan-erasure') continue
    const { plan, files } = body
    const known = notices.plans.find((notice) => notice.plan === plan)
    if (known) known.files.push(...files)
    else if (await store.permissions.seesOrSaw(plan, by.user)) notices.plans.push({ plan, files })
  }
  return notices
}
