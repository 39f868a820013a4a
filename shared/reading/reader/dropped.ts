/** The words that members took out of the task table. A frozen plan has no decisions, so the typed plan lists them. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Dropped } from '#shared/plan/plan.ts'
import { decidedBlocks, decisionOn, type Decisions } from '#shared/plan/decisions/decisions.ts'
import { rowState, sentenceDecision } from '#shared/plan/decisions/parts.ts'
import type { Reading } from './fields/spans.ts'
import { markerLength } from './items/proseTask.ts'
import { sentencesIn, type Span } from './text/clauses.ts'

/** A sentence's `quote` leaves out its number, which changes with the lines above it. */
export const sentencesOfBlock = ({ id: block, text }: Block): (Dropped & Span)[] =>
  sentencesIn(text).map(({ start, end }) => {
    const words = text.slice(start, end)
    return { block, start, end, kind: 'sentence', quote: words.slice(markerLength(words)) }
  })

/** `entries` include the rejected ones. */
export function droppedIn(
  entries: readonly Reading[],
  blocks: readonly Block[],
  decisions: Decisions,
): Dropped[] {
  const decided = decidedBlocks(decisions)
  const withSentence = decidedBlocks(decisions, ({ about }) => about === 'sentence')
  const rejected = entries.filter((one) => decided.has(one.block) && rowState(one, decisions) === 'dropped')
  const sentences = blocks
    .filter(({ id }) => withSentence.has(id))
    .flatMap(sentencesOfBlock)
    .filter((one) => decisionOn(sentenceDecision(one), decisions))
  return [...rejected, ...sentences].map((one) => ({
    block: one.block,
    quote: one.quote,
    kind: 'metric' in one ? 'goal' : 'task' in one ? 'item' : 'sentence',
  }))
}
