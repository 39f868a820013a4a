/** What members have decided about a plan's text, beyond its words. See docs/develop/reader.md#decisions. */
import { z } from 'zod'
import { FIELD_NAMES } from '../fields/fields.ts'

export const SUM_ROLES = ['counted', 'income', 'stated', 'subtotal', 'leftOut'] as const
export type SumRole = (typeof SUM_ROLES)[number]

/** Why a decision does not hold any more. A sum is then left out for this reason. */
const REASONS = [
  'now-income',
  'past',
  'rate',
  'partial',
  'outdated-total',
  'in-plain-text',
  'reworded',
] as const
export type DecisionReason = (typeof REASONS)[number]

const Id = z.string().regex(/^[\w-]+$/u)
const Hash = z.string().regex(/^\w*$/u)
const OfBlock = { block: Id }
/** A _part_ is one row, sum or sentence of a block. It is named by a hash of its words, so deleted words do not stay. */
const OfPart = { block: Id, part: Hash }

/** A sum or a row as it was when a member last decided something in its line. */
const SeenPart = z.object({
  part: Hash,
  /** Hashes, by which it is recognised when either its title or its values have changed. */
  title: Hash,
  values: Hash,
  /** A row's title without the values that it holds, such as a goal's figure, with which both hashes change. */
  stem: Hash.optional(),
  /** What a sum looked like, such as `income`, or the kind that a row was marked as. */
  shape: z.string(),
  /** For a total that she entered, the rate and the count that it comes from. Otherwise ''. */
  basis: Hash,
})
export type SeenPart = z.infer<typeof SeenPart>

export const Decision = z
  .discriminatedUnion('about', [
    /** What a whole line is. Null withdraws that. */
    z.object({ about: z.literal('line'), ...OfBlock, is: z.enum(['goal', 'item', 'plain']).nullable() }),
    /** A goal or a task is out of the table although its words stay, or is confirmed. */
    z.object({ about: z.literal('row'), ...OfPart, is: z.enum(['dropped', 'kept']) }),
    /** What a sum of money is. Null withdraws that. */
    z.object({ about: z.literal('sum'), ...OfPart, role: z.enum(SUM_ROLES).nullable() }),
    /** The sums or the rows that a line had at its last decision. With these, decisions follow its later edits. */
    z.object({
      about: z.literal('parts'),
      ...OfBlock,
      of: z.enum(['sums', 'rows']),
      parts: z.array(SeenPart),
    }),
    /** A row's doubtful reading is right as it stands. */
    z.object({ about: z.literal('reading'), ...OfPart }),
    /** A member entered this value of a row, where no label shows that. */
    z.object({ about: z.literal('value'), ...OfPart, field: z.enum(FIELD_NAMES) }),
    /** A person whom a row's sentence names is its owner. It holds when the other words change. */
    z.object({
      about: z.literal('owner'),
      ...OfBlock,
      name: z.string(),
      /** Her name as the line has it, if that is a short one: 老左. */
      words: z.string().optional(),
      kind: z.enum(['goal', 'monthlyItem']),
      /** The row is at `place`, from 0, among the `count` rows of its kind and block whose sentences have the name. */
      place: z.int().nonnegative(),
      count: z.int().nonnegative(),
      /** The block had no other row of its kind. While that is so, the name may stand anywhere in it. */
      isAlone: z.boolean(),
      isGiven: z.boolean(),
    }),
    /** A sentence that is no row names no work to track. */
    z.object({ about: z.literal('sentence'), ...OfPart }),
    /** A yes or no to some exact words, such as a warning of Check that she dismissed. */
    z.object({ about: z.literal('words'), ...OfPart, isRight: z.boolean(), isSum: z.boolean().optional() }),
    /** Whether each line of a name and a price under this heading is a cost. */
    z.object({ about: z.literal('section'), ...OfBlock, hasCosts: z.boolean() }),
    /** This block lost a dash in copying, so the plan's other figures stay in doubt once it is rewritten. */
    z.object({ about: z.literal('lostDash'), ...OfBlock }),
    /** Whether the costs include the budgets of the goals and tasks. */
    z.object({ about: z.literal('costs'), includeEntries: z.boolean() }),
    /** Whether the day or the month comes first in the plan's dates, such as 04/06. */
    z.object({ about: z.literal('dates'), order: z.enum(['day', 'month']) }),
    /** The table gave a row another title, or deleted it. Both titles are hashed. */
    z.object({ about: z.literal('rename'), from: Hash, to: Hash }),
    /** These words are a name. A sentence that still has a former owner is found by it. */
    z.object({ about: z.literal('name'), name: z.string() }),
    /** Which of several equal passages is a comment's own, or is not. `place` is '' if its words are just gone. */
    z.object({ about: z.literal('anchor'), anchor: Hash, is: z.enum(['own', 'gone']), place: Hash }),
    /** The reader asks about a sum or a row again. It is never stored. */
    z.object({ about: z.literal('question'), ...OfPart, reason: z.enum(REASONS) }),
  ])
  .meta({ id: 'Decision' })
export type Decision = z.infer<typeof Decision>

export type DecisionAbout<About extends Decision['about']> = Extract<Decision, { about: About }>
