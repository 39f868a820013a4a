import { canTick } from '../progress/doneAsPlanned.ts'
import type { ProgressRow } from '../progress/rows.ts'

/** What "select all" takes: no work of a later month, and none that somebody reported as not done. */
export const isReadyToTick = (row: ProgressRow, today: string): boolean =>
  canTick(row, today) &&
  !row.hidden &&
  row.origin !== 'removed' &&
  (row.status === 'unreported' || row.status === 'under-way') &&
  (row.span === null || row.span.first.slice(0, 7) <= today)
