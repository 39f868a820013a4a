import type { Row } from '../progress/rows.ts'

/** What "select all" takes: no work of a later month, and none that somebody reported as not done. */
export const isReadyToTick = ({ kind, status, span, hidden, origin }: Row, today: string): boolean =>
  kind !== 'goal' &&
  !hidden &&
  origin !== 'removed' &&
  (status === 'unreported' || status === 'under-way') &&
  (span === null || span.first.slice(0, 7) <= today)
