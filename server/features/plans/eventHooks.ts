import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { isSuggestion } from '#shared/record/threadOutcomes.ts'
import { ApiError } from '../../lib/apiError.ts'
import { correctionHooks } from '../adoption/correctionHooks.ts'
import { adoptionHooks } from '../adoption/hooks.ts'
import { erasureHooks } from '../erasure/hooks.ts'
import { requireNearTimes } from './dateChecks.ts'
import type { EventHooks } from './hookTypes.ts'

export const eventHooks: EventHooks = {
  ...adoptionHooks,
  ...correctionHooks,
  ...erasureHooks,
  'consultation-opened': {
    async prepare(body, { at }) {
      const { date, closesAt } = body.deadline
      requireNearTimes(at, closesAt)
      // The day that is shown must be the one that ends then, in some time zone.
      if (Math.abs(closesAt - Date.parse(date)) > 2 * DAY_MS) throw new ApiError('date-invalid')
      return body
    },
  },
  'comments-answered': { prepare: async (body) => ({ ...body, omitsReplies: true }) },
  'suggestion-accepted': { prepare: async (body) => ({ ...body, omitsReplies: true }) },
  resolve: {
    async prepare({ kind, thread: id }, { state, caller }) {
      const thread = state.threads.byId.get(id)
      const declines = thread !== undefined && isSuggestion(thread) && mayWrite(caller.role, state.stage)
      return { kind, thread: id, ...(declines && { declines }) }
    },
  },
  'conflict-opened': {
    async prepare(body, { store, plan }) {
      const owners = await Promise.all(
        body.conflict.clients.map((client) => store.clientIds.owner(plan, client)),
      )
      return { ...body, theirsBy: [...new Set(owners.filter((owner) => owner !== null))] }
    },
  },
}
