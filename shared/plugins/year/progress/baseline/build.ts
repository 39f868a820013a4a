/** Makes a year's rows, and the keys that reports refer to. The server stores the result at adoption. */
import { isoDate, monthIndex, yearOf } from '#shared/plan/calendar/days.ts'
import {
  daySpan,
  dueDay,
  itemRanges,
  MAX_SCHEDULED_MONTHS,
  type MonthRange,
  parseMonth,
  planRange,
} from '#shared/plan/calendar/spans.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { firstMonth } from '#shared/plan/calendar/term.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'
import { walk } from '#shared/reading/render/walk.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { type Baseline, READING, type TrackedItem } from '#shared/record/progress/baseline.ts'
import { amendCriteria, criteriaOf } from '../scores/criteria.ts'
import { budgetsOf } from './budget.ts'
import { carryKeys, numberer } from './carryKeys.ts'
import { goalsOf, isPerUnit, goalMeasureOf, repeatsItem } from './goals.ts'
import { type BaselineLine, baselineLinesOf } from './lines.ts'
import { measuresOf } from './measures.ts'
import { withWholeNames } from './names.ts'
import { isoSpan, scheduledOccurrences, withKeysOf } from './occurrences.ts'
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
function proseOf({ document }: FrozenPlan, lines: readonly BaselineLine[]): Baseline['prose'] {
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
  /** The reading that its round recorded. */
  reading?: number | undefined
  tracksTable?: boolean | undefined
  omitsMeasures?: boolean | undefined
  /** When its round opened. A draft has none. */
  frozenAt?: number | undefined
}

/** A plan without a year that is adopted this close to its first month is for the coming year. */
const LEAD_MONTHS = 2

export function rangeOf(plan: Plan, adoptedOn: string): MonthRange {
  const stated = planRange(plan)
  if (stated !== null) return { ...stated, to: Math.min(stated.to, stated.from + MAX_SCHEDULED_MONTHS - 1) }
  const month = firstMonth(plan.monthly)
  const from = monthIndex(yearOf(parseMonth(adoptedOn.slice(0, 7)) + LEAD_MONTHS - month + 1), month)
  return { from, to: from + 11 }
}

/** The rows of one version by itself. `index` is its place among the adopted versions. */
export function readVersion({ id, frozen }: AdoptedVersion, index: number, root: AdoptedVersion): Baseline {
  const lines = baselineLinesOf(frozen)
  const { plan } = frozen
  const { lang, title, organisation, sections, monthly } = plan
  const range = rangeOf(plan, root.adoptedOn)
  const keyRange = rangeOf(plan, root.recordedAs ?? root.adoptedOn)
  const rangeFor = itemRanges(monthly, range)
  const goals = goalsOf(plan, lines)
  const reviewed = new Set(plan.review)
  const { figures, budgetOf } = budgetsOf(plan)
  const number = numberer()
  const track = (kind: string, block: string) => ({ key: number(`${kind}${index}.${block}`), removed: false })
  const sectionAt = (offset: number) => sections.findLast(({ start }) => start <= offset)
  const typedGoals = new Set(plan.goals.map(({ block }) => block))
  const itemsIn = Map.groupBy(monthly, ({ block }) => block)
  return {
    version: 1,
    reading: READING,
    root: root.id,
    current: id,
    ...(root.tracksTable && { tracksTable: true }),
    lang,
    title,
    organisation,
    sections,
    span: isoSpan(daySpan(range)),
    ...figures,
    items: monthly.map((item) => {
      const tracked = track('i', item.block)
      const current = scheduledOccurrences(item, tracked.key, rangeFor(item))
      const occurrences =
        keyRange.from === range.from
          ? current
          : withKeysOf(scheduledOccurrences(item, tracked.key, keyRange), current)
      const budget = budgetOf(item)
      const section = sectionAt(item.start)
      const title = itemTitle(item, section?.heading ?? '')
      const review = reviewed.has(item.block) ? { inReview: true, budget: null } : {}
      return { ...item, ...tracked, section: section?.block ?? null, title, occurrences, budget, ...review }
    }),
    goals: goals.map((goal, at) => {
      const day = dueDay(goal, range)
      const due = day && isoDate(day)
      return {
        ...goal,
        ...track('g', goal.block),
        section: sectionAt(goal.start)?.block ?? null,
        due,
        budget: budgetOf(plan.goals[at]),
        measure: goalMeasureOf(goal),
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

/** The first adopted version, then its amendments. */
export type AdoptedVersions = readonly [AdoptedVersion, ...AdoptedVersion[]]

/** How versions are read, and their rows named. */
export type BaselineRules = {
  read: typeof readVersion
  name: (baseline: Baseline, versions: AdoptedVersions) => Baseline
}

/** `untitled` gives the words of an item that has no frozen title. */
export function nameRows(
  baseline: Baseline,
  versions: AdoptedVersions,
  untitled = ({ task }: TrackedItem): string => task,
): Baseline {
  const items = versions.flatMap(({ frozen }) => frozen.plan.monthly)
  const titles = new Map(items.map(({ task, title }) => [task, title]))
  return withWholeNames(baseline, (item) => titles.get(item.task) ?? untitled(item))
}

/** A row that an amendment has removed keeps its stored name, and is merged into no other. */
function withStoredNames<Row extends { key: string; removed: boolean; title?: string | undefined }>(
  rows: readonly Row[],
  stored: readonly Row[],
): Row[] {
  const titles = new Map(stored.map(({ key, title }) => [key, title]))
  return rows.map((row) => (row.removed ? { ...row, title: titles.get(row.key), into: undefined } : row))
}

/** With the `stored` baseline of the version before the last, only the last is read, so that its rows find their keys. */
export function baselineFrom(
  versions: AdoptedVersions,
  stored: Baseline | null,
  { read, name }: BaselineRules = { read: readVersion, name: nameRows },
): Baseline {
  const first = stored ? versions.length - 1 : 0
  const own = versions.slice(first).map((version, at) => read(version, first + at, versions[0]))
  const baseline = name(withMerges((stored ? [stored, ...own] : own).reduce(amend)), versions)
  if (stored === null) return baseline
  return {
    ...baseline,
    items: withStoredNames(baseline.items, stored.items),
    goals: withStoredNames(baseline.goals, stored.goals),
    measures: withStoredNames(baseline.measures, stored.measures),
  }
}

export const buildBaseline = (...versions: AdoptedVersions): Baseline => baselineFrom(versions, null)
