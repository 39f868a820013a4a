import { isOpen } from './due.ts'
import { MAX_TICKS, type ProgressEvent, type ReportContent } from '#shared/record/progress/events.ts'
import type { Row, Work } from './rows.ts'
import type { Progress } from './rollUp.ts'

export type Tick = { row: Row } & Pick<
  ReportContent,
  'note' | 'sentence' | 'participants' | 'honour' | 'spent'
>

export const canTick = ({ kind, status }: Row): boolean => kind !== 'goal' && status !== 'done'

/**
 * The date to offer for a report on a row or an occurrence: its last planned day, or today if that is still to come.
 * It is never before the last status, which would then outrank the new one.
 */
export function plannedDate(
  { baseline }: Pick<Progress, 'baseline'>,
  work: Row | Work,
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
 * A row that is due in several months is done in each. To undo an event, withdraw its id.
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
    const open = row.kind === 'monthly' ? row.occurrences.filter(isOpen) : []
    const done = (open.length > 0 ? open : [row]).map((one) => ({
      work: one.key,
      date: plannedDate(progress, one, today),
    }))
    const details = detailsOf(tick)
    const last = details && done.pop()
    if (last)
      events.push({
        kind: 'progress-reported',
        content: { ...last, status: 'done', asPlanned: true, ...details },
      })
    return done
  })
  for (let from = 0; from < plain.length; from += MAX_TICKS)
    events.push({ kind: 'work-ticked', done: plain.slice(from, from + MAX_TICKS) })
  return events
}
