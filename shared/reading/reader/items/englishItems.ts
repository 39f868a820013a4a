/** Divides an English sentence into one task for each of its dates. */
import { pattern, withFlags, words } from '../text/patterns.ts'
import { clausesOf, type Span, trimSpan } from '../text/clauses.ts'
import type { MonthPhrase } from '../phrases/dates.ts'
import { POSSESSIVE } from '../phrases/english.ts'
import { timesIn } from '../phrases/times.ts'
import { ENGLISH_QUARTER } from '../values/time/yearParts.ts'
import { repetitionIn } from '../phrases/recurrence.ts'
import { MAX_TASK_MONTHS, MAX_TIMES } from './datedItems.ts'
import { itemOf, type ItemReading, trimTask } from './items.ts'
import { markerLength } from './proseTask.ts'

const LINK = /,? (?:and then|and|then|but|followed by|while)\b |, | [-–—] /gu
const PREPOSITIONS = words`in on by before from between during until for`
/** All that precedes a date which leads its task. */
const LEAD_IN = withFlags('i', pattern`^(?:${PREPOSITIONS} )?$`)
/** Precedes a date that the task does not need. "By May" says more than its month does. */
const BEFORE_LAST_DATE = /(?:\s?[-–—:,]|\b(?:in|on|during))\s?$/iu
/** Date: 12 March only dates the line above. */
const TIME_LABEL = /^(?:(?:due |target )?dates?|when|due|deadline)$/iu
/** … and again in October. */
const SAME_TASK = withFlags('i', pattern`^(?:(?:again|also|${PREPOSITIONS}) )*$`)

const AFTER_PREPOSITION = withFlags('i', pattern`\b(?!for|from|on)${PREPOSITIONS} (?:the )?$`)

/** By the end of Q2: the quarters that date work. In "the Q2 report" one only names a thing. */
export function quarterDates(sentence: string, firstMonth: number): MonthPhrase[] {
  if (!ENGLISH_QUARTER.test(sentence)) return []
  return timesIn(sentence, { firstMonth }).flatMap(({ start, end, time: { months, part, deadline } }) => {
    const [before, own] = [sentence.slice(Math.max(0, start - 16), start), sentence.slice(start, end)]
    const isDate = ENGLISH_QUARTER.test(own) && AFTER_PREPOSITION.test(before) && !/the Q/u.test(before + own)
    // Sales fell in Q4 2026: a quarter with its year may be past, unless it is a deadline.
    const mayBePast = /\d{4}/u.test(own) && !/\b(?:by|before) /iu.test(before)
    return isDate && !mayBePast && months?.length
      ? { start, end, words: own, time: null, months, part, deadline }
      : []
  })
}

/** The fair is, it will be held, it takes place: the verb needs the date that follows. */
const NEEDS_DATE = /\b(?:(?:is|are|be|will)(?: [a-z]+)?|tak(?:es?|ing) place|falls)$/u
/** June is when we paint, March sees the fair: the date before these words is their subject. */
const NEEDS_SUBJECT = /^(?: is| are| will| has| [a-z]+s (?:the|an?|our))\b/u

/** Where each task starts and ends, with its date. A date that no link separates from the last is part of that task. */
function divide(sentence: string, start: number, [first, ...later]: readonly MonthPhrase[]): Task[] {
  const tasks = first ? [{ start, end: sentence.length, date: first }] : []
  for (const date of later) {
    const last = tasks.at(-1)
    if (last === undefined) break
    const links = [...sentence.slice(last.date.end, date.start).matchAll(LINK)]
    const leads = LEAD_IN.test(sentence.slice(last.start, last.date.start))
    const link = leads ? links.at(-1) : links[0]
    if (link === undefined) continue
    const from = last.date.end + link.index + link[0].length
    // In April and again in October, we swap books: both dates lead the task.
    const bothLead = leads && link.index === 0
    if (
      SAME_TASK.test(sentence.slice(from, date.start)) &&
      (bothLead || !/[a-z]/u.test(sentence.slice(date.end)))
    )
      last.date = {
        ...last.date,
        end: bothLead ? date.end : last.date.end,
        months: [...new Set([...last.date.months, ...date.months])],
        time: null,
      }
    else {
      last.end = from - link[0].length
      tasks.push({ start: from, end: sentence.length, date })
    }
  }
  return tasks
}
type Task = Span & { date: MonthPhrase }

/** A task's words without a date that starts or ends them, unless that would leave a fragment. */
function taskOf(sentence: string, { start, end, date }: Task): string {
  const [before, after] = [
    sentence.slice(start, date.start).replace(/^and /u, ''),
    sentence.slice(date.end, end),
  ]
  if (LEAD_IN.test(before) && !POSSESSIVE.test(after) && !NEEDS_SUBJECT.test(after))
    return trimTask(after.replace(/^\s?[-–—]/u, ''))
  const isLast = BEFORE_LAST_DATE.test(before) && /^[\s.]*$|^ \(/u.test(after)
  const undated = before.replace(BEFORE_LAST_DATE, '').trimEnd()
  return trimTask(
    isLast && !NEEDS_DATE.test(undated) ? undated + after : before + sentence.slice(date.start, end),
  )
}

export function englishItems(sentence: string, times: readonly MonthPhrase[]): ItemReading[] {
  const [first] = times
  if (first === undefined || times.length > MAX_TIMES) return []
  // Meet every month, and hold the fair in May: recurring work is read apart.
  const clauses = clausesOf(sentence.slice(0, first.end), 'comma')
  const recurring = clauses
    .slice(0, -1)
    .findLastIndex(({ start, end }) => repetitionIn(sentence.slice(start, end)) !== null)
  const start = recurring < 0 ? Math.min(markerLength(sentence), first.start) : clauses[recurring + 1]?.start
  return divide(sentence, start ?? 0, times).flatMap((one) => {
    const { months, part, time } = one.date
    const task = taskOf(sentence, one)
    if (months.length > MAX_TASK_MONTHS || !/\p{L}{2}/u.test(task) || TIME_LABEL.test(task)) return []
    const item = itemOf(sentence.slice(one.start, one.end), { months, part })
    return { ...item, ...trimSpan(sentence, one), months, part, task, time: time ?? item.time }
  })
}
