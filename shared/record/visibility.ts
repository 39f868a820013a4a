import type { EventId, UserId } from '#shared/plan/ids.ts'
import { defaultAudience, mayWrite } from './permissions.ts'
import { Circle, type Role, type Stage, type ThreadAudience } from './roles.ts'
import type { BodyOf, PlanState } from './subject.ts'

export const ACCESS_REASONS = ['role', 'adopted', 'all-plans', 'shared'] as const

type Viewer = { role: Role; stage: Stage; allPlans: boolean; shared: boolean; guest?: boolean | undefined }

export const isAdopted = (stage: Stage): boolean =>
  stage === 'adopted' || stage === 'in-force' || stage === 'closed'

export const seesAllPlans = (role: Role): boolean => mayWrite(role, 'draft')

/** Why a person sees a plan of their committee, or null. Every route and socket depends on this (RULES H9). */
export function accessReason({
  role,
  stage,
  allPlans,
  shared,
  guest,
}: Viewer): (typeof ACCESS_REASONS)[number] | null {
  if (seesAllPlans(role)) return 'role'
  if (isAdopted(stage) && !guest) return 'adopted'
  if (allPlans) return 'all-plans'
  return shared ? 'shared' : null
}

/** Somebody who sees a plan. `user` is null for a file that anybody may be handed. */
export type Reader = { user: UserId | null; role: Role; guest?: boolean | undefined }

/** The command line reads the whole database. */
export const OPERATOR: Reader = { user: null, role: 'chair' }

export const isInCircle = ({ role, guest }: Reader, circle: Circle): boolean =>
  circle === 'writers' ? seesAllPlans(role) : guest !== true

/** The narrowest circle that a person is in. A guest is in none. */
export const circleOf = (person: Omit<Reader, 'user'>): Circle | undefined =>
  Circle.options.find((circle) => isInCircle({ ...person, user: null }, circle))

type ThreadState = Pick<PlanState, 'threads' | 'threadAudiences'>

export const audienceOfThread = ({ threads, threadAudiences }: ThreadState, id: EventId): ThreadAudience =>
  threads.byId.get(id)?.internal ? 'writers' : threadAudiences.early.has(id) ? 'members' : 'everyone'

/** The fields that give a comment this audience, at whatever stage it arrives. */
export const audienceFields = (audience: ThreadAudience): { internal: true } | { guests: boolean } =>
  audience === 'writers' ? { internal: true } : { guests: audience === 'everyone' }

/** Gives a comment that chooses no audience the one that the screen offers first. */
export function withDefaultAudience(comment: BodyOf<'comment'>, role: Role, stage: Stage): BodyOf<'comment'> {
  const hasChosen = comment.internal !== undefined || comment.guests === true
  return hasChosen ? comment : { ...audienceFields(defaultAudience(role, stage)), ...comment }
}

/** Whether a reader of the plan gets this thread, with its replies, edits and answers (RULES J11). */
export function seesThread(state: ThreadState, reader: Reader, id: EventId): boolean {
  const audience = audienceOfThread(state, id)
  if (audience === 'everyone' || isInCircle(reader, audience)) return true
  return audience === 'members' && state.threads.byId.get(id)?.author === reader.user
}
