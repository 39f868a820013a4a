/** Checks progress events against the baseline. */
import { isVoided } from '#shared/record/adoption/seal.ts'
import { withAudience } from '#shared/record/audience.ts'
import { dueDates, reportDates } from '#shared/record/dates.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import type { ReportContent, DateSpan } from '#shared/record/progress/events.ts'
import { type KeyKind, keyKinds } from '#shared/plugins/year/progress/keys.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { requireDates, todayAt } from '../../../features/plans/dateChecks.ts'
import type { EffectContext, EventHooks, HookContext } from '../../../features/plans/hookTypes.ts'
import { loadBaseline } from './loadProgress.ts'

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
}
