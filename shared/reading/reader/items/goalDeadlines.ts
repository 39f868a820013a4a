/** A date that is only the deadline of a target makes no task: Recruit at least 30 members by 30 June. */
import type { GoalReading } from '../goals/goals.ts'
import { datesIn } from '../phrases/dates.ts'
import { isDeadlineOnly } from '../phrases/deadlines.ts'
import { peopleIn } from '../phrases/people.ts'
import { clausesOf, type Span } from '../text/clauses.ts'
import { toSimplified } from '../text/toSimplified.ts'
import type { ItemReading } from './items.ts'
import { startsWithSeason } from './seasonalItems.ts'

const overlap = (one: Span, other: Span): boolean => one.start < other.end && other.start < one.end

/** A plain count may be scheduled work (6月底前举办讲座2场), but a bound states a level to reach. */
const isLevel = ({ comparator }: GoalReading): boolean => comparator === '>=' || comparator === '<='

function isDeadline(words: string): boolean {
  const [date, other] = datesIn(words)
  if (date === undefined || other !== undefined) return false
  return /\b(?:by|before) $/iu.test(words.slice(0, date.start)) || /^[之以]?前/u.test(words.slice(date.end))
}

function onlyDatesGoals(text: string, item: ItemReading, goals: readonly GoalReading[]): boolean {
  const [month, other] = item.months
  if (month === undefined || other !== undefined || item.recurrence !== null) return false
  const own = goals.filter((goal) => overlap(goal, item))
  if (own.length === 0 || !own.every((goal) => isLevel(goal) && goal.deadline?.month === month)) return false
  const words = toSimplified(text.slice(item.start, item.end))
  const addsNothing = ({ start, end }: Span): boolean =>
    own.some((goal) => overlap(goal, { start: item.start + start, end: item.start + end })) ||
    isDeadlineOnly(words.slice(start, end)) ||
    peopleIn(words.slice(start, end)).owners.length > 0
  return isDeadline(words) && clausesOf(words, 'comma').every(addsNothing)
}

/** One percent is a level, and 一次 says how often. */
const COUNTS_NO_THING = /[%元次场場期届屆\p{Sc}]/u

/** Only such a goal can be a twin (../twins.ts). */
export const isSmallCount = ({ comparator, value }: Pick<GoalReading, 'comparator' | 'value'>): boolean =>
  comparator === '=' && (value === 1 || value === 2)

function countsObjectOf({ value, unit }: GoalReading, { months, recurrence, task }: ItemReading): boolean {
  if (recurrence !== null) return false
  if (months.length > 0) return value === 1 && !COUNTS_NO_THING.test(unit ?? '%')
  return startsWithSeason(task) && /^[次场場期]$/u.test(unit ?? '')
}

/** 年底前建好一间休息室, 秋季开展一次登山: each is a task, and its count is no target beside it. */
export const withoutTaskObjects = (
  goals: readonly GoalReading[],
  items: readonly ItemReading[],
): GoalReading[] =>
  goals.filter((goal, at) => {
    const isAlone = [goals[at - 1], goals[at + 1]].every((other) => other?.start !== goal.start)
    return !(
      isSmallCount(goal) &&
      isAlone &&
      items.some((item) => overlap(item, goal) && countsObjectOf(goal, item))
    )
  })

/** The items of a paragraph, without those that say nothing but its goals, their deadline and their owners. */
export const withoutGoalDeadlines = (
  text: string,
  items: readonly ItemReading[],
  goals: readonly GoalReading[],
): ItemReading[] => items.filter((item) => !onlyDatesGoals(text, item, goals))
