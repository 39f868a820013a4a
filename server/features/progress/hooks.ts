/** Checks progress events against the baseline, and keeps all adopted versions of a plan at one stage. */
import { isVoided } from '#shared/record/adoption/seal.ts'
import { withAudience } from '#shared/record/audience.ts'
import { dueDates, reportDates } from '#shared/record/dates.ts'
import { isYearOpen } from '#shared/record/progress.ts'
import { type Baseline, READING } from '#shared/record/progress/baseline.ts'
import type { ReportContent, DateSpan } from '#shared/record/progress/events.ts'
import { type KeyKind, keyKinds } from '#shared/record/progress/keys.ts'
import type { BodyOf } from '#shared/record/subjects.ts'
import { ApiError } from '../../lib/apiError.ts'
import { requireDates, todayAt } from '../plans/dateChecks.ts'
import type { EffectContext, EventHooks, HookContext } from '../plans/hookTypes.ts'
import { adoptedVersions, loadBaseline } from './loadProgress.ts'

/** The baseline of a plan that takes reports: its first version, while any version stands. */
export async function requireBaseline({ store, plan }: HookContext): Promise<Baseline> {
  const baseline = await loadBaseline(store, plan)
  if (baseline?.root !== plan) throw new ApiError('not-allowed')
  if (isVoided(await store.frozenTexts.sealOf(baseline.current))) throw new ApiError('plan-void')
  return baseline
}

/** Removed entries count too: an event may have waited offline during the amendment. */
async function kindFinder(context: HookContext): Promise<(key: string) => KeyKind | undefined> {
  const kinds = keyKinds(await requireBaseline(context))
  const { added, reports } = context.state.progress
  return (key) =>
    added.get(key)?.goal ? 'goal' : added.has(key) || reports.get(key)?.adds ? 'work' : kinds.get(key)
}

/** A key, and the kinds that it may name. */
type KeyCheck = [string | undefined, ...KeyKind[]]

async function checkKeys(context: HookContext, ...keys: KeyCheck[]): Promise<void> {
  const kindOf = await kindFinder(context)
  for (const [key, ...kinds] of keys)
    if (key !== undefined && !kinds.some((kind) => kind === kindOf(key))) throw new ApiError('not-found')
}

type Dates = (string | undefined)[]

async function checkDates(context: HookContext, done: Dates, due: Dates = []): Promise<void> {
  const [{ span }, today] = [await requireBaseline(context), todayAt(context.at).last]
  requireDates(reportDates(span, today), ...done)
  requireDates(dueDates(span, today), ...due)
}

async function checkSpan<Body extends { span: DateSpan | null }>(
  body: Body,
  context: HookContext,
): Promise<Body> {
  await checkDates(context, [], [body.span?.first, body.span?.last])
  return body
}

async function checkReport<Body extends { content: ReportContent; report?: string }>(
  body: Body,
  context: HookContext,
): Promise<Body> {
  await checkKeys(context, [body.content.work, 'work', 'occurrence'], [body.content.goal, 'goal'])
  const old = context.state.progress.reports.get(body.report ?? '')
  // A date that is stored already is not judged again.
  const changed = (field: 'date' | 'until'): Dates =>
    body.content[field] === old?.[field] ? [] : [body.content[field]]
  // A sample may show a year that is still to come.
  if (!body.content.invented) await checkDates(context, changed('date'), changed('until'))
  return {
    ...body,
    content: withAudience(body.content, old, context.caller.user),
  }
}

const checkRow =
  (...kinds: KeyKind[]) =>
  <Body extends { row: string }>(body: Body, context: HookContext): Promise<Body> =>
    checkKeys(context, [body.row, ...kinds]).then(() => body)

/** Passes the event to one version that lags behind, whose own effect passes it to the next. */
export async function propagateStage(
  body: BodyOf<'year-started' | 'year-closed' | 'year-reopened'>,
  { store, plan, state, append }: EffectContext,
): Promise<void> {
  const behind = (await adoptedVersions(store, plan)).find(({ stage }) => stage !== state.stage)
  if (behind !== undefined) await append(body, behind.id)
}

/** Brings an amendment that was just adopted to its plan's stage. A closed year cannot be amended. */
export async function inheritStage({ store, plan, append }: EffectContext): Promise<void> {
  const [root] = await adoptedVersions(store, plan)
  if (root?.stage === 'closed') throw new ApiError('year-closed')
  if (root?.stage === 'in-force') await append({ kind: 'year-started' })
}

/** Runs when a document is adopted. An amended or second year-end summary finds the year closed already. */
export async function closeSummarisedYear({ store, plan, append }: EffectContext): Promise<void> {
  const adopted = await store.plans.find(plan)
  if (adopted?.summary !== 'year-end' || adopted.summarises === null) return
  const summarised = await store.plans.find(adopted.summarises)
  if (summarised && isYearOpen(summarised.stage))
    await append({ kind: 'year-closed', reading: READING }, summarised.id)
}

async function startYear(_body: unknown, { state, append }: EffectContext): Promise<void> {
  if (state.stage === 'adopted') await append({ kind: 'year-started' })
}

export const progressHooks: EventHooks = {
  'progress-reported': { prepare: checkReport, effect: startYear },
  'work-ticked': {
    async prepare(body, context) {
      await checkKeys(context, ...body.done.map(({ work }): KeyCheck => [work, 'work', 'occurrence']))
      await checkDates(
        context,
        body.done.map(({ date }) => date),
      )
      return body
    },
    effect: startYear,
  },
  'row-added': { prepare: checkSpan },
  'row-renamed': { prepare: checkRow('work', 'goal') },
  'row-hidden': { prepare: checkRow('work', 'goal') },
  'row-retimed': {
    prepare: async (body, context) =>
      checkSpan(await checkRow('work', 'goal', 'occurrence')(body, context), context),
  },
  'goal-counted': { prepare: checkRow('goal') },
  'row-merged': {
    async prepare(body, context) {
      const kind = (await kindFinder(context))(body.row) === 'goal' ? 'goal' : 'work'
      await checkKeys(context, [body.row, kind], [body.into ?? undefined, kind])
      return body
    },
  },
  'report-corrected': { prepare: checkReport },
  'budget-set': { prepare: (body, context) => requireBaseline(context).then(() => body) },
  'year-started': { effect: propagateStage },
  'year-closed': {
    async effect(body, context) {
      const { store, plan, id } = context
      const baseline = await loadBaseline(store, plan)
      if (baseline?.root === plan) await store.closedYears.save(id, baseline)
      await propagateStage(body, context)
    },
  },
}
