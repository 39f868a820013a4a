import { z } from 'zod'
import { BlockId, EventId, PlanId } from '#shared/plan/ids.ts'
import { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { BudgetTotal } from '#shared/reading/budget/schema.ts'
import { Key, Rating, DateSpan, WorkStatus } from './events.ts'

/** A row of the score sheet, as read from the text. `points` is null if the text states none. */
export const Criterion = z.object({
  key: Key,
  removed: z.boolean(),
  block: z.string(),
  quote: z.string(),
  points: z.number().nullable(),
  /** The wording on the sheet, if it is not the quote. */
  text: z.string().optional(),
  group: z.string().optional(),
  /** A line with points that is no criterion. It is on the sheet only if it has scores. */
  superseded: z.literal(true).optional(),
})
export type Criterion = z.infer<typeof Criterion>

export type { DateSpan }

/** Stamped on rounds and closings, to tell them from those that shared/upgrade converts. It never rises, because baselines are stored. */
export const READING = 12

/** An amendment has dropped what is `removed`. It is kept for its reports. */
const tracked = { key: Key, removed: z.boolean() }
/** The nearest heading above. */
const section = BlockId.nullable()

/** The row that the reading proposes to merge it into, because they are the same work. */
const into = Key.optional()

/** `slot` names its month, or its place in a week. `span` is null for an item without a date. */
const Occurrence = z.object({ ...tracked, slot: z.string(), span: DateSpan.nullable() })
export type Occurrence = z.infer<typeof Occurrence>

const TrackedItem = MonthlyItem.extend({
  ...tracked,
  section,
  /** The name of its row. */
  title: z.string().optional(),
  /** It is in a review of past work, and has a row only if it was reported on. */
  inReview: z.boolean().optional(),
  into,
  occurrences: z.array(Occurrence),
  /** For all occurrences together. */
  budget: z.number().nullable(),
})
export type TrackedItem = z.infer<typeof TrackedItem>

const TrackedGoal = Goal.extend({
  ...tracked,
  section,
  due: z.iso.date().nullable(),
  measure: z.enum(['sum', 'latest', 'rating']),
  title: z.string().optional(),
  budget: z.number().nullable().optional(),
  /** The target holds for each of several units: 每个分会每年活动两次. */
  perUnit: z.boolean().default(false),
  /** False for a slogan, or a target that an item states already. It has a row only if it was reported on. */
  proposed: z.boolean().default(true),
})
export type TrackedGoal = z.infer<typeof TrackedGoal>

/** A paragraph of prose, or one numbered point of it. Every one has a key, whether or not it is `proposed` as a row. */
const TrackedMeasure = z.object({
  ...tracked,
  block: BlockId,
  section,
  title: z.string(),
  /** The plan's own words, without their number. */
  quote: z.string(),
  owners: z.array(z.string()),
  proposed: z.boolean(),
  into,
})
export type TrackedMeasure = z.infer<typeof TrackedMeasure>

/** How a year stood when `event` closed it. */
const Closed = z.object({
  event: EventId,
  counts: z.record(z.enum([...WorkStatus.options, 'total']), z.int()),
  planned: z.number().nullable(),
  /** Without the hidden ones. */
  rows: z.array(
    z.object({
      key: Key,
      status: z.enum([...WorkStatus.options, 'unreported']),
      goal: z
        .object({
          actual: z.number().nullable(),
          outOf: z.number().nullable(),
          verdict: z.enum([...Rating.options, 'unreported', 'short', 'above', 'unjudged']),
          share: z.number(),
        })
        .nullable(),
    }),
  ),
})
export type Closed = z.infer<typeof Closed>

/** What progress is measured against: the latest adopted version, with keys that survive amendments. It is stored at adoption. */
export const Baseline = Plan.pick({ lang: true, title: true, organisation: true, sections: true }).extend({
  version: z.literal(1),
  reading: z.int().default(0),
  root: PlanId.describe(
    'The first adopted version. Post reports to it: its journal holds the progress of all versions. A token needs access to it and to `current`.',
  ),
  current: PlanId,
  tracksTable: z
    .literal(true)
    .optional()
    .describe(
      'Set if the first version’s round has it, as every new round does. Each goal and item of the task table then counts as one row, and a measure only once it has a report or a date.',
    ),
  span: DateSpan,
  items: z.array(TrackedItem),
  goals: z.array(TrackedGoal),
  measures: z.array(TrackedMeasure).default([]),
  /** What a summary takes its words from. */
  prose: z.array(z.object({ block: BlockId, section, text: z.string() })).default([]),
  /** Empty unless the plan is a 职工之家 scheme. */
  criteria: z.array(Criterion),
  currency: z.string(),
  /** The total that the text states. */
  budget: z.number().nullable(),
  /** What the budgets of goals and items come to. */
  total: BudgetTotal.optional(),
  undecided: z
    .enum(['text', 'items'])
    .optional()
    .describe(
      'The budget that undecided sums could still change: the total in the `text`, or the sum of the `items` and costs. Absent if there are none.',
    ),
  kept: z
    .object({
      correction: z.object({ planned: z.number(), currency: z.string(), leftOut: z.int() }).optional(),
    })
    .optional()
    .describe(
      'Set if the year keeps budgets that its words may not give. The plan’s files then show these figures. `correction` is the total by its words, if that differs.',
    ),
  rowPerOccurrence: z
    .literal(true)
    .optional()
    .describe('Set if the closed year has a row for each time that an item was due, and counts only those.'),
  closed: Closed.optional(),
})
export type Baseline = z.infer<typeof Baseline>
