import { circleOf } from '#shared/record/visibility.ts'
import { peopleNamedTo } from '#shared/record/withholding.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import type { Deps } from '../../features/deps.ts'
import {
  addToRoster,
  changeRole,
  handOverChair,
  removeMember,
  undoClaim,
} from '../../features/people/membership.ts'
import { requireName } from '../../features/people/names.ts'
import { renameCommittee, renameMember, withFormerNames } from '../../features/people/renaming.ts'
import { programsIn } from '../../features/plans/planTokens.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Handle } from './router.ts'

/** Members, roles and the roster of unclaimed names. Changes reach open sockets at once (RULES H3). */
export function memberRoutes(handle: Handle, deps: Deps): void {
  const { store, relay } = deps

  const disconnect = (sessions: readonly string[]): void => {
    for (const session of sessions) relay.endSession(session)
    relay.refresh()
  }

  handle(memberApi.list, async ({ by }) => {
    const rows = await store.members.listWithGuests(by.committee)
    return withFormerNames(store, by.committee, by.guest ? rows.filter(({ id }) => id === by.user) : rows)
  })

  handle(memberApi.names, async ({ by, plan }) => {
    const state = await readRecordState(store, plan.id)
    const named = by.guest ? peopleNamedTo(state, by) : null
    const people = await store.members.listWithGuests(by.committee)
    const programs = await programsIn(store, state, people)
    return [
      ...people.map((row) => ({ id: row.id, name: row.name, circle: by.guest ? undefined : circleOf(row) })),
      ...programs.map((row) => ({ ...row, program: true as const })),
    ].filter(({ id }) => named?.has(id) ?? true)
  })

  handle(memberApi.changeRole, async ({ by, params, body }) => {
    const { role } = await body()
    const member = await changeRole(deps, by, params().user, role)
    relay.refresh()
    return member
  })

  handle(memberApi.rename, async ({ by, params, body }) =>
    renameMember(deps, by, params().user, requireName((await body()).name)),
  )

  handle(memberApi.renameCommittee, async ({ by, body }) =>
    renameCommittee(deps, by, requireName((await body()).name)),
  )

  handle(memberApi.handOver, async ({ by, params }) => {
    await handOverChair(deps, by, params().user)
    relay.refresh()
  })

  handle(memberApi.remove, async ({ by, params }) => {
    disconnect(await removeMember(deps, by, params().user))
  })

  handle(memberApi.addToRoster, async ({ by, body }) => {
    const { names, role } = await body()
    return addToRoster(
      deps,
      by,
      names.map((name, index) => requireName(name, `names.${index}`)),
      role,
    )
  })

  handle(memberApi.unclaim, async ({ by, params }) => {
    const { entry, ended } = await undoClaim(deps, by, params().user)
    disconnect(ended)
    return entry
  })
}
