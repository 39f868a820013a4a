/** Members' answers (对, 不对) to goals and items that were found in running text or in a table. */
import { z } from 'zod'
import type { FieldName } from '../fields/fields.ts'
import { hashOf } from '../lib/hash.ts'
import type { BlockId } from '../ids.ts'
import type { Sum } from '../plan.ts'
import { isMarked } from '../blocks/readAs.ts'

export const Verdict = z.enum(['right', 'wrong'])
export type Verdict = z.infer<typeof Verdict>
/** By `verdictKey`. */
export const Verdicts = z.record(z.string().regex(/^[\w-]+ \w+$/u), Verdict)
export type Verdicts = z.infer<typeof Verdicts>

/** A goal or an item. */
export type Judged = { block: BlockId; quote: string; metric?: string }

const YEARS = /(?:19|20)\d\d|[\d〇○零一二三四五六七八九]{2,4}(?=[学學]?年)/gu

export const withoutYears = (words: string): string => words.replace(YEARS, '')

/** A verdict holds while its words stay the same. Years do not count, so it also holds in next year's copy. */
export const verdictKey = ({ block, quote, metric }: Judged): string =>
  `${block} ${hashOf(withoutYears(`${metric ?? '-'} ${quote}`)).toString(36)}`

/** A verdict that a member entered this field's value, where no label shows it: it stands in the sentence or the row. */
export const enteredKey = ({ block, quote, metric = '-' }: Judged, field: FieldName): string =>
  verdictKey({ block, quote, metric: `${metric} ${field}` })

/** A verdict that these words stay in the text and give no row. Unlike `verdictKey`, it holds for any entry. */
export const droppedKey = ({ block, quote, metric = '-' }: Judged): string =>
  verdictKey({ block, quote, metric: `${metric} dropped` })

/** A verdict that a doubtful reading is right as it stands. Only a goal or item block can store a correction instead. */
export const asReadKey = ({ block, quote, metric = '-' }: Judged): string =>
  verdictKey({ block, quote, metric: `${metric} asRead` })

/** A verdict that a line with these words stays what it is, although they could open a month or a section. */
export const opensNothingKey = ({ block, quote }: Judged): string =>
  verdictKey({ block, quote, metric: 'opensNothing' })

/** Marks the key of a dropped sentence. */
export const SENTENCE = ' sentence_'

/** A verdict that a sentence, which is no goal or item, names no work to track. */
export const droppedSentenceKey = (sentence: Judged): string => verdictKey(sentence).replace(' ', SENTENCE)

export const blockOfKey = (key: string): string => key.slice(0, key.indexOf(' '))

/** The blocks that have verdicts. */
export const judgedBlocks = (verdicts: Verdicts = {}): ReadonlySet<string> =>
  new Set(Object.keys(verdicts).map(blockOfKey))

/** Whether the rules alone found the entry. What a member made one, as a block or by marking it, is not rejected. */
export const isRejectable = (entry: { source: string; fixed: string[] }): boolean =>
  entry.source === 'prose' && !isMarked(entry)

export const withoutRejected = <T extends Judged & { source: string; fixed: string[] }>(
  readings: T[],
  verdicts?: Verdicts,
): T[] =>
  verdicts === undefined
    ? readings
    : readings.filter(
        (one) =>
          verdicts[droppedKey(one)] !== 'wrong' &&
          !(isRejectable(one) && verdicts[verdictKey(one)] === 'wrong'),
      )

/** Marks the key of a decision about a sum. */
const SUM = ' sum_'

export const isSumKey = (key: string): boolean => key.includes(SUM)

/** Marks the key of an answer that belongs to a line (answers.ts). */
export const HELD = ' is_'

/** Whether a verdict takes a goal or an item out of the plan. */
export const isRejection = (key: string, verdict: Verdict | undefined): boolean =>
  verdict === 'wrong' && !isSumKey(key) && !key.includes(HELD) && key !== COSTS_INCLUDE_ENTRIES

/** The blocks in which a member rejected a goal or an item. */
export const rejectedBlocks = (verdicts: Verdicts = {}): ReadonlySet<string> =>
  new Set(
    Object.keys(verdicts)
      .filter((key) => isRejection(key, verdicts[key]))
      .map(blockOfKey),
  )

/** A verdict that a block lost a dash in copying. It keeps the plan's other figures in doubt once that one is rewritten. */
export const lostDashKey = (block: string): string => `${block} lostDash`

export const notesLostDash = (verdicts: Verdicts = {}): boolean =>
  Object.keys(verdicts).some((key) => key.endsWith(lostDashKey('')))

/** What a member can say that a sum of money is. */
export const SUM_ROLES = ['counted', 'stated', 'subtotal', 'leftOut'] as const
export type SumRole = (typeof SUM_ROLES)[number]

type JudgedSum = Pick<Sum, 'block' | 'quote' | 'title'>

const sumKey = ({ block, quote, title }: JudgedSum, role: SumRole): string =>
  verdictKey({ block, quote, metric: `${role} ${title}` }).replace(' ', SUM)

/** Every role gets a verdict, so that of two decisions made at the same time, one wins whole. Null withdraws a decision. */
export const sumVerdicts = (sum: JudgedSum, role: SumRole | null): Verdicts =>
  Object.fromEntries(SUM_ROLES.map((one) => [sumKey(sum, one), one === role ? 'right' : 'wrong']))

/** A decision holds while the sum and its title stay the same. */
export const decidedRole = (sum: JudgedSum, verdicts: Verdicts = {}): SumRole | undefined =>
  SUM_ROLES.find((role) => verdicts[sumKey(sum, role)] === 'right')

/** Why an answer does not hold any more. A sum is then left out for this reason. */
const REASONS = [
  'now-income',
  'past',
  'rate',
  'partial',
  'outdated-total',
  'in-plain-text',
  'reworded',
] as const
export type Reason = (typeof REASONS)[number]

const ASKED = ' asked_'

/** A verdict that a sum or a row is asked about again. The reader gives it, and it is never stored. */
export const askedKey = (about: Judged & { title?: string | undefined }, reason: Reason): string =>
  verdictKey({ ...about, metric: `${reason} ${about.title}` }).replace(' ', ASKED)

export const isAskedKey = (key: string): boolean => key.includes(ASKED)

export const askedReason = (sum: JudgedSum, verdicts: Verdicts): Reason | undefined =>
  REASONS.find((reason) => askedKey(sum, reason) in verdicts)

/** The key of the answer to whether the costs include the budgets of the goals and items. */
export const COSTS_INCLUDE_ENTRIES = 'plan costsIncludeEntries'
