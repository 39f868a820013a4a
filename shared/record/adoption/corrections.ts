/** 更正: what the chair changed in a recorded meeting. */
import { z } from 'zod'
import { Counts } from './events.ts'

/** The part of a meeting that can be corrected. */
export const MeetingRecord = Counts.extend({ meeting: z.string(), date: z.iso.date() })
export type MeetingRecord = z.infer<typeof MeetingRecord>

/** `on` is the day of the correction. */
export const Correction = z.object({
  on: z.iso.date(),
  reason: z.string(),
  before: MeetingRecord,
  after: MeetingRecord,
})
export type Correction = z.infer<typeof Correction>

type Field = keyof MeetingRecord
const FIELDS: readonly Field[] = ['date', 'meeting', 'eligible', 'present', 'yes', 'no', 'abstain', 'invalid']

export const changedFields = (before: MeetingRecord, after: MeetingRecord): Field[] =>
  FIELDS.filter((field) => before[field] !== after[field])

/** A year that was closed by mistake and opened again. */
export type Reopening = Pick<Correction, 'on' | 'reason'>
