/** When the group is told what. Moments are derived from the record, so a crash loses none and none outlives its cause. */
import { DAY_MS, HOUR_MS } from '#shared/plan/calendar/durations.ts'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { currentRound, type Round } from '#shared/record/adoption/rounds.ts'
import type { Consultation } from '#shared/record/consultation.ts'
import { isYearOpen } from '#shared/record/progress.ts'
import { announcementKey } from '#shared/record/reminders/text.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { isInForce, nextVersion } from '../../features/adoption/versions.ts'
import { isTracked } from '../year/progress/loadProgress.ts'
import { eveningBefore, isNight, localTime, nextMorning, startOfMonth } from './localTime.ts'

/** How long news is worth posting. */
const NEWS_MS = 7 * DAY_MS
/** Outlasts the holidays at the start of October. */
const MONTHLY_MS = 10 * DAY_MS
/** The least time between an opening and its last call, and between a night's end and a deadline. */
const MIN_GAP_MS = HOUR_MS / 2

type Period = { key: string; from: number; until: number }

type Subject =
  | { kind: 'consultation'; lastDay: string | null; isClosing: boolean }
  | { kind: 'vote'; closesAt: number | null; isClosing: boolean }
  | { kind: 'vote-announced'; opensAt: number }
  | { kind: 'meeting-vote' }
  | { kind: 'adopted'; date: string }
  | { kind: 'monthly'; today: string }

/** A reminder, which is current from `from` until just before `until`. */
export type Moment = Period & Subject & { plan: PlanRecord }

export const isWithinPeriod = ({ from, until }: Period, at: number): boolean => from <= at && at < until

/** A day before the deadline, or for the last third of a short period; earlier if the night would swallow it. */
function lastCall(opensAt: number, closesAt: number, timeZone: string): number | null {
  const ideal = closesAt - Math.min(DAY_MS, Math.round((closesAt - opensAt) / 3))
  const morning = nextMorning(ideal, timeZone)
  const at = isNight(ideal, timeZone) && morning + MIN_GAP_MS > closesAt ? eveningBefore(morning) : ideal
  return at - opensAt >= MIN_GAP_MS ? at : null
}

/** The opening, and the last call that supersedes it. */
function openingAndClosing(
  key: string,
  from: number,
  closesAt: number | null,
  timeZone: string,
): (Period & { isClosing: boolean })[] {
  const call = closesAt === null ? null : lastCall(from, closesAt, timeZone)
  const opening = {
    key,
    from,
    until: Math.min(from + NEWS_MS, call ?? closesAt ?? Infinity),
    isClosing: false,
  }
  return call === null || closesAt === null
    ? [opening]
    : [opening, { key: `${key} closing`, from: call, until: closesAt, isClosing: true }]
}

function ofConsultation(plan: PlanRecord, consultation: Consultation, timeZone: string): Moment[] {
  const { announcedAt, deadline } = consultation
  const key = announcementKey(plan.id, consultation)
  const subject = { plan, kind: 'consultation', lastDay: deadline?.date ?? null } as const
  return openingAndClosing(key, announcedAt ?? 0, deadline?.closesAt ?? null, timeZone).map((period) => ({
    ...period,
    ...subject,
  }))
}

function ofRound(plan: PlanRecord, round: Round, timeZone: string): Moment[] {
  const { id, at, closesAt, end, method, tally, votes, eligible } = round
  if (round.status === 'void') return []
  const key = `round ${plan.id} ${id}`
  const news = (from: number) => ({ plan, from, until: from + NEWS_MS })
  if (end?.at && end.date)
    return [{ ...news(end.at), key: `${key} adopted`, kind: 'adopted', date: end.date }]
  if (at === null || tally !== null || votes.size === eligible) return []
  const opensAt = Math.max(at, round.opensAt ?? at)
  const until = Math.min(opensAt, at + NEWS_MS)
  const notice: Moment = { plan, key: `${key} announced`, from: at, until, kind: 'vote-announced', opensAt }
  if (method === 'meeting') return [notice, { ...news(opensAt), key, kind: 'meeting-vote' }]
  const subject = { plan, kind: 'vote', closesAt } as const
  return [
    notice,
    ...openingAndClosing(key, opensAt, closesAt, timeZone).map((one) => ({ ...one, ...subject })),
  ]
}

async function ofPlan(store: Store, plan: PlanRecord, at: number, timeZone: string): Promise<Moment[]> {
  if (plan.stage === 'draft') return []
  const isOpenRoot = isTracked(plan) && isYearOpen(plan.stage) && plan.amends === null
  const hasWork = isOpenRoot && (await isInForce(store, plan))
  const monthStart = startOfMonth(at, timeZone)
  const { date: today } = localTime(at, timeZone)
  // A plan that is adopted during a month gets that month's reminder then.
  const monthly = (from: number): Moment[] =>
    hasWork
      ? [
          {
            plan,
            key: `month ${plan.id} ${today.slice(0, 7)}`,
            from,
            until: from + MONTHLY_MS,
            kind: 'monthly',
            today,
          },
        ]
      : []
  // Replaying years of adopted plans would evict the active ones from the state cache.
  if (isAdopted(plan.stage) && (await store.journal.lastTime(planScope(plan.id))) < at - MONTHLY_MS)
    return monthly(monthStart)
  const { consultation, rounds } = await readRecordState(store, plan.id)
  if (plan.stage === 'consultation') return ofConsultation(plan, consultation, timeZone)
  const round = currentRound(rounds)
  if (round === null) return []
  // The year's work is still announced under its first version.
  const work = monthly(Math.max(monthStart, round.end?.at ?? 0))
  const isSuperseded = isAdopted((await nextVersion(store, plan.id))?.stage ?? 'draft')
  return isSuperseded ? work : [...ofRound(plan, round, timeZone), ...work]
}

/** The committee's current and coming moments, earliest first. */
export async function momentsOf(
  store: Store,
  committee: CommitteeId,
  at: number,
  timeZone: string,
): Promise<Moment[]> {
  const moments: Moment[] = []
  for (const plan of await store.plans.list(committee))
    moments.push(...(await ofPlan(store, plan, at, timeZone)))
  return moments.filter(({ until }) => until > at).sort((a, b) => a.from - b.from)
}
