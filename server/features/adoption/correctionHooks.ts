/** The server's part of a correction: checking its dates and signing it (RULES V9). */
import type { PlanId } from '#shared/plan/ids.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { correctionText, transferText } from '#shared/record/adoption/seal.ts'
import { heldMeetingDates, isWithin } from '#shared/record/dates.ts'
import { ApiError } from '../../lib/apiError.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { arrivalDay, requireDates, todayAt } from '../plans/dateChecks.ts'
import type { EffectContext, EventHooks, HookContext } from '../plans/hookTypes.ts'
import { publicKey, sign } from './signing.ts'

/** A meeting has been held, and not before the one on the previous version or after the one on the next. */
export async function requireMeetingDate(date: string, { store, plan, at }: HookContext): Promise<void> {
  const today = todayAt(at).last
  requireDates(heldMeetingDates(today), date)
  const decidedOn = async (id: PlanId | null | undefined): Promise<string | undefined> => {
    const other = id && currentRound((await readRecordState(store, id)).rounds)?.end?.date
    // A date that is itself wrong must not block a right one.
    return other && isWithin(other, heldMeetingDates(today).possible) ? other : undefined
  }
  const first = (await decidedOn((await store.plans.find(plan))?.amends)) ?? date
  const last = (await decidedOn((await store.plans.amendmentOf(plan))?.id)) ?? date
  if (!isWithin(date, { first, last })) throw new ApiError('date-invalid')
}

/** Before adoption there is no seal yet. The one that comes later covers the correction. */
async function signCorrection({ store, plan, state, event }: EffectContext): Promise<void> {
  const old = await store.frozenTexts.sealOf(plan)
  if (old === null) return
  const key = await publicKey(store)
  const signed = {
    seq: event.seq,
    head: event.hash,
    isVoid: currentRound(state.rounds)?.status === 'void',
    key,
  }
  const signature = await sign(store, correctionText(old, signed))
  const seal = { ...old, corrections: [...(old.corrections ?? []), { ...signed, signature }] }
  // The committee has come back to the server that sealed the plan.
  if (seal.transfer !== undefined && seal.key === key)
    seal.transfer = await sign(store, transferText(seal, await store.journal.outlines(planScope(plan))))
  await store.frozenTexts.setSeal(seal)
}

export const correctionHooks: EventHooks = {
  'meeting-corrected': {
    async prepare(body, context) {
      const { date } = body.changes
      const recorded = context.state.rounds.find(({ id }) => id === body.round)?.end?.date
      if (date !== undefined && date !== recorded) await requireMeetingDate(date, context)
      return { ...body, on: await arrivalDay(context, body.on) }
    },
    effect: (_body, context) => signCorrection(context),
  },
  'year-reopened': {
    prepare: async (body, context) => ({ ...body, on: await arrivalDay(context, body.on) }),
    effect: (_body, context) => signCorrection(context),
  },
}
