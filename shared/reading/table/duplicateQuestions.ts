/** Asks which row to keep where one phrase gave a goal and an item: "Install 2 benches by June". */
import { withoutLabelled } from '#shared/plan/fields.ts'
import { verdictKey } from '#shared/plan/verdicts.ts'
import { COUNTS_NO_THING } from '../reader/items/goalDeadlines.ts'
import { namesWork } from '../reader/items/workWords.ts'
import { countLeading } from '../reader/text/spanSearch.ts'
import type { ReadPlan } from './leftovers.ts'
import type { TaskRow } from './table.ts'

/** The item's row asks. The verdict `keptKey` keeps both rows. */
export type DuplicateQuestion = { kind: 'duplicate'; goal: TaskRow; keptKey: string }

const countsThings = ({ entry }: TaskRow): boolean =>
  'metric' in entry && entry.comparator === '=' && !COUNTS_NO_THING.test(entry.unit ?? '%')

const isDated = ({ entry }: TaskRow): boolean =>
  'task' in entry && entry.months.length > 0 && entry.recurrence === null

/** Those of a block's `rows`, which are in text order, that start in an entry's words. */
function startingIn(rows: readonly TaskRow[], { start, quote }: TaskRow['entry']): TaskRow[] {
  const countBefore = (offset: number): number => countLeading(rows, ({ entry }) => entry.start < offset)
  return rows.slice(countBefore(start), countBefore(start + quote.length))
}

/** 5月购置图书300册，并举办读书会: the item is more than its goal. */
const hasOtherWork = (item: TaskRow, goal: TaskRow): boolean =>
  !goal.entry.quote.includes(item.entry.quote) &&
  namesWork(withoutLabelled(item.entry.quote.replace(goal.entry.quote, '')))

export function duplicateQuestionsOf(
  { front }: ReadPlan,
  rows: readonly TaskRow[],
): Map<TaskRow, DuplicateQuestion> {
  const questions = new Map<TaskRow, DuplicateQuestion>()
  const prose = rows.filter(({ entry }) => entry.source === 'prose')
  const goals = Map.groupBy(
    prose.filter(({ kind }) => kind === 'goal'),
    ({ block }) => block,
  )
  for (const item of prose.filter(isDated)) {
    const [goal, other] = startingIn(goals.get(item.block) ?? [], item.entry)
    if (goal === undefined || other !== undefined || !countsThings(goal) || hasOtherWork(item, goal)) continue
    const keptKey = verdictKey({ block: item.block, quote: item.cells.title, metric: 'duplicate' })
    const isKept = [keptKey, verdictKey(goal.entry)].some((key) => front?.verdicts?.[key] === 'right')
    if (!isKept) questions.set(item, { kind: 'duplicate', goal, keptKey })
  }
  return questions
}
