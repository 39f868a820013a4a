/** A block with no `row` attribute, such as a cell, stays the goal or task that a member made it, however much is retyped. */
import { allAbout, type Decisions } from '#shared/plan/decisions/decisions.ts'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Mark } from '#shared/plan/blocks/marks.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { READ_AS } from '#shared/plan/blocks/readAs.ts'
import { chosenKindOf } from '#shared/plan/blocks/row.ts'
import { overlap } from './fields/spans.ts'
import { entryMarksOf, isWholeLine, lineMarkOf } from './items/lineMarks.ts'
import { markerLength } from './items/proseTask.ts'
import { sentencesIn } from './text/clauses.ts'

type Kind = 'goal' | 'item'

function withLineMark(block: Block, kind: Kind): Block {
  const { text, marks = [] } = block
  const own = lineMarkOf(block)
  if (own ? isWholeLine(text, { start: own.from, end: own.to }) : entryMarksOf(block).length > 0) return block
  const { as = kind, months = '' } = own ?? {}
  const pieces = entryMarksOf(block).map(({ from, to }) => ({ start: from, end: to }))
  // A new sentence may be another row.
  const touched = sentencesIn(text).filter((sentence) => pieces.some((piece) => overlap(piece, sentence)))
  const [from, to] = [
    Math.max(markerLength(text), touched[0]?.start ?? 0),
    touched.at(-1)?.end ?? text.length,
  ]
  const mark: Mark = { name: READ_AS, as, months, key: -1, from, to }
  return { ...block, marks: [...marks.filter(({ name }) => name !== READ_AS), mark] }
}

/** The same block gives the same object, so its cached reading holds. */
const MARKED = {
  goal: memoizeWeak((block: Block) => withLineMark(block, 'goal')),
  item: memoizeWeak((block: Block) => withLineMark(block, 'item')),
}

const kindsByBlock = memoizeWeak(
  (decisions: Decisions): ReadonlyMap<string, Kind> =>
    new Map(
      allAbout('line', decisions).flatMap(({ block, is }) =>
        is === 'goal' || is === 'item' ? [[block, is]] : [],
      ),
    ),
)

/** Extends the mark of each such line over the words that were retyped or added. */
export function withLineAnswers<T extends Block>(
  blocks: T[],
  decisions: Decisions | undefined,
): (T | Block)[] {
  const kinds = decisions && kindsByBlock(decisions)
  if (!kinds?.size) return blocks
  return blocks.map((block) => {
    const kind = kinds.get(block.id)
    return kind && !chosenKindOf(block.row) ? MARKED[kind](block) : block
  })
}
