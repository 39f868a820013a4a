import type { ColumnRole } from '#shared/plan/blocks/block.ts'
import type { Deadline, Part, SectionKind } from '#shared/plan/plan.ts'
import type { Recurrence } from '../phrases/recurrence.ts'

/** Shared empty arrays, so that unchanged states and contexts compare equal by identity. */
export const NO_COLUMNS: readonly ColumnRole[] = []
export const NO_MONTHS: readonly number[] = []

/** What the reader carries from one block to the next. */
export type ReaderState = {
  /** The kind of the current level-1 section. */
  readonly sectionKind: SectionKind
  /** The document is a report on past work (工作总结). */
  readonly isReport: boolean
  /** The current section describes past work. */
  readonly isPast: boolean
  /** The level-1 heading also names tasks (二、目标任务). */
  readonly sectionHasTasks: boolean
  /** The part of the month in the last month heading (四月下旬). */
  readonly part: Part | null
  /** The days in the last month heading (3月5日). */
  readonly day: string | null
  /** The columns of the last plain-text table header. */
  readonly columns: readonly ColumnRole[]
  /** The months and level of the enclosing stage heading (宣传阶段（3月—4月）); level 0 outside a stage. */
  readonly stageMonths: readonly number[]
  readonly stageLevel: number
  /** The day of that heading, if it is only a day (MARCH 9). */
  readonly stageDay: string | null
  /** The months, day and `listDepth` of the paragraph that heads the current list. */
  readonly list: {
    readonly months: readonly number[]
    readonly day: string | null
    readonly depth: number
  } | null
  /** The N of the section's last line that starts with N. */
  readonly lastNumber: number | null
  /** The date in the last numbered paragraph. */
  readonly deadline: Deadline | null
  /** The recurrence of the current list (每周工作：). */
  readonly recurrence: Recurrence | null
  /** A time given below the last heading has made it an item. */
  readonly isHeadingDated: boolean
  /** The level of such a heading, also below its subheadings (活动目的：); 0 for none. */
  readonly datedLevel: number
  /** How many of the next blocks only give fields of the one above them. */
  readonly fieldLines: number
  readonly hasTitle: boolean
  readonly hasSection: boolean
}

export const INITIAL_READER_STATE: ReaderState = {
  sectionKind: 'other',
  isReport: false,
  isPast: false,
  sectionHasTasks: false,
  part: null,
  day: null,
  columns: NO_COLUMNS,
  stageMonths: NO_MONTHS,
  stageLevel: 0,
  stageDay: null,
  list: null,
  lastNumber: null,
  deadline: null,
  recurrence: null,
  isHeadingDated: false,
  datedLevel: 0,
  fieldLines: 0,
  hasTitle: false,
  hasSection: false,
}

/** Equality by value. Identity is the usual case, but an edited line yields new objects with the same content. */
export const isEqualByValue = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && JSON.stringify(a) === JSON.stringify(b))

const FIELDS = Object.keys(INITIAL_READER_STATE) as (keyof ReaderState)[]

export const isSameState = (a: ReaderState, b: ReaderState): boolean =>
  FIELDS.every((field) => isEqualByValue(a[field], b[field]))
