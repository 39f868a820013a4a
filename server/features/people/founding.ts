import { ApiError } from '../../lib/apiError.ts'
import type { LoginTarget } from '../../store/people/loginLinks.ts'
import type { Store } from '../../store/store.ts'
import type { Services } from './authorize.ts'

type Names = { committee: string; chair: string }

/** Creates the committee and its first chair, in the caller's transaction. */
export async function createCommittee(store: Store, names: Names, at: number): Promise<LoginTarget> {
  const committee = await store.committees.create(names.committee, at)
  const { id: user } = await store.members.add(committee, { name: names.chair, role: 'chair' }, at)
  await store.journal.audit({ committee, user }, at, { kind: 'founded', ...names })
  return { committee, user }
}

/** Throws ApiError unless the installation is empty and this is its start link. */
export async function requireStartLink({ committees, startLinks }: Store, token: string): Promise<void> {
  const status = (await committees.exist()) ? 'link-used' : await startLinks.status(token)
  if (status !== 'ok') throw new ApiError(status)
}

/** Uses the start link to found the committee. Returns the secret of the chair's new session. */
export function redeemStartLink({ store, now }: Services, token: string, names: Names): Promise<string> {
  return store.transaction(async () => {
    const status = await store.startLinks.status(token)
    if (status !== 'ok') throw new ApiError(status)
    // Another process may have founded one since the link was made.
    if (await store.committees.exist()) throw new ApiError('link-used')
    await store.startLinks.markUsed(token, now())
    const { committee, user } = await createCommittee(store, names, now())
    return store.sessions.create(user, committee, now())
  })
}
