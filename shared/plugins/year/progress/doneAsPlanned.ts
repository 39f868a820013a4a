import { isOpenWork, isRoutine, expectedFrom } from './due.ts'
import { MAX_TICKS, type ProgressEvent, type ReportContent } from '#shared/record/progress/events.ts'
import type { ProgressRow, Work } from './rows.ts'
import type { Progress } from './rollUp.ts'

export type Tick = { row: ProgressRow } & Pick<
  ReportContent,
  'note' | 'sentence' | 'participants' | 'honour' | 'spent'
>

const hasCome = (work: Work, today: string): boolean => (expectedFrom(work) ?? '') <= today

/** An arrangement is done as a whole only from its last month on. Other work is done time by time. */
function isDoneAsWhole({ kind, occurrences }: ProgressRow, today: string): boolean {
  const runsOn = occurrences.some((one) => isOpenWork(one) && !hasCome(one, `${today.slice(0, 7)}-31`))
  return kind !== 'monthly' && (occurrences.length === 1 || !runsOn)
}

/** False once all that has come is reported, so that a second tick does not reach a later time. */
export function canTick(row: ProgressRow, today: string): boolean {
  const { kind, status, occurrences } = row
  if (kind === 'goal' || status === 'done') return false
  if (isDoneAsWhole(row, today)) return true
  if (kind === 'standing' && isRoutine(row)) return status !== 'under-way'
  return (
    occurrences.some((one) => isOpenWork(one) && hasCome(one, today)) ||
    !occurrences.some((one) => one.status === 'done')
  )
}

/** The open times that have come. If none has, the first was done early. */
function tickedTimes(row: ProgressRow, today: string): (ProgressRow | Work)[] {
  const open = isDoneAsWhole(row, today) ? [] : row.occurrences.filter(isOpenWork)
  const come = open.filter((one) => hasCome(one, today))
  return come.length > 0 ? come : [open[0] ?? row]
}

/**
 * The date to offer for a report on a row or an occurrence: its last planned day, or today if that is still to come.
 * It is never before the last status, which would then outrank the new one.
 */
export function plannedDate(
  { baseline }: Pick<Progress, 'baseline'>,
  work: ProgressRow | Work,
  today: string,
): string {
  const due = 'due' in work ? work.due : work.occurrences.at(-1)?.due
  const planned = due ?? work.span?.last ?? baseline.span.last
  const date = planned < today ? planned : today
  const previous = work.statusReport?.date ?? date
  return previous > date ? previous : date
}

function detailsOf({ note, sentence, participants, honour, spent }: Tick): Partial<ReportContent> | null {
  const details = {
    ...(note?.trim() ? { note: note.trim() } : {}),
    ...(sentence ? { sentence } : {}),
    ...(participants === undefined ? {} : { participants }),
    ...(honour?.trim() ? { honour: honour.trim() } : {}),
    ...(spent === undefined ? {} : { spent }),
  }
  return Object.keys(details).length > 0 ? details : null
}

/**
 * The events that mark rows as done as planned: a report for each row with details, and one event for all the rest.
 * A row that is due in several months is done in each that has come. To undo an event, withdraw its id.
 */
export function doneAsPlanned(
  progress: Pick<Progress, 'baseline'>,
  ticks: readonly Tick[],
  today: string,
): ProgressEvent[] {
  const events: ProgressEvent[] = []
  const plain = ticks.flatMap((tick) => {
    const { row } = tick
    if (row.kind === 'goal') return []
    // Nobody reports each session of a routine, so until its last month it is under way.
    const goesOn = row.kind === 'standing' && isRoutine(row) && !isDoneAsWhole(row, today)
    const done = (goesOn ? [row] : tickedTimes(row, today)).map((one) => ({
      work: one.key,
      date: plannedDate(progress, one, today),
    }))
    const details = detailsOf(tick)
    const last = (details !== null || goesOn) && done.pop()
    if (last)
      events.push({
        kind: 'progress-reported',
        content: { ...last, status: goesOn ? 'under-way' : 'done', asPlanned: true, ...details },
      })
    return done
  })
  for (let from = 0; from < plain.length; from += MAX_TICKS)
    events.push({ kind: 'work-ticked', done: plain.slice(from, from + MAX_TICKS) })
  return events
}
