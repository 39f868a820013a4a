/** What was revoked, removed or erased stays so through a restore (RULES O3). It works on the staged backup. */
import type { CommitteeId } from '#shared/plan/ids.ts'
import { isBelow } from '#shared/record/roles.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import type { StagedBackup } from '../../store/backup/restore.ts'
import type { Withdrawal } from '../../store/backup/withdrawals.ts'
import { includedWorkOf } from '../../store/federation/submissions.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import { EMPTY_UPDATE } from '../../store/text/plans.ts'
import { RECOVERY_SESSION } from '../../store/text/updateLog.ts'
import { eraseName, listFormerMembers } from '../erasure/anonymise.ts'
import { destroyPlan } from '../erasure/trash.ts'
import { revokeAllApiTokens } from '../people/apiTokens.ts'
import { isJoinedChair } from '../people/chairs.ts'
import { appointChair, deactivate } from '../people/membership.ts'
import { repeatInRecord } from './repeatInRecord.ts'

/** `by` gives the author of what is repeated: like the operator's, it is no member. */
type Context = { store: Store; at: number; by: () => Promise<Session> }
type Of<Kind extends Withdrawal['kind']> = Extract<Withdrawal, { kind: Kind }>

async function repeatForPerson(
  { store, at, by }: Context,
  one: Of<'share' | 'role' | 'removal' | 'successor'>,
): Promise<void> {
  const { members, shares, journal } = store
  const { committee, user } = one
  const member = await members.find(committee, user)
  if (one.kind === 'successor') {
    if (!(await members.list(committee)).some(isJoinedChair))
      await appointChair(store, committee, member ?? one.name, at)
  } else if (member === null) return
  else if (one.kind === 'removal')
    await deactivate({ store, now: () => at, relay: null, plugins: [] }, await by(), user, at)
  else if (one.kind === 'share') {
    await (one.plan === null ? shares.setAllPlans(committee, user, false) : shares.remove(one.plan, [user]))
    await journal.audit(await by(), at, { kind: 'access', plan: one.plan, users: [user], granted: false })
  } else if (isBelow(one.role, member.role)) {
    await members.setRole(committee, user, one.role)
    await members.setGuest(committee, user, member.guest === true)
    await journal.audit(await by(), at, { kind: 'role', user, role: one.role })
  }
}

async function repeatDeletion(
  { store, at, by }: Context,
  { committee, plan, isPurged }: Of<'deletion'>,
): Promise<void> {
  const { plans, journal } = store
  // An empty plan takes the place of one that the backup lacks, so that no device uploads it again.
  if (isPurged && !(await plans.isIdTaken(plan))) {
    const author = (await by()).user
    await plans.create({ id: plan, committee, author, session: RECOVERY_SESSION, first: EMPTY_UPDATE, at })
  }
  const live = await plans.find(plan)
  if (live !== null) {
    // Only another branch of the history can have adopted it.
    if (isAdopted(live.stage)) return
    await plans.remove(plan, at)
    await journal.audit(await by(), at, { kind: 'plan-deleted', plan })
  }
  if (!isPurged || !(await plans.listDeleted(committee)).some(({ id }) => id === plan)) return
  await plans.setStage(plan, 'draft')
  await destroyPlan(store, await by(), plan, at)
}

async function repeat(context: Context, one: Withdrawal): Promise<void> {
  const { store, at, by } = context
  const { committee } = one
  switch (one.kind) {
    case 'record':
      return repeatInRecord(
        { store, relay: null, plugins: [], caller: await by(), plan: one.plan, at },
        one.events,
      )
    case 'session':
      return store.sessions.end(one.id)
    case 'arrival': {
      const move = await store.moves.find('arrival', committee)
      if (move?.key !== one.move.key) return undefined
      return store.moves.save('arrival', { ...move, used: { ...move.used, ...one.move.used } })
    }
    case 'feed':
      return store.calendarFeeds.remove(one)
    case 'robot':
      return store.robots.remove(committee)
    case 'template':
      return one.isDeleted ? store.templates.remove(one.id) : store.templates.setShared(one.id, false)
    case 'anonymisation': {
      const person = (await listFormerMembers(store, committee)).people.find(({ id }) => id === one.user)
      return person && eraseName(store, await by(), person, at)
    }
    case 'deletion':
      return repeatDeletion(context, one)
    case 'submission':
      await store.submissions.remove(one.plan)
      return store.journal.audit(await by(), at, { kind: 'submission', plan: one.plan, year: null })
    case 'inclusion': {
      const included = includedWorkOf(await store.submissions.ofPlan(one.plan))
      return store.submissions.includeWork(
        one.plan,
        one.consents.filter((consent) => included.has(consent)),
      )
    }
    case 'affiliation':
      await store.federations.leave(committee)
      return store.journal.audit(await by(), at, {
        kind: 'affiliation',
        federation: one.federation,
        joined: false,
      })
    default:
      return repeatForPerson(context, one)
  }
}

/** Revokes every link and token, and repeats the withdrawals. Returns how many tokens worked. It can be run again. */
export async function keepWithdrawn(
  store: Store,
  { withdrawals, damage }: Pick<StagedBackup, 'withdrawals' | 'damage'>,
  at: number,
): Promise<number> {
  const tokens = await revokeAllApiTokens(store, at)
  await store.transaction(() => store.openLinks.revokeAll(at))
  let author: Pick<Session, 'user' | 'name'> | undefined
  const authorIn = async (committee: CommitteeId): Promise<Session> => {
    author ??= await store.invites.createAuthor('Gongni', at)
    return { ...author, committee, committeeName: '', session: RECOVERY_SESSION, role: 'chair' }
  }
  for (const one of withdrawals) {
    const before = author
    await store
      .transaction(() => repeat({ store, at, by: () => authorIn(one.committee) }, one))
      .catch((cause: unknown) => {
        // A backup that was accepted with its damage must still be restored.
        if (damage === null) throw cause
        author = before
      })
  }
  return tokens
}
