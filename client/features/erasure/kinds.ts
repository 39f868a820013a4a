import type { EventKind } from '#shared/record/subjects.ts'
import type { ErasureWords } from './messages.ts'

const NAMES: Partial<Record<EventKind, keyof ErasureWords['kinds']>> = {
  comment: 'comment',
  reply: 'comment',
  objection: 'objection',
  'objection-answered': 'answer',
  'comments-answered': 'answer',
  published: 'contact',
  'meeting-planned': 'meetingContact',
  'meeting-corrected': 'reason',
  'progress-reported': 'report',
  'report-corrected': 'report',
  'row-added': 'row',
  'row-renamed': 'row',
  'criterion-added': 'score',
  'criterion-changed': 'score',
  'score-explained': 'score',
  'review-explained': 'score',
  'summary-answered': 'summary',
}

/** What people call an event of this kind. */
export const kindName = (words: ErasureWords, kind: string | undefined): string =>
  words.kinds[NAMES[kind as EventKind] ?? 'other']
