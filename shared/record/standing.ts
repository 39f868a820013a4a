import { z } from 'zod'

/** The stops of the stage bar. Unlike a `Stage`, 公示 is one of them. */
export const Phase = z.enum(['draft', 'consultation', 'ballot', 'publicity', 'in-force', 'closed'])
export type Phase = z.infer<typeof Phase>

/**
 * Something that a person can do to move a plan on. `/plan/:id?step=NAME` starts it. To add one, name it here, offer it in
 * nextStep.ts, and give it a label in client/features/stage and an entry in client/pages/plan/steps.tsx.
 */
export const StepName = z.enum([
  'import',
  'consult',
  'remind',
  'deadline',
  'comment',
  'agree',
  'answer',
  'submit',
  'record',
  'meeting',
  'vote',
  'revote',
  'telephone',
  'announce',
  'tally',
  'confirm',
  'teller',
  'withdraw',
  'download',
  'materials',
  'publish',
  'notice',
  'objections',
  'object',
  'progress',
  'summary',
  'halfYear',
  'nextYear',
  'amend',
  'amendment',
  'correct',
  'redraft',
  'newDraft',
  'reopen',
])
export type StepName = z.infer<typeof StepName>

const StandingStatus = z.discriminatedUnion('kind', [
  z.object({ kind: z.enum(['empty', 'drafting', 'amending', 'consulted', 'failed', 'withdrawn']) }),
  z.object({ kind: z.literal('outdated'), lastMonth: z.string() }),
  z.object({
    kind: z.literal('consulting'),
    deadline: z.iso.date().nullable(),
    isOver: z.boolean(),
    /** Null for those who do not run the consultation. */
    read: z.int().nullable(),
    audience: z.int().nullable(),
    /** This person has declared 已阅，无意见. */
    hasAgreed: z.literal(true).optional(),
  }),
  z.object({ kind: z.literal('voting'), voted: z.int(), eligible: z.int(), closesAt: z.int().nullable() }),
  z.object({ kind: z.enum(['others-voting', 'counting', 'confirming', 'teller-missing']) }),
  z.object({ kind: z.literal('adopted'), date: z.iso.date().nullable() }),
  z.object({ kind: z.literal('published'), closesAt: z.int() }),
  z.object({ kind: z.enum(['closed', 'superseded', 'void']) }),
])
export type StandingStatus = z.infer<typeof StandingStatus>

/** Where a plan stands for one person. It is plain data, so a route can return it. */
export const Standing = z.object({
  phase: Phase,
  /** The stops of this document, in order. */
  phases: z.array(Phase),
  /** Earlier stops that it did not pass through. */
  skipped: z.array(Phase),
  status: StandingStatus,
  /** Comments or objections that wait for this person's answer. */
  waiting: z.int(),
  next: StepName.nullable(),
  /** Shown quietly beside `next`. */
  beside: z.array(StepName),
  /** Offered in a menu. */
  more: z.array(StepName),
})
export type Standing = z.infer<typeof Standing>

/** Every step that the person may take now. */
export const stepsOf = ({ next, beside, more }: Standing): StepName[] =>
  next === null ? [...beside, ...more] : [next, ...beside, ...more]
