/** The words that members took out of the task table. A frozen plan has no verdicts, so the typed plan lists them. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Dropped } from '#shared/plan/plan.ts'
import {
  droppedSentenceKey,
  SENTENCE,
  type Verdicts,
  withoutRejected,
} from '#shared/plan/decisions/verdicts.ts'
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
  verdicts: Verdicts,
): Dropped[] {
  const keys = Object.keys(verdicts)
  const judged = new Set(keys.map((key) => key.split(' ')[0]))
  const withSentence = new Set(keys.map((key) => key.split(SENTENCE)[0]))
  const rejected = entries.filter(
    (one) => judged.has(one.block) && withoutRejected([one], verdicts).length === 0,
  )
  const sentences = blocks
    .filter(({ id }) => withSentence.has(id))
    .flatMap(sentencesOfBlock)
    .filter((one) => verdicts[droppedSentenceKey(one)] === 'right')
  return [...rejected, ...sentences].map((one) => ({
    block: one.block,
    quote: one.quote,
    kind: 'metric' in one ? 'goal' : 'task' in one ? 'item' : 'sentence',
  }))
}
