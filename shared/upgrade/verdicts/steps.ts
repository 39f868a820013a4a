/**
 * A verdict on a row or a sum was stored under one hash of its meaning and its words, such as "dropped" and 5月举办棋赛.
 * ../front can only make a decision about `words` of that. These steps try each meaning on the rows and sums of the text.
 */
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { type Decision, type DecisionAbout, SUM_ROLES } from '#shared/plan/decisions/decision.ts'
import { decisionOn, type Decisions, decisionsOf, filterDecisions } from '#shared/plan/decisions/decisions.ts'
import {
  type QuotedPart,
  readingDecision,
  rowDecision,
  sumDecision,
  valueDecision,
} from '#shared/plan/decisions/parts.ts'
import { FIELD_NAMES } from '#shared/plan/fields/fields.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import type { Goal, MonthlyItem, Sum } from '#shared/plan/plan.ts'
import type { UpgradeStep } from '../step.ts'
import { formerWordsOf, startedWithSeason } from './formerRows.ts'

type Entry = Goal | MonthlyItem

/** The decisions, and what the reader found in the blocks that have any about `words`. */
export type FoundWords = {
  decisions: Decisions
  blocks: readonly {
    text: string
    entries: readonly Entry[]
    /** A goal that only counts its item's object. `end` is where the block's next entry starts. */
    twins: readonly { goal: Goal; item: MonthlyItem; end: number }[]
    sums: readonly Sum[]
  }[]
}

type Verdict = DecisionAbout<'words'>
type VerdictOn = (words: QuotedPart, meaning?: string) => Verdict | undefined

const YEARS = /(?:19|20)\d\d|[\d〇○零一二三四五六七八九]{2,4}(?=[学學]?年)/gu

/** Makes a step of a rule. The verdicts that the rule finds are used up, and today's decisions override its results. */
function placing(
  rule: (block: FoundWords['blocks'][number], verdictOn: VerdictOn) => Decision[],
  { keepsVerdicts = false } = {},
): UpgradeStep<FoundWords>['up'] {
  return (found) => {
    const { decisions, blocks } = found
    const used = new Set<Decision | undefined>()
    const verdictOn: VerdictOn = ({ block, quote, metric = '-' }, meaning) => {
      const words = [metric, ...(meaning ? [meaning] : []), quote].join(' ')
      const verdict = decisionOn(
        { about: 'words', block, part: shortHashOf(words.replace(YEARS, '')) },
        decisions,
      )
      if (!keepsVerdicts) used.add(verdict)
      return verdict
    }
    const placed = blocks.flatMap((block) => rule(block, verdictOn))
    used.delete(undefined)
    if (placed.length + used.size === 0) return found
    return {
      blocks,
      decisions: { ...decisionsOf(placed), ...filterDecisions(decisions, (one) => !used.has(one)) },
    }
  }
}

/** A plain `wrong` held only for what the rules alone had found. */
const wasRejectable = (entry: Entry): boolean => entry.source === 'prose' && !isMarked(entry)

const isWrong = (verdict: Verdict | undefined): boolean => verdict?.isRight === false

const verdictsOnSum = ({ block, quote, title }: Sum, verdictOn: VerdictOn): (Verdict | undefined)[] =>
  SUM_ROLES.map((role) => verdictOn({ block, quote, metric: `${role} ${title}` }))

/** Each role had a verdict of its own. If all were wrong, the decision was withdrawn. */
const placeSums = placing(({ sums }, verdictOn) =>
  sums.flatMap((sum) => {
    const verdicts = verdictsOnSum(sum, verdictOn)
    const role = SUM_ROLES.find((_, at) => verdicts[at]?.isRight) ?? null
    return verdicts.some(Boolean) ? sumDecision(sum, role) : []
  }),
)

/** 0.7 read any clause with a season as an item, and each line of a cell. 0.8 read other words again. */
const placeFormerRows = placing(
  ({ text, entries, twins }, verdictOn) => {
    const dropped = entries.filter((entry) => {
      const former = formerWordsOf(entry, entries, text)
      return former.length > 0 && former.every((words) => isWrong(verdictOn(words))) && !verdictOn(entry)
    })
    // Only 0.8 listed the twin of a season's item.
    const kept = twins.filter(
      ({ goal, item }) =>
        startedWithSeason(item.quote) &&
        dropped.includes(item) &&
        wasRejectable(item) &&
        !dropped.includes(goal) &&
        !isWrong(verdictOn(goal)) &&
        !isWrong(verdictOn(goal, 'dropped')),
    )
    return [
      ...kept.map(({ goal }) => rowDecision(goal, 'kept')),
      ...dropped.filter(wasRejectable).map((entry) => rowDecision(entry, 'dropped')),
    ]
  },
  { keepsVerdicts: true },
)

/**
 * A twin was listed beside its item, so it stays where a member rejected only the item. Dropping a sentence's only row
 * also decided its sum, so a decided sum shows that she saw no twin.
 */
const placeTwins = placing(
  ({ twins, sums }, verdictOn) =>
    twins.flatMap(({ goal, item, end }) => {
      const hasDecidedSum = sums.some(
        (sum) =>
          item.start <= sum.start &&
          sum.start < end &&
          verdictsOnSum(sum, verdictOn).some((one) => one?.isRight),
      )
      const isLeft = isWrong(verdictOn(item)) && wasRejectable(item) && !startedWithSeason(item.quote)
      const isRejected = isWrong(verdictOn(goal)) || isWrong(verdictOn(goal, 'dropped'))
      return isLeft && !hasDecidedSum && !isRejected ? rowDecision(goal, 'kept') : []
    }),
  { keepsVerdicts: true },
)

const placeRows = placing(({ entries }, verdictOn) =>
  entries.flatMap((entry): Decision[] => {
    const [plain, drop] = [verdictOn(entry), verdictOn(entry, 'dropped')]
    const isDropped = isWrong(drop) || (isWrong(plain) && wasRejectable(entry))
    return [
      ...(isDropped || plain?.isRight || drop?.isRight
        ? [rowDecision(entry, isDropped ? 'dropped' : 'kept')]
        : []),
      ...(verdictOn(entry, 'asRead')?.isRight ? [readingDecision(entry)] : []),
      ...FIELD_NAMES.flatMap((field) =>
        verdictOn(entry, field)?.isRight ? valueDecision(entry, field) : [],
      ),
    ]
  }),
)

/** The table of 0.8 asked about an item's months, and stored her yes under its title. */
const placeMonths = placing(({ entries }, verdictOn) =>
  entries.flatMap((entry) => {
    if (!('task' in entry)) return []
    const { block, title, task, months } = entry
    const verdict = verdictOn({ block, quote: title ?? task, metric: `months ${months.join()}` })
    return verdict?.isRight ? readingDecision(entry) : []
  }),
)

export const VERDICT_UPGRADES: readonly UpgradeStep<FoundWords>[] = [
  { name: 'rejections of rows that were divided differently', writtenUpTo: '0.8', up: placeFormerRows },
  { name: 'a twin outlives its rejected item', writtenUpTo: '0.8', up: placeTwins },
  { name: 'confirmed months', writtenUpTo: '0.8', up: placeMonths },
  { name: 'verdicts on sums', writtenUpTo: '0.9', up: placeSums },
  { name: 'verdicts on rows', writtenUpTo: '0.9', up: placeRows },
]
