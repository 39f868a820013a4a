import { mayInvite } from '#shared/record/permissions.ts'
import { serverApi } from '#shared/wire/routes/server.ts'
import type { Deps } from '../../features/deps.ts'
import { commonDestination } from '../../features/move/departure.ts'
import { ApiError } from '../../lib/apiError.ts'
import { isLocalRequest } from '../../lib/clientAddress.ts'
import { browserSessions } from './auth.ts'
import type { Handle } from './router.ts'

/** The server's identity, clock and backups. */
export function serverRoutes(handle: Handle, deps: Deps): void {
  const { clock, backups } = deps.ops

  // Public, because a clock that is far ahead signs everybody out. Only a member's device is a witness.
  handle(serverApi.status, async ({ c, query }) => {
    const sessions = await browserSessions(deps, c)
    const [device, time] = [sessions[0], query().clock]
    if (device !== undefined && time !== undefined) clock.report(device, time)
    const backup = sessions.some(({ role }) => mayInvite(role)) ? await backups.status() : undefined
    const installation = await deps.store.meta.installation()
    const isDataReplaced = (await deps.store.maintenance.isReplaced()) || undefined
    return {
      isDataReplaced,
      isEmpty: (sessions.length === 0 && !(await deps.store.committees.exist())) || undefined,
      movingTo: await commonDestination(deps.store),
      installation,
      epoch: deps.epoch,
      now: deps.now(),
      clockFault: await clock.fault(),
      backup,
      icp: deps.icp,
    }
  })

  handle(serverApi.confirmClock, () => clock.confirm())

  // The server opens the browser itself, so the page's secret never passes through this listener.
  handle(serverApi.openSettings, async ({ c }) => {
    if (deps.openSettings === undefined || !isLocalRequest(c)) throw new ApiError('not-found')
    await deps.openSettings()
  })
}
