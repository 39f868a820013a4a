/** 更正: what the chair changed in a recorded meeting. */
import { z } from 'zod'
import { MeetingCounts } from './events.ts'

/** The part of a meeting that can be corrected. */
export const MeetingRecord = MeetingCounts.extend({ meeting: z.string(), date: z.iso.date() })
export type MeetingRecord = z.infer<typeof MeetingRecord>

/** `on` is the day of the correction. */
export const MeetingCorrection = z.object({
  on: z.iso.date(),
  reason: z.string(),
  before: MeetingRecord,
  after: MeetingRecord,
})
export type MeetingCorrection = z.infer<typeof MeetingCorrection>

type Field = keyof MeetingRecord
const FIELDS: readonly Field[] = ['date', 'meeting', 'eligible', 'present', 'yes', 'no', 'abstain', 'invalid']

export const correctedMeetingFields = (before: MeetingRecord, after: MeetingRecord): Field[] =>
  FIELDS.filter((field) => before[field] !== after[field])

/** A year that was closed by mistake and opened again. */
export type Reopening = Pick<MeetingCorrection, 'on' | 'reason'>
