/** Stored reports refer to the keys made here, so the same frozen texts must always give the same keys. */
import { isoDate, monthIndex, yearOf } from '#shared/plan/calendar/days.ts'
import {
  daySpan,
  dueDay,
  itemRanges,
  MAX_MONTHS,
  type MonthRange,
  parseMonth,
  planRange,
} from '#shared/plan/calendar/spans.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { ceilingOf, type Plan } from '#shared/plan/plan.ts'
import { firstMonth } from '#shared/plan/calendar/term.ts'
import { isReleased, withCurrentBudgets } from '#shared/reading/budget/reread.ts'
import { type Entry, totalBudget } from '#shared/reading/budget/total.ts'
import { currencyKey } from '#shared/reading/reader/values.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'
import { walk } from '#shared/reading/render/walk.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { type Baseline, READING, type TrackedItem } from '#shared/record/progress/baseline.ts'
import { amendCriteria, criteriaOf } from '../scores/criteria.ts'
import { KEPT_BUDGETS, statedBudget, undecidedBudget, WHOLE_VALUES } from './budget.ts'
import { carryKeys, numberer } from './carryKeys.ts'
import { goalsOf, isPerUnit, measureOf, repeatsItem, STRICT_BOUNDS } from './goals.ts'
import { withKeptBudgets } from './keptBudgets.ts'
import { type Line, linesOf, reviewedIn } from './lines.ts'
import { measuresOf } from './measures.ts'
import { withWholeNames } from './names.ts'
import { isoSpan, occurrencesOf, rowDater } from './occurrences.ts'
import { releasedBudget } from './releasedAmounts.ts'
import { essence, goalTitle, itemTitle } from './titles.ts'

/** An arrangement that is listed under several months, or one sentence that was read as several items. */
const seriesOf = ({ recurrence, block, title, task }: TrackedItem): string =>
  `${recurrence === null ? block : toSimplified(recurrence.text)} ${title ?? task}`

/** Proposes one row for work that the text states more than once. The task table keeps its items apart. */
function withMerges(baseline: Baseline): Baseline {
  const current = baseline.items.filter(({ removed, inReview }) => !removed && !inReview)
  const series = Map.groupBy(current, seriesOf)
  const named = Map.groupBy(current, ({ title, task }) => essence(title ?? task))
  return {
    ...baseline,
    items: baseline.items.map((item) => {
      const [first = item] = item.removed || item.inReview ? [] : (series.get(seriesOf(item)) ?? [])
      return first === item || baseline.tracksTable ? item : { ...item, into: first.key }
    }),
    measures: baseline.measures.map((measure) => {
      const [item] = measure.proposed && !measure.removed ? (named.get(essence(measure.title)) ?? []) : []
      return item === undefined ? measure : { ...measure, into: item.key }
    }),
  }
}

/** The paragraphs and goals with their printed numbers. */
function proseOf({ document }: FrozenPlan, lines: readonly Line[]): Baseline['prose'] {
  const numbers = new Map(
    [...walk(document.blocks)].flatMap((one) => ('runs' in one ? [[one.id, one.number]] : [])),
  )
  return lines.flatMap(({ type, block, section, text }) =>
    (type === 'paragraph' || type === 'goal') && text !== ''
      ? { block, section: section?.block ?? null, text: (numbers.get(block) ?? '') + text }
      : [],
  )
}

/** `recordedAs` is the date before any correction, which reports may have been keyed by. */
export type AdoptedVersion = {
  id: PlanId
  frozen: FrozenPlan
  adoptedOn: string
  recordedAs?: string | undefined
  /** The reading that its round recorded. Releases up to 0.6 recorded none. */
  reading?: number | undefined
  tracksTable?: boolean | undefined
  omitsMeasures?: boolean | undefined
  /** When its round opened. A draft has none. */
  frozenAt?: number | undefined
}

/** A plan without a year that is adopted this close to its first month is for the coming year. */
const LEAD_MONTHS = 2

function rangeOf(plan: Plan, adoptedOn: string): MonthRange {
  const stated = planRange(plan)
  if (stated !== null) return { ...stated, to: Math.min(stated.to, stated.from + MAX_MONTHS - 1) }
  const month = firstMonth(plan.monthly)
  const from = monthIndex(yearOf(parseMonth(adoptedOn.slice(0, 7)) + LEAD_MONTHS - month + 1), month)
  return { from, to: from + 11 }
}

function readVersion(
  { id, frozen }: AdoptedVersion,
  index: number,
  root: AdoptedVersion,
  reading: number,
): Baseline {
  const lines = linesOf(frozen)
  // Released versions froze plans without marking their reviews.
  const plan = { ...frozen.plan, review: frozen.plan.review ?? (reading < 6 ? [] : reviewedIn(lines)) }
  const { lang, title, organisation, sections, monthly } = plan
  const range = rangeOf(plan, root.adoptedOn)
  // Released versions made keys in a year that only the schedule's own blocks decided.
  const keyRange = rangeOf(
    { ...plan, monthly: monthly.filter(({ source }) => source === 'block') },
    root.recordedAs ?? root.adoptedOn,
  )
  const rangeFor = itemRanges(monthly, range)
  const dated = rowDater(lines)
  const goals = goalsOf(plan, lines)
  const reviewed = new Set(plan.review)
  const stated = statedBudget(
    lines.filter(({ block }) => !reviewed.has(block)),
    reading,
    plan,
  )
  const isTotalled = reading >= WHOLE_VALUES
  const costed = withCurrentBudgets({ ...frozen, plan })
  const { costs, sums, notes, otherCosts } = totalBudget(costed)
  const total = { sums, notes, ...(otherCosts && { otherCosts }) }
  const undecided = undecidedBudget(plan, total)
  // Spending has been reported in this currency, so the frozen amounts come first.
  const first = stated ?? monthly.find(({ amount }) => amount)?.amount
  const currency =
    (first ?? (isTotalled ? total.sums[0]?.total : null))?.unit ?? (lang === 'en' ? 'yuan' : '元')
  const budgetOf = (entry: Entry | undefined): number | null => {
    const cost = entry && costs.get(entry)
    return cost && currencyKey(cost.unit) === currencyKey(currency) ? ceilingOf(cost) : null
  }
  const number = numberer()
  const track = (kind: string, block: string) => ({ key: number(`${kind}${index}.${block}`), removed: false })
  const sectionAt = (offset: number) => sections.findLast(({ start }) => start <= offset)
  const typedGoals = new Set(plan.goals.map(({ block }) => block))
  // An amendment does not change how an earlier year is scored.
  const keepsStrict = index === 0 || (root.reading ?? 0) >= STRICT_BOUNDS
  const itemsIn = Map.groupBy(monthly, ({ block }) => block)
  return {
    version: 1,
    reading,
    root: root.id,
    current: id,
    ...(root.tracksTable && { tracksTable: true }),
    lang,
    title,
    organisation,
    sections,
    span: isoSpan(daySpan(range)),
    currency,
    budget: stated && ceilingOf(stated),
    ...(isTotalled && { total }),
    ...(undecided && { undecided }),
    items: monthly.map((item, at) => {
      const tracked = track('i', item.block)
      const current = occurrencesOf(dated(item), tracked.key, rangeFor(item), reading)
      const occurrences =
        keyRange.from === range.from
          ? current
          : carryKeys(occurrencesOf(item, tracked.key, keyRange, reading), current, [
              ({ slot }) => slot,
              ({ slot }) => slot.slice(4),
            ])
      const budget = isTotalled
        ? budgetOf(costed.monthly[at])
        : releasedBudget(item, current.filter(({ removed }) => !removed).length, currency)
      const section = sectionAt(item.start)
      const title = itemTitle(item, section?.heading ?? '')
      const review = reviewed.has(item.block) ? { inReview: true, budget: null } : {}
      return { ...item, ...tracked, section: section?.block ?? null, title, occurrences, budget, ...review }
    }),
    goals: goals.map(({ strict, ...goal }, at) => {
      const day = dueDay(goal, range)
      const due = day && isoDate(day)
      return {
        ...goal,
        ...(keepsStrict && strict && { strict }),
        ...track('g', goal.block),
        section: sectionAt(goal.start)?.block ?? null,
        due,
        // Released versions tracked no goal's budget, and the years that they adopted go on that way.
        ...(!isReleased(goal) && { budget: budgetOf(costed.goals[at]) }),
        measure: measureOf(goal),
        title: goalTitle(goal.quote),
        perUnit: isPerUnit(goal),
        proposed:
          typedGoals.has(goal.block) &&
          !reviewed.has(goal.block) &&
          (root.tracksTable === true || !repeatsItem(goal, itemsIn.get(goal.block))),
      }
    }),
    measures: measuresOf(plan, lines).map(({ offset, ...measure }) => ({
      ...measure,
      proposed: measure.proposed && !root.omitsMeasures,
      key: `m${index}.${measure.block}.${offset}`,
      removed: false,
    })),
    criteria: criteriaOf(plan, goals, lines, index),
    prose: proseOf(frozen, lines),
  }
}

/** Unchanged, then moved to another block, then reworded in place. */
const traitsBy = <T extends { block: string; removed: boolean }>(...names: ((entry: T) => string)[]) => [
  ...names.map((name) => (entry: T) => `${entry.block} ${name(entry)}`),
  ...names,
  ({ block, removed }: T) => `${block} ${removed}`,
]

function amend(previous: Baseline, next: Baseline): Baseline {
  const earlier = new Map(previous.items.map(({ key, occurrences }) => [key, occurrences]))
  const itemTraits = traitsBy<TrackedItem>(
    ({ task, months }) => `${task} ${months.join()}`,
    ({ task }) => task,
  )
  return {
    ...next,
    items: carryKeys(previous.items, next.items, itemTraits).map((item) => ({
      ...item,
      occurrences: carryKeys(earlier.get(item.key) ?? [], item.removed ? [] : item.occurrences, [
        ({ slot }) => slot,
        // One-off work takes its reports to a new month. March's meeting does not become October's.
        ({ key, removed }) => (item.recurrence === null ? String(removed) : key),
      ]),
    })),
    // Figures in one unit say nothing about a target in another.
    goals: carryKeys(previous.goals, next.goals, [
      ({ block, quote }) => `${block} ${quote}`,
      ({ block, metric, unit }) => `${block} ${metric} ${unit}`,
      ({ metric, unit }) => `${metric} ${unit}`,
      ({ block, unit, removed }) => `${block} ${unit} ${removed}`,
    ]),
    measures: carryKeys(
      previous.measures,
      next.measures,
      traitsBy(({ quote }) => quote),
    ),
    criteria: amendCriteria(
      previous.criteria,
      next.criteria,
      traitsBy(({ quote }) => quote),
    ),
  }
}

/** A rule that changes rows must apply only from the `reading` that introduced it. */
export function buildBaselineAs(
  reading: number,
  root: AdoptedVersion,
  ...amendments: AdoptedVersion[]
): Baseline {
  const versions = [root, ...amendments]
  const readAs = (one: number): Baseline =>
    versions.map((version, index) => readVersion(version, index, root, one)).reduce(amend)
  const current = withMerges(readAs(reading))
  const baseline =
    reading >= KEPT_BUDGETS ? withKeptBudgets(current, versions, () => readAs(WHOLE_VALUES - 1)) : current
  const items = versions.flatMap(({ frozen }) => frozen.plan.monthly)
  return reading < 6 ? baseline : withWholeNames(baseline, items, reading)
}

/** The baseline of a plan and its adopted amendments, oldest first. */
export const buildBaseline = (root: AdoptedVersion, ...amendments: AdoptedVersion[]): Baseline =>
  buildBaselineAs(READING, root, ...amendments)
