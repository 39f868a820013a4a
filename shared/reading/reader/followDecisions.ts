/**
 * Anna counts 保险费：210元, and Ben changes it to 235元. Her decision names the old words, so this finds the sum that they
 * have become, and repeats the decision for it. The rest of the reader looks only at the present words.
 */
import type { Decision, DecisionReason } from '#shared/plan/decisions/decision.ts'
import {
  decidedBlocks,
  type Decisions,
  decisionsOf,
  filterDecisions,
} from '#shared/plan/decisions/decisions.ts'
import { isLasting, lineKind, reachesParts, type Seen, seenIn } from '#shared/plan/decisions/lines.ts'
import { rowDecision } from '#shared/plan/decisions/parts.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import { VERDICT_UPGRADES } from '#shared/upgrade/verdicts/steps.ts'
import type { BlockRun } from './blockRun.ts'
import type { Reading } from './fields/spans.ts'
import {
  decisionOf,
  followParts,
  hasSameWords,
  lapseOf,
  type LinePart,
  type RowPart,
  rowParts,
  type SumPart,
  sumParts,
} from './lineParts.ts'
import type { BlockReading } from './readBlock.ts'
import type { SumLine } from './sums/lines.ts'

/** What the reader has found, before any decision applies. */
export type UndecidedReading = {
  runs: readonly BlockRun[]
  lines: () => readonly SumLine[]
  textOf: (entry: { block: string }) => string
}

const question = ({ block, part }: LinePart, reason: DecisionReason): Decision => ({
  about: 'question',
  block,
  part,
  reason,
})

/** A decision about the very words that were seen, or a mark that was added since, is the later one. */
function isOverruled(seen: Seen, part: LinePart, decisions: Decisions): boolean {
  const isMarkedSince = 'entry' in part && part.shape !== '' && part.shape !== seen.shape
  return isMarkedSince || (hasSameWords(seen, part) && decisionOf(part, decisions) !== undefined)
}

const repeated = (seen: Seen | undefined, part: LinePart, decisions: Decisions): Decision[] =>
  seen?.decision && isLasting(seen.decision) && !isOverruled(seen, part, decisions)
    ? [{ ...seen.decision, part: part.part }]
    : []

function ofSums(block: string, parts: readonly SumPart[], decisions: Decisions): Decision[] {
  const { seenAs, unsure } = followParts(seenIn(block, 'sums', decisions), parts, decisions)
  return parts.flatMap((part) => {
    const seen = seenAs.get(part)
    const lapse = seen && lapseOf(seen, part)
    if (seen) return lapse ? question(part, lapse) : repeated(seen, part, decisions)
    const isPlain = lineKind(block, decisions) === 'plain'
    const reason = isPlain ? 'in-plain-text' : unsure.includes(part) && 'reworded'
    return reason && !isLasting(decisionOf(part, decisions)) ? question(part, reason) : []
  })
}

function ofRows(block: string, parts: readonly RowPart[], decisions: Decisions): Decision[] {
  if (lineKind(block, decisions) === 'plain') return parts.map(({ entry }) => rowDecision(entry, 'dropped'))
  const { seenAs, unsure } = followParts(seenIn(block, 'rows', decisions), parts, decisions)
  return parts.flatMap((part) =>
    unsure.includes(part) && !decisionOf(part, decisions)
      ? question(part, 'reworded')
      : repeated(seenAs.get(part), part, decisions),
  )
}

function entriesIn(
  blocks: ReadonlySet<string>,
  runs: readonly BlockRun[],
): (block: string) => Required<Pick<BlockReading, 'goals' | 'monthly' | 'twins'>> {
  const byBlock = <T extends Reading>(entries: T[]): Map<string, T[]> =>
    Map.groupBy(
      entries.filter(({ block }) => blocks.has(block)),
      ({ block }) => block,
    )
  const goals = byBlock(runs.flatMap((run) => run.goals))
  const items = byBlock(runs.flatMap((run) => run.monthly))
  const twins = runs.flatMap((run) => run.twins)
  return (block) => ({
    goals: goals.get(block) ?? [],
    monthly: items.get(block) ?? [],
    twins: twins.filter(({ goal }) => goal.block === block),
  })
}

/** Here stored decisions first meet the text, which some of their upgrades need. */
function upgraded(decisions: Decisions, { runs, lines, textOf }: UndecidedReading): Decisions {
  const ids = decidedBlocks(decisions, ({ about }) => about === 'words')
  if (ids.size === 0) return decisions
  const [entriesOf, sums] = [entriesIn(ids, runs), sumParts(lines(), (block) => ids.has(block))]
  const blocks = Array.from(ids, (id) => {
    const { goals, monthly, twins } = entriesOf(id)
    const own = (sums.get(id) ?? []).map(({ sum }) => sum)
    return { text: textOf({ block: id }), entries: [...goals, ...monthly], twins, sums: own }
  })
  return upgrade(VERDICT_UPGRADES, { decisions, blocks }).decisions
}

/** The stored decisions, and the same for the present words of their lines. It is the same object if there are no more. */
export function followDecisions(stored: Decisions, found: UndecidedReading): Decisions {
  const decisions = upgraded(stored, found)
  const blocks = decidedBlocks(decisions, reachesParts)
  if (blocks.size === 0) return decisions
  const sums = sumParts(found.lines(), (block) => blocks.has(block))
  const entriesOf = entriesIn(blocks, found.runs)
  const followed = [...blocks].flatMap((block) => [
    ...ofSums(block, sums.get(block) ?? [], decisions),
    ...ofRows(block, rowParts(entriesOf(block)), decisions),
  ])
  return { ...filterDecisions(decisions, ({ about }) => about !== 'question'), ...decisionsOf(followed) }
}
