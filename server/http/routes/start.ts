import type { Context } from 'hono'
import { restoreApi } from '#shared/wire/routes/restore.ts'
import { startApi } from '#shared/wire/routes/start.ts'
import type { Deps } from '../../features/deps.ts'
import { redeemStartLink, requireStartLink } from '../../features/people/founding.ts'
import { requireName } from '../../features/people/names.ts'
import { ApiError } from '../../lib/apiError.ts'
import { isLocalRequest } from '../../lib/clientAddress.ts'
import type { FailedAttemptLimiter } from '../../ops/limits/failedAttemptLimiter.ts'
import type { Handle } from './router.ts'
import { signIn } from './session.ts'

/** What the chair's one-time link opens: founding the committee, or restoring a backup. */
export function startRoutes(handle: Handle, deps: Deps, guesses: FailedAttemptLimiter): void {
  const { committees } = deps.store

  const requireLink = (c: Context, token: string): Promise<void> =>
    guesses.guard(c, () => requireStartLink(deps.store, token))

  /** Once there is a committee, these routes do not exist. */
  const requireEmpty = async (c: Context, token: string): Promise<void> => {
    if (await committees.exist()) throw new ApiError('not-found')
    await requireLink(c, token)
  }

  handle(startApi.peek, async ({ c, body }) => {
    await requireLink(c, (await body()).token)
    return deps.restorer?.hasEarlierData() === true ? { isDataMissing: true as const } : {}
  })

  handle(restoreApi.list, async ({ c, body }) => {
    const { token, folder } = await body()
    await requireEmpty(c, token)
    return deps.restorer?.list(folder, isLocalRequest(c)) ?? { backups: [], canName: false }
  })

  handle(restoreApi.check, async ({ c, body }) => {
    const { token, ...choice } = await body()
    await requireEmpty(c, token)
    if (deps.restorer === undefined) throw new ApiError('not-found')
    return deps.restorer.check(choice)
  })

  handle(restoreApi.restore, async ({ c, body }) => {
    const { token, ...request } = await body()
    await requireEmpty(c, token)
    if (deps.restorer === undefined) throw new ApiError('not-found')
    // The next request is for the process that takes this one's place.
    c.header('connection', 'close')
    return deps.restorer.restore(request)
  })

  handle(startApi.redeem, async ({ c, body }) => {
    const { token, committee, chair } = await body()
    const names = { committee: requireName(committee, 'committee'), chair: requireName(chair, 'chair') }
    return signIn(deps, c, await guesses.guard(c, () => redeemStartLink(deps, token, names)))
  })
}
