/**
 * Source text → blocks; sourceOf.ts is the inverse. For every string, sourceOf(readSource(s)) === s (RULES T1).
 * Text that is not understood stays a paragraph.
 */
import { type Block, DEFAULT_NUMBERING, ENGLISH_NUMBERING, type Front } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { langOfBlocks } from '#shared/plan/blocks/lang.ts'
import { type BlockLabel, blockLabels } from '#shared/plan/numbering/numbering.ts'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { type SourceLine, type MarkedHeadings, splitLines } from './text/lines.ts'
import { LineReader } from './lines/lineReader.ts'
import type { DecideRows } from './lines/positions.ts'
import { REPAIRS } from './repairs/repairs.ts'

/** Pinning one irregular number can shift the automatic numbers after it, so it takes several passes. */
const MAX_PASSES = 8

/** Reads a source text into blocks. `makeId` returns a fresh id for each, and `decide` says which lines are rows. */
export function readSource(
  source: string,
  makeId: () => BlockId,
  marked: MarkedHeadings = new Map(),
  decide?: DecideRows,
): { front: Front; blocks: Block[] } {
  const { lines, tail } = splitLines(source)
  const repaired = REPAIRS.reduce<readonly SourceLine[]>(
    (current, { apply }) => apply(current, marked),
    lines,
  )
  const { blocks, numbers } = new LineReader(repaired, marked).read(decide)
  const styles = langOfBlocks(blocks) === 'en' ? ENGLISH_NUMBERING : DEFAULT_NUMBERING
  const numbering = styles.map((sample, index) => numbers.samples.get(index + 1) ?? sample)
  const front: Front = { title: null, organisation: null, period: null, kind: null, numbering }
  const literal = blocks.map((block) => ({ id: makeId(), ...block }))
  let result = withAutomaticLabels(front, literal, tail)
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    if (sourceOf(front, result) === source) return { front, blocks: result }
    result = pinIrregularNumbers(front, literal, result)
  }
  return { front, blocks: asParagraphs(source, makeId) }
}

/** 一、二、二、四、: restores each source number that automatic numbering would render differently. */
function pinIrregularNumbers(front: Front, literal: readonly Block[], blocks: readonly Block[]): Block[] {
  const labels = blockLabels(front, blocks)
  return blocks.map((block, index) => {
    const number = literal[index]?.number
    return number === undefined || number === labels[index]?.number ? block : { ...block, number }
  })
}

/** Sets to null each number, lead and month heading that equals its automatic value. */
function withAutomaticLabels(front: Front, blocks: readonly Block[], tail: string): Block[] {
  const automatic = blockLabels(
    front,
    blocks.map((block) =>
      block.number === undefined
        ? block
        : {
            ...block,
            number: block.number === '' && block.kind === 'heading' ? '' : null,
            monthHeading: block.monthHeading || null,
          },
    ),
  )
  return blocks.map((block, index): Block => {
    const isUnnumbered = block.kind === 'heading' && block.number === ''
    const number = block.number === automatic[index]?.number && !isUnnumbered ? null : block.number
    const lead = block.lead === (index === 0 ? '' : '\n') ? null : (block.lead ?? null)
    const isLast = index === blocks.length - 1
    return {
      ...block,
      lead,
      ...(number === undefined ? {} : { number }),
      ...(block.monthHeading === undefined ? {} : { monthHeading: storedHeading(block, automatic[index]) }),
      ...(isLast && tail !== '' ? { tail } : {}),
    }
  })
}

/** The month heading to store on an item; '' suppresses an automatic one that the source does not have. */
const storedHeading = (block: Block, automatic: BlockLabel | undefined): string | null =>
  block.monthHeading || ((automatic?.monthHeading ?? '') === '' || block.months?.length === 0 ? null : '')

/** The fallback that always round-trips: one paragraph per line. */
function asParagraphs(source: string, makeId: () => BlockId): Block[] {
  const { lines, tail } = splitLines(source)
  if (lines.length === 0)
    return source === '' ? [] : [{ id: makeId(), kind: 'paragraph', text: '', lead: source }]
  return lines.map(({ lead, text }, index) => ({
    id: makeId(),
    kind: 'paragraph',
    text,
    lead,
    ...(index === lines.length - 1 && tail !== '' ? { tail } : {}),
  }))
}
