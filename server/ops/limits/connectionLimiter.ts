import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { MAX_DEVICES, MAX_FRAME_BYTES } from '#shared/plan/validation/limits.ts'
import { DEFAULT_LIMITS, type Limits } from '../../lib/limits.ts'
import { isTokenSession } from '../../store/people/tokenSession.ts'
import type { RelayMetrics } from '../relayMetrics.ts'

/** Totals over all sessions of one user. */
type Usage = { sockets: number; buffered: number }

/** One connection's reservation. */
export type ConnectionSlot = {
  /** Counts bytes of an incomplete frame. Returns false if the user is over the limit. */
  addBuffered: (bytes: number) => boolean
  /** Call when the frame is complete. */
  clearBuffered: () => void
  release: () => void
}

function decrement<Key>(counts: Map<Key, number>, key: Key): void {
  const left = (counts.get(key) ?? 0) - 1
  if (left > 0) counts.set(key, left)
  else counts.delete(key)
}

/** Limits connections per user, session and plan, and the memory of each user's incomplete frames (RULES P7). */
export class ConnectionLimiter {
  private readonly byUser = new Map<UserId, Usage>()
  private readonly bySession = new Map<string, number>()
  private readonly byPlan = new Map<PlanId, number>()
  /** The part of `byPlan` that is not tokens'. */
  private readonly peopleByPlan = new Map<PlanId, number>()
  sockets = 0
  private readonly limits: Limits

  private readonly metrics: RelayMetrics | null

  constructor(limits: Limits = DEFAULT_LIMITS, metrics: RelayMetrics | null = null) {
    this.limits = limits
    this.metrics = metrics
  }

  /**
   * Returns null if the user, session or plan is at its limit. For a person, only people's connections count towards
   * the plan's limit, so programs cannot lock her out.
   */
  acquire(user: UserId, session: string, plan: PlanId): ConnectionSlot | null {
    const { socketsPerSession, socketsPerToken, socketsPerPlan } = this.limits
    const isProgram = isTokenSession(session)
    const max = isProgram ? socketsPerToken : socketsPerSession
    const usage = this.byUser.get(user) ?? { sockets: 0, buffered: 0 }
    const inSession = this.bySession.get(session) ?? 0
    const inPlan = this.byPlan.get(plan) ?? 0
    const people = this.peopleByPlan.get(plan) ?? 0
    const isPlanFull = (isProgram ? inPlan : people) >= socketsPerPlan
    if (usage.sockets >= max * MAX_DEVICES || inSession >= max || isPlanFull) {
      this.metrics?.refused(plan, 'too-many')
      return null
    }
    this.sockets += 1
    usage.sockets += 1
    this.byUser.set(user, usage)
    this.bySession.set(session, inSession + 1)
    this.byPlan.set(plan, inPlan + 1)
    if (!isProgram) this.peopleByPlan.set(plan, people + 1)
    let own = 0
    const clearBuffered = (): void => {
      usage.buffered -= own
      own = 0
    }
    return {
      addBuffered: (bytes) => {
        own += bytes
        usage.buffered += bytes
        // One full frame, plus a margin for chunks that span frames.
        return usage.buffered <= MAX_FRAME_BYTES * 1.1
      },
      clearBuffered,
      release: () => {
        clearBuffered()
        this.sockets -= 1
        usage.sockets -= 1
        if (usage.sockets === 0) this.byUser.delete(user)
        decrement(this.bySession, session)
        decrement(this.byPlan, plan)
        if (!isProgram) decrement(this.peopleByPlan, plan)
      },
    }
  }
}
