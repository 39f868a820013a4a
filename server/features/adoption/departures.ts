import type { UserId } from '#shared/plan/ids.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { appendEvent } from '../plans/events.ts'
import type { EventContext } from '../plans/hookTypes.ts'
import { participantsOf } from '../plans/sharing.ts'

/** Tells each open round that one of its voters or tellers was removed (RULES V10). */
export async function recordDeparture(context: Omit<EventContext, 'plan'>, user: UserId): Promise<void> {
  const { store, caller } = context
  for (const { id: plan, stage } of await store.plans.list(caller.committee)) {
    const round = stage === 'ballot' ? currentRound((await readRecordState(store, plan)).rounds) : null
    if (round === null || !participantsOf(round).includes(user)) continue
    const body = { kind: 'participant-left', round: round.id, fingerprint: round.fingerprint, user } as const
    await appendEvent({ ...context, plan }, { body, byServer: true })
  }
}
