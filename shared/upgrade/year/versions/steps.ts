import { equalityDeep } from 'lib0/function'
import { itemRanges } from '#shared/plan/calendar/spans.ts'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { ceilingOf } from '#shared/plan/plan.ts'
import { budgetsOf } from '#shared/plugins/year/progress/baseline/budget.ts'
import { type AdoptedVersion, rangeOf, readVersion } from '#shared/plugins/year/progress/baseline/build.ts'
import { type BaselineLine, baselineLinesOf } from '#shared/plugins/year/progress/baseline/lines.ts'
import { isTitleOf } from '#shared/plugins/year/progress/baseline/measures.ts'
import { withKeysOf } from '#shared/plugins/year/progress/baseline/occurrences.ts'
import { statedTotal } from '#shared/reading/reader/sums.ts'
import { type Baseline, READING } from '#shared/record/progress/baseline.ts'
import { isReleased, withCurrentBudgets } from '../../budgets/reread.ts'
import { STRICT_BOUNDS, WHOLE_NAMES, WHOLE_VALUES } from '../../readings.ts'
import type { UpgradeStep } from '../../step.ts'
import { releasedBudget, releasedStated } from './amounts.ts'
import { releasedOccurrences, rowDater } from './occurrences.ts'
import { reviewedIn } from './review.ts'

/** One adopted version with its own `baseline`, which starts as today's. `reading` is that of the year. */
export type ReadVersion = {
  version: AdoptedVersion
  index: number
  root: AdoptedVersion
  reading: number
  baseline: Baseline
}

export const versionToUpgrade = (
  reading: number,
  version: AdoptedVersion,
  index: number,
  root: AdoptedVersion,
): ReadVersion => ({ version, index, root, reading, baseline: readVersion(version, index, root) })

export const isOld = ({ reading = 0 }: AdoptedVersion): boolean => reading < READING

/** A step that leaves alone a version which was frozen today. */
const ofOldVersion =
  (convert: (read: ReadVersion) => Baseline) =>
  (read: ReadVersion): ReadVersion => {
    const baseline = isOld(read.version) ? convert(read) : read.baseline
    return equalityDeep(baseline, read.baseline) ? read : { ...read, baseline }
  }

function withReview(read: ReadVersion): ReadVersion {
  const { version, index, root, reading } = read
  const { frozen } = version
  const review =
    isOld(version) && reading >= WHOLE_NAMES && !frozen.plan.review ? reviewedIn(baselineLinesOf(frozen)) : []
  if (review.length === 0) return read
  return versionToUpgrade(
    reading,
    { ...version, frozen: { ...frozen, plan: { ...frozen.plan, review } } },
    index,
    root,
  )
}

function withReleasedOccurrences({ version: { frozen }, root, reading, baseline }: ReadVersion): Baseline {
  const { plan } = frozen
  const range = rangeOf(plan, root.adoptedOn)
  // Keys were made in a year that only the schedule's own blocks decided.
  const monthly = plan.monthly.filter(({ source }) => source === 'block')
  const keyRange = rangeOf({ ...plan, monthly }, root.recordedAs ?? root.adoptedOn)
  const [rangeFor, dated] = [itemRanges(plan.monthly, range), rowDater(baselineLinesOf(frozen))]
  const items = baseline.items.map((row, at) => {
    const item = plan.monthly[at] ?? row
    const current = releasedOccurrences(dated(item), row.key, rangeFor(item), reading)
    const occurrences =
      keyRange.from === range.from
        ? current
        : withKeysOf(releasedOccurrences(item, row.key, keyRange, reading), current)
    return { ...row, occurrences }
  })
  return { ...baseline, items }
}

function unreviewedLines({ frozen }: AdoptedVersion): BaselineLine[] {
  const reviewed = new Set(frozen.plan.review)
  return baselineLinesOf(frozen).filter(({ block }) => !reviewed.has(block))
}

function withBudgetsFromWords({ version, baseline }: ReadVersion): Baseline {
  const { plan } = version.frozen
  if (plan.budget) return baseline
  const lines = unreviewedLines(version).map(({ text, type, section }) => ({
    text,
    isItem: type === 'monthlyItem',
    isInBudgetSection: section?.kind === 'budget',
  }))
  const [stated, costed] = [statedTotal(lines, plan.period), withCurrentBudgets(version.frozen)]
  // Spending has been reported in this currency, so the frozen amounts come first.
  const first = stated ?? plan.monthly.find(({ amount }) => amount)?.amount ?? null
  const { figures, budgetOf } = budgetsOf(costed, stated, first)
  return {
    ...baseline,
    ...figures,
    items: baseline.items.map((row, at) => ({
      ...row,
      budget: row.inReview ? null : budgetOf(costed.monthly[at]),
    })),
    goals: baseline.goals.map((row, at) => ({ ...row, budget: budgetOf(costed.goals[at]) })),
  }
}

function withoutGoalBudgets({ version: { frozen }, baseline }: ReadVersion): Baseline {
  const goals = baseline.goals.map((row, at) => {
    const { budget: _budget, ...unbudgeted } = row
    const goal = frozen.plan.goals[at]
    return goal === undefined || isReleased(goal) ? unbudgeted : row
  })
  return { ...baseline, goals }
}

function withFirstAmounts(read: ReadVersion): ReadVersion {
  const { version, reading } = read
  if (reading >= WHOLE_VALUES) return read
  const { total: _total, ...baseline } = read.baseline
  const { monthly, lang } = version.frozen.plan
  const stated = releasedStated(unreviewedLines(version), reading)
  const currency =
    (stated ?? monthly.find(({ amount }) => amount)?.amount)?.unit ?? (lang === 'en' ? 'yuan' : '元')
  const items = baseline.items.map((row) => {
    const times = row.occurrences.filter(({ removed }) => !removed).length
    return { ...row, budget: row.inReview ? null : releasedBudget(row, times, currency) }
  })
  return { ...read, baseline: { ...baseline, currency, budget: stated && ceilingOf(stated), items } }
}

/** 负责人：王芳，经费1.5万元 was frozen as one field, which it still is with a colon in place of the point. */
function withoutJoinedFields({ version: { frozen }, baseline }: ReadVersion): Baseline {
  const entries = Map.groupBy([...frozen.plan.goals, ...frozen.plan.monthly], ({ block }) => block)
  const measures = baseline.measures.map((measure) => {
    const { block, quote } = measure
    const joined = quote.replace(/(?<=\d)[.,](?=\d)/gu, ':')
    const isEntry =
      withoutLabelled(quote) !== quote &&
      entries.get(block)?.some(({ title }) => title && isTitleOf(title, joined))
    return isEntry ? { ...measure, proposed: false } : measure
  })
  return { ...baseline, measures }
}

/** An amendment does not change how its year is scored. */
function withoutStrictBounds(read: ReadVersion): ReadVersion {
  const { index, root, baseline } = read
  if (index === 0 || (root.reading ?? 0) >= STRICT_BOUNDS || !baseline.goals.some(({ strict }) => strict))
    return read
  return {
    ...read,
    baseline: { ...baseline, goals: baseline.goals.map(({ strict: _strict, ...goal }) => goal) },
  }
}

/** From today's rows of one frozen text to those that its year has had. */
export const VERSION_UPGRADES: readonly UpgradeStep<ReadVersion>[] = [
  { name: 'a review of past work is found in the text', writtenUpTo: '0.3', up: withReview },
  {
    name: 'occurrences keep their days and keys',
    writtenUpTo: '0.9',
    up: ofOldVersion(withReleasedOccurrences),
  },
  {
    name: 'budgets are read from the frozen words',
    writtenUpTo: '0.6',
    up: ofOldVersion(withBudgetsFromWords),
  },
  { name: 'a goal has no budget', writtenUpTo: '0.5', up: ofOldVersion(withoutGoalBudgets) },
  { name: 'a budget is the first number of its clause', writtenUpTo: '0.5', up: withFirstAmounts },
  {
    name: 'a sentence whose fields were joined is no measure',
    writtenUpTo: '0.7',
    up: ofOldVersion(withoutJoinedFields),
  },
  { name: 'an amendment has no strict bounds', writtenUpTo: '0.8', up: withoutStrictBounds },
]
