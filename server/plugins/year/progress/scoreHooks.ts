/** Checks scores and edits of a score sheet against its rows. */
import type { Score } from '#shared/record/progress/events.ts'
import { scoreSheet } from '#shared/plugins/year/progress/scoreSheet.ts'
import { ApiError, malformed } from '../../../lib/apiError.ts'
import type { EventHooks, HookContext } from '../../../features/plans/hookTypes.ts'
import { requireBaseline } from './hooks.ts'

/** Runs after the append, so that new points are their own limit. A removed row may have been scored offline. */
async function checkRows(
  entries: readonly (Pick<Score, 'row'> & Partial<Score>)[],
  context: HookContext,
  fieldOf: (index: number) => string = () => 'body.value',
): Promise<void> {
  const baseline = await requireBaseline(context)
  const sheet = scoreSheet(baseline, context.state.progress)
  if (sheet === null) throw new ApiError('not-found')
  const points = new Map([...sheet.rows, ...sheet.removed].map((row) => [row.key, row.points]))
  const known = new Set(baseline.criteria.filter(({ removed }) => !removed).map(({ key }) => key))
  for (const [index, { row, value }] of entries.entries()) {
    if (!points.has(row) && !known.has(row)) throw new ApiError('not-found')
    if ((value ?? 0) > (points.get(row) ?? Infinity))
      throw malformed(fieldOf(index), 'A score cannot be more than its row’s points')
  }
}

const ofOneRow = { effect: (body: { row: string }, context: HookContext) => checkRows([body], context) }

export const scoreHooks: EventHooks = {
  'score-entered': ofOneRow,
  'score-explained': ofOneRow,
  'criterion-changed': ofOneRow,
  'criterion-added': { effect: (_body, context) => checkRows([], context) },
  'scores-reviewed': {
    effect: ({ scores }, context) => checkRows(scores, context, (index) => `scores.${index}.value`),
  },
}
