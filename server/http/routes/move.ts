import type { Context } from 'hono'
import { moveApi } from '#shared/wire/routes/move.ts'
import type { Deps } from '../../features/deps.ts'
import { sealArrivalLink } from '../../features/move/arrivalLinks.ts'
import { callOffMove, declareMove } from '../../features/move/departure.ts'
import { RECOVERY_LINK_MS } from '../../features/people/logins.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { sessionSecrets } from './auth.ts'
import type { Handle } from './router.ts'

/** Moving a committee to another server. The login routes there redeem its links. */
export function moveRoutes(handle: Handle, deps: Deps): void {
  const { store, relay, now } = deps

  const secretOf = async (c: Context, { session }: Session): Promise<string> => {
    for (const secret of sessionSecrets(deps, c))
      if ((await store.sessions.find(secret, now()))?.session === session) return secret
    throw new ApiError('signed-out')
  }

  handle(moveApi.declare, async ({ by, body }) => {
    const { to } = await body()
    if ([new URL(deps.url()).origin, ...deps.origins()].includes(to))
      throw malformed('to', 'Expected the address of another server')
    await declareMove(deps, by, to)
    relay.refresh()
  })

  handle(moveApi.callOff, ({ by }) => callOffMove(deps, by))

  handle(moveApi.createLink, async ({ c, by }) => {
    const move = await store.moves.find('departure', by.committee)
    if (move === null) throw new ApiError('not-found')
    // A whole day, because the new server judges it by its own clock, and an office computer's may be hours out.
    const expires = now() + RECOVERY_LINK_MS
    return { link: `${move.to}/arrive#${sealArrivalLink(move, await secretOf(c, by), expires)}`, expires }
  })
}
