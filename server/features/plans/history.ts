import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { maySeeHistory, mayWrite } from '#shared/record/permissions.ts'
import type { KeepVersionBody, VersionRow } from '#shared/wire/history.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import { unpackSnapshot } from '../../store/text/snapshot.ts'
import type { Services } from '../people/authorize.ts'
import { requireName } from '../people/names.ts'
import { actOnPlan } from './access.ts'

/** A plan's versions with their authors' names, newest first. */
export async function listVersions(store: Store, plan: PlanId): Promise<VersionRow[]> {
  const versions = await store.versions.list(plan)
  for (const [index, version] of versions.entries())
    version.writers ??= await store.log.writers(plan, versions[index + 1]?.upto ?? 0, version.upto)
  const names = await store.members.namesOf(
    versions.flatMap(({ author, writers }) => [author ?? [], writers ?? []].flat()),
  )
  const nameOf = (user: UserId): string => names.get(user) ?? ''
  return versions.map(({ upto, kind, name, author, writers, at }) => ({
    seq: upto,
    kind,
    name,
    author: author && nameOf(author),
    writers: (writers ?? []).map(nameOf),
    at,
  }))
}

/** A listed version, or else any earlier text of the log, under the name of whoever changed it next. */
export async function requireVersion(store: Store, plan: PlanId, seq: number): Promise<VersionRow> {
  const version = (await listVersions(store, plan)).find((row) => row.seq === seq)
  if (version !== undefined) return version
  const [[author], at] = [await store.log.authorsOf(plan, seq, seq + 1), await store.log.timeOf(plan, seq)]
  if (author === undefined || at === null) throw new ApiError('not-found')
  return { seq, kind: 'deletion', name: null, author: await store.members.nameOf(author), writers: [], at }
}

/** A version's text as one Yjs update. */
export async function versionState(
  store: Store,
  plan: PlanId,
  seq: number,
  user: UserId,
): Promise<Uint8Array> {
  const stored = await store.versions.state(plan, seq)
  return stored === null ? store.texts.state(plan, seq, user) : unpackSnapshot(stored).state()
}

/** Saves the current text as a version, or names an existing one. Returns its log position. */
export function saveVersion(
  services: Services,
  by: Session,
  id: PlanId,
  body: KeepVersionBody,
): Promise<number> {
  const { store } = services
  return actOnPlan(services, by, id, async ({ user: author, role }, plan) => {
    if (!maySeeHistory(role)) throw new ApiError('not-allowed')
    if (body.kind !== 'named') {
      if (!mayWrite(role, plan.stage)) throw new ApiError('plan-frozen')
      await store.versions.save(id, plan.seq, { kind: body.kind, author })
      return plan.seq
    }
    const { seq } = body.seq === undefined ? plan : await requireVersion(store, id, body.seq)
    await store.versions.save(id, seq, { kind: 'named', name: requireName(body.name), author })
    return seq
  })
}
