/** The old server's part of a planned move (RULES O10). */
import type { CommitteeId } from '#shared/plan/ids.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { randomId } from '../../store/secrets.ts'
import type { Store } from '../../store/store.ts'
import { actAs, type Services } from '../people/authorize.ts'

/** Repeating it changes nothing, so that a copy of the data which was taken meanwhile stays good. */
export const declareMove = (services: Services, by: Session, to: string): Promise<void> =>
  actAs(services, by, mayInvite, async ({ committee }, at) => {
    const { moves, permissions } = services.store
    if ((await moves.find('departure', committee))?.to === to) return
    await moves.save('departure', { committee, to, at, key: randomId(), used: {} })
    await permissions.noteChange()
  })

export const callOffMove = (services: Services, by: Session): Promise<void> =>
  actAs(services, by, mayInvite, async ({ committee }) => {
    await services.store.moves.removeDeparture(committee)
    await services.store.permissions.noteChange()
  })

/** Throws 'moving', with the new address. */
export async function requireStaying({ moves }: Store, committee: CommitteeId): Promise<void> {
  const move = await moves.find('departure', committee)
  if (move !== null) throw new ApiError('moving', { fields: { movingTo: move.to } })
}

/**
 * Runs a write unless the committee is moving. It looks again afterwards, since a move may have been declared while
 * the request's body arrived. So whatever is acknowledged was stored before the move, and is in every copy that has it.
 */
export async function unlessMoving<T>(
  store: Store,
  committee: CommitteeId,
  write: () => Promise<T>,
): Promise<T> {
  await requireStaying(store, committee)
  const result = await write()
  await requireStaying(store, committee)
  return result
}

/** The address that all of this server's committees are moving to, if there is one. A visitor may be told it. */
export async function commonDestination({ moves, committees }: Store): Promise<string | undefined> {
  const departures = await moves.list('departure')
  const to = departures[0]?.to
  if (to === undefined) return undefined
  return departures.filter((move) => move.to === to).length === (await committees.list()).length
    ? to
    : undefined
}
