import type { PlanId, UserId } from '#shared/plan/ids.ts'

/** Who is connected to each plan on the other relays. */
export class OnlineUsers {
  private readonly plans = new Map<PlanId, Map<string, { users: UserId[]; seenAt: number }>>()

  set(plan: PlanId, relay: string, users: UserId[]): void {
    this.plans.set(plan, (this.plans.get(plan) ?? new Map()).set(relay, { users, seenAt: performance.now() }))
  }

  in(plan: PlanId): UserId[] {
    return [...(this.plans.get(plan)?.values() ?? [])].flatMap(({ users }) => users)
  }

  expire(before: number): void {
    for (const [plan, relays] of this.plans) {
      for (const [relay, { seenAt }] of relays) if (seenAt < before) relays.delete(relay)
      if (relays.size === 0) this.plans.delete(plan)
    }
  }
}
