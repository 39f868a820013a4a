/** Keeps all adopted versions of a plan at one stage, and closes its year with the year-end summary (RULES V9). */
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { isYearOpen } from '#shared/record/progress.ts'
import { READING } from '#shared/record/progress/baseline.ts'
import type { BodyOf } from '#shared/record/subjects.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { adoptedVersions, isVoid } from '../../../features/adoption/versions.ts'
import type { EffectContext, EventHooks } from '../../../features/plans/hookTypes.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { storeBaselines, storeClosing } from './baselines.ts'

/** Passes the event to one version that lags behind, whose own effect passes it to the next. */
async function propagateStage(
  body: BodyOf<'year-started' | 'year-closed' | 'year-reopened'>,
  { store, plan, state, append }: EffectContext,
): Promise<void> {
  const behind = (await adoptedVersions(store, plan)).find(({ stage }) => stage !== state.stage)
  if (behind !== undefined) await append(body, behind.id)
}

/** Brings an amendment that was just adopted to its plan's stage. A closed year cannot be amended. */
async function inheritStage({ store, plan, append }: EffectContext): Promise<void> {
  const [root] = await adoptedVersions(store, plan)
  if (root?.stage === 'closed') throw new ApiError('year-closed')
  if (root?.stage === 'in-force') await append({ kind: 'year-started' })
}

/** Runs when a document is adopted. An amended or second year-end summary finds the year closed already. */
async function closeSummarisedYear({ store, plan, append }: EffectContext): Promise<void> {
  const adopted = await store.plans.find(plan)
  if (adopted?.summary !== 'year-end' || adopted.summarises === null) return
  const summarised = await store.plans.find(adopted.summarises)
  if (summarised && isYearOpen(summarised.stage)) await append({ kind: 'year-closed' }, summarised.id)
}

/** A void year-end summary closes no year, unless another one still stands. */
async function reopenSummarisedYear(
  { on, reason }: BodyOf<'meeting-corrected'>,
  { store, plan, caller, append }: EffectContext,
): Promise<void> {
  const voided = await store.plans.find(plan)
  const year =
    voided?.summary === 'year-end' && voided.summarises && (await store.plans.find(voided.summarises))
  if (!year || year.stage !== 'closed') return
  for (const one of await store.plans.list(caller.committee)) {
    const closes = one.summary === 'year-end' && one.summarises === year.id && isAdopted(one.stage)
    if (closes && !(await isVoid(store, one))) return
  }
  await append({ kind: 'year-reopened', on, reason }, year.id)
}

async function followAdoption(_body: unknown, context: EffectContext): Promise<void> {
  if (currentRound(context.state.rounds)?.status !== 'adopted') return
  await inheritStage(context)
  await storeBaselines(context.store, context.plan)
  await closeSummarisedYear(context)
}

const withReading = async <Body extends object>(body: Body): Promise<Body> => ({ ...body, reading: READING })

export const stageHooks: EventHooks = {
  'round-opened': { prepare: withReading },
  'meeting-recorded': { prepare: withReading, effect: followAdoption },
  'tally-entered': { effect: followAdoption },
  'tally-confirmed': { effect: followAdoption },
  'round-closed': { effect: followAdoption },
  'meeting-corrected': {
    async effect(body, context) {
      const [was, is] = [context.before, context.state].map(({ rounds }) => currentRound(rounds)?.status)
      if (body.changes.date !== undefined)
        await storeBaselines(context.store, context.plan, { isRedated: true })
      if (is === 'void' && was !== 'void') await reopenSummarisedYear(body, context)
      if (is === 'adopted' && was === 'void') await closeSummarisedYear(context)
    },
  },
  'year-reopened': { effect: propagateStage },
  'year-started': { effect: propagateStage },
  'year-closed': {
    prepare: withReading,
    async effect(body, context) {
      await storeClosing(context.store, context.plan)
      await propagateStage(body, context)
    },
  },
}
