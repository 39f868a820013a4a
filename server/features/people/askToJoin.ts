/** The visitor's side of a request to be let in (RULES H11). */
import { randomInt } from 'node:crypto'
import { JOIN_REQUEST_MS, MAX_WAITING_REQUESTS } from '#shared/plan/validation/limits.ts'
import type { AskBody } from '#shared/wire/routes/joinRequests.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Invite } from '../../store/people/invites.ts'
import type { JoinRequest } from '../../store/people/joinRequests.ts'
import { randomId } from '../../store/secrets.ts'
import type { Store } from '../../store/store.ts'
import type { Services } from './authorize.ts'
import { findByName } from './names.ts'

/** A shorter part of a name, such as 工会, says too little. */
const MIN_PARTIAL_NAME = 4

type Target = Pick<JoinRequest, 'committee' | 'plan' | 'invite'>

/** Null if there is no such plan or committee. */
async function findTarget(store: Store, body: AskBody, invite: Invite | null): Promise<Target | null> {
  if (invite !== null) return { committee: invite.committee, plan: invite.plan, invite: invite.id }
  if (body.plan !== undefined) {
    const plan = await store.plans.find(body.plan)
    return plan && { committee: plan.committee, plan: plan.id, invite: null }
  }
  const committees = await store.committees.list()
  const typed = body.committee
  if (committees.length > 1 && typed === undefined) throw new ApiError('committee-required')
  const similar = committees.filter(
    ({ name }) =>
      committees.length === 1 || (typed && typed.length >= MIN_PARTIAL_NAME && name.includes(typed)),
  )
  const found = findByName(committees, typed ?? '') ?? (similar.length === 1 ? similar[0] : undefined)
  return found === undefined ? null : { committee: found.id, plan: null, invite: null }
}

const newCode = (): string => String(randomInt(1000, 10_000))

/** A request that reaches nobody gets the same answer and waits forever, so that asking reveals nothing. */
export async function askToJoin(
  { store, now }: Services,
  body: AskBody,
  { invite, device }: { invite: Invite | null; device: string },
): Promise<{ token: string; code: string }> {
  const token = randomId()
  const target = await findTarget(store, body, invite)
  if (target === null) return { token, code: newCode() }
  const { committee } = target
  return store.transaction(
    async () => {
      const at = now()
      const waiting = await store.joinRequests.waiting(committee, at)
      const alike = waiting.filter((other) => (other.invite === null) === (invite === null))
      if (alike.length >= MAX_WAITING_REQUESTS) throw new ApiError('too-many')
      const taken = new Set(waiting.map(({ code }) => code))
      let code = newCode()
      while (taken.has(code)) code = newCode()
      const times = { created_at: at, expires: at + JOIN_REQUEST_MS }
      await store.joinRequests.add(token, { ...target, ...times, name: body.name, code, device })
      return { token, code }
    },
    { committee },
  )
}

/** Uses up an approved request and returns the new session's secret. */
export async function pollRequest(
  { store, now }: Services,
  token: string,
): Promise<'waiting' | 'declined' | { secret: string }> {
  const request = await store.joinRequests.find(token, now())
  if (!request?.decided_by) return 'waiting'
  const { committee } = request
  return store.transaction(
    async () => {
      const user = (await store.joinRequests.find(token, now()))?.member
      if (!user) return 'declined'
      await store.joinRequests.remove(token)
      return { secret: await store.sessions.create(user, committee, now()) }
    },
    { committee },
  )
}
