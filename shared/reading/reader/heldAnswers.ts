/**
 * Anna counts 保险费：210元, and Ben changes it to 235元. Her answer is stored under the line (shared/plan/decisions/answers.ts), and
 * this turns it into the verdicts that she would have given to the present words. The rest of the reader knows only those.
 */
import { answersByBlock, hasAnswer, isResolvedKey, type PartAnswer } from '#shared/plan/decisions/answers.ts'
import {
  askedKey,
  decidedRole,
  droppedKey,
  isAskedKey,
  type Reason,
  SUM_ROLES,
  sumVerdicts,
  verdictKey,
  type Verdicts,
} from '#shared/plan/decisions/verdicts.ts'
import type { Reading } from './fields/spans.ts'
import {
  follow,
  hasSameWords,
  isAboutRow,
  isOutdated,
  type RowPart,
  rowParts,
  type SumPart,
  sumParts,
} from './lineParts.ts'
import type { BlockRun } from './blockRun.ts'
import type { Line } from './sums/lines.ts'

/** Why a counted sum that now looks like this is asked about again. */
const NO_LONGER_A_COST: Partial<Record<string, Reason>> = {
  income: 'now-income',
  past: 'past',
  rate: 'rate',
  partial: 'partial',
}

/** Why the answer to a sum does not hold any more, although the sum is known; undefined if it holds. */
export function lapseOf(stored: PartAnswer, part: SumPart): Reason | undefined {
  if (isOutdated(stored, part)) return 'outdated-total'
  return stored.answer === 'counted' && stored.shape !== part.shape ? NO_LONGER_A_COST[part.shape] : undefined
}

export const hasVerdict = (part: SumPart | RowPart, verdicts: Verdicts): boolean =>
  ('sum' in part
    ? Object.keys(sumVerdicts(part.sum, null))
    : [verdictKey(part.entry), droppedKey(part.entry)]
  ).some((key) => key in verdicts)

/** A page of an earlier release stores only verdicts and marks. So one about the very words that were answered is the later answer. */
function isOverruled(stored: PartAnswer, part: SumPart | RowPart, verdicts: Verdicts): boolean {
  if ('sum' in part) return hasSameWords(stored, part) && hasVerdict(part, verdicts)
  const isMarkedSince = part.shape !== '' && part.shape !== stored.shape
  return isMarkedSince || (hasSameWords(stored, part) && verdicts[droppedKey(part.entry)] === 'right')
}

function ofSums(stored: PartAnswer[], parts: SumPart[], isPlain: boolean, verdicts: Verdicts): Verdicts[] {
  const { answers, unsure } = follow(stored, parts)
  return parts.map((part): Verdicts => {
    const { sum } = part
    const own = answers.get(part)
    if (own === undefined) {
      const reason = isPlain ? 'in-plain-text' : unsure.includes(part) && 'reworded'
      return reason && !decidedRole(sum, verdicts) ? { [askedKey(sum, reason)]: 'right' } : {}
    }
    const lapse = lapseOf(own, part)
    if (lapse) return { [askedKey(sum, lapse)]: 'right' }
    const role = SUM_ROLES.find((one) => one === own.answer)
    return role && !isOverruled(own, part, verdicts) ? sumVerdicts(sum, role) : {}
  })
}

function ofRows(stored: PartAnswer[], parts: RowPart[], verdicts: Verdicts): Verdicts[] {
  const { answers, unsure } = follow(stored, parts)
  return parts.map((part): Verdicts => {
    const own = answers.get(part)
    if (unsure.includes(part) && !hasVerdict(part, verdicts))
      return { [askedKey(part.entry, 'reworded')]: 'right' }
    return own?.answer === 'dropped' && !isOverruled(own, part, verdicts)
      ? { [droppedKey(part.entry)]: 'wrong' }
      : {}
  })
}

/** The stored verdicts, and those that the lines' answers give. It is the same object if there are no such answers. */
export function withHeldAnswers(
  verdicts: Verdicts,
  runs: readonly BlockRun[],
  linesOf: () => readonly Line[],
): Verdicts {
  if (!Object.keys(verdicts).some(isResolvedKey)) return verdicts
  const held = answersByBlock(verdicts)
  const sums = sumParts(linesOf(), (block) => held.has(block))
  const inBlocks = <T extends Reading>(entries: T[]): Map<string, T[]> =>
    Map.groupBy(
      entries.filter(({ block }) => held.has(block)),
      ({ block }) => block,
    )
  const [goals, items] = [
    inBlocks(runs.flatMap((run) => run.goals)),
    inBlocks(runs.flatMap((run) => run.monthly)),
  ]
  const twins = runs.flatMap((run) => run.twins)
  const given = [...held].flatMap(([block, stored]) => {
    const isPlain = hasAnswer(verdicts, block, 'plain')
    const rows = rowParts({ goals: goals.get(block) ?? [], monthly: items.get(block) ?? [], twins })
    const others = stored.filter((one) => !isAboutRow(one))
    return [
      ...ofSums(others, sums.get(block) ?? [], isPlain, verdicts),
      ...(isPlain
        ? rows.map(({ entry }): Verdicts => ({ [droppedKey(entry)]: 'wrong' }))
        : ofRows(stored.filter(isAboutRow), rows, verdicts)),
    ]
  })
  const kept = Object.entries(verdicts).filter(([key]) => !isAskedKey(key))
  return Object.fromEntries([...kept, ...given.flatMap((one) => Object.entries(one))])
}
