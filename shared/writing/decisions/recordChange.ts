/** Which lines a list of operations decides about. */
import type { Decision } from '#shared/plan/decisions/decision.ts'
import { decidedBlocks, type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { followedLines } from '#shared/plan/decisions/lines.ts'
import { isDrop } from '#shared/plan/decisions/parts.ts'
import { entryMarksOf, isWholeLine, type LinePart } from '#shared/reading/reader/decisions.ts'
import { budgetsIn, sumsAt, sumsOfPlan } from '../costs/sums.ts'
import { fillsBlock } from '../entries/deleteEntry.ts'
import { entryIn, listedIn } from '../fields/entry.ts'
import type { Operation } from '../operations.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'
import { recordLines } from './recordLines.ts'

/** The block that an operation makes plain text as a whole. */
function blocksMadePlain({ first }: WorkingCopy, operation: Operation): string[] {
  if (operation.type === 'plain') {
    const { of } = operation
    return isWholeLine(first.blocks.find(({ id }) => id === of.block)?.text ?? '', of) ? [of.block] : []
  }
  const entry =
    operation.type === 'drop' && operation.entry.kind !== 'cost' && entryIn(first, operation.entry)
  if (!entry || entry.span || !fillsBlock(entry)) return []
  // A task that fills its line may have a goal among its words, which stays.
  const rows = [...first.plan.goals, ...first.plan.monthly].filter(({ block }) => block === entry.block.id)
  return rows.length > 1 ? [] : [entry.block.id]
}

/** The sums that the author decided or entered, as they are after the last step. */
function decidedSums(copy: WorkingCopy, operations: readonly Operation[]): Set<object> {
  const text = copy.read()
  const expected = copy.expectedSums
    .filter(({ isOptional }) => !isOptional)
    .flatMap(({ words, since }) => sumsAt(text, copy.passageNow(words, since)))
  const budgets = operations.flatMap((one) => {
    if (one.type !== 'set' || !one.changes.budget || one.entry.kind === 'cost') return []
    const entry = listedIn(text.plan, one.entry)[one.entry.index]
    return (entry && budgetsIn(text).get(entry)) ?? []
  })
  return new Set([...expected, ...budgets].map(({ sum }) => sum))
}

const isAboutMoney = (one: Operation): boolean => one.type === 'set' && Boolean(one.changes.budget)

/** The records of the lines in which a change decides something. `stored` are the text's, and `added` the change's others. */
export function recordChange(
  copy: WorkingCopy,
  operations: readonly Operation[],
  stored: Decisions,
  added: Decisions,
): Decisions {
  const { isWordsOnly, front } = copy.first
  const held = followedLines(stored)
  if (isWordsOnly) return {}
  const plain = new Set(operations.flatMap((one) => blocksMadePlain(copy, one)))
  const blocks = new Set([
    ...plain,
    ...decidedBlocks(
      added,
      (one) => one.about === 'sum' || isDrop(one) || ('block' in one && held.has(one.block)),
    ),
    ...copy.steps.flatMap((step) => {
      if (step.type === 'mark' || (step.type === 'copy' && held.has(step.source))) return step.block
      if (step.type === 'set' && step.attributes.row) return step.block
      return step.type === 'edit' && held.has(step.block) ? step.block : []
    }),
  ])
  if (blocks.size + copy.expectedSums.length === 0 && !operations.some(isAboutMoney)) return {}
  const [text, decided] = [copy.read(), decidedSums(copy, operations)]
  for (const { sum } of sumsOfPlan(text)) if (decided.has(sum)) blocks.add(sum.block)
  const decides = (part: LinePart): boolean => 'sum' in part && decided.has(part.sum)
  const hadMark = (id: string): boolean =>
    copy.first.blocks.some((one) => one.id === id && entryMarksOf(one).length > 0)
  const decisions = { ...front.decisions, ...added }
  const sections = operations.flatMap((one): Decision[] =>
    one.type === 'sectionSums' ? [{ about: 'section', block: one.heading, hasCosts: true }] : [],
  )
  return {
    ...recordLines({ text, stored, decisions, blocks, decides, plain, hadMark }),
    ...decisionsOf(sections),
  }
}
