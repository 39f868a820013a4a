import { type Block, DEFAULT_NUMBERING, ENGLISH_NUMBERING, type Front } from '../plan/block.ts'
import type { BlockId } from '../plan/ids.ts'
import { langOfBlocks } from '../plan/lang.ts'
import { type BlockLabel, blockLabels } from '../plan/numbering.ts'
import { sourceOf } from '../plan/sourceOf.ts'
import { REPAIRS } from './repairs/repairs.ts'
import { type Line, splitLines, type MarkedHeadings } from './lines.ts'
import { LineReader } from './lines/lineReader.ts'

/**
 * Source text → blocks; sourceOf.ts is the way back. Invariant (RULES T1): sourceOf(readSource(s)) === s for every string;
 * what is not understood stays a paragraph in its place. A false heading is worse than a missed one.
 */

/** Reads a source text into blocks. `makeId` gives a fresh id for each; `marked` are lines known to be headings. */
export function readSource(
  source: string,
  makeId: () => BlockId,
  marked: MarkedHeadings = new Map(),
): { front: Front; blocks: Block[] } {
  const { lines, tail } = splitLines(source)
  const whole = REPAIRS.reduce<readonly Line[]>((text, { apply }) => apply(text, marked), lines)
  const { blocks, numbers } = new LineReader(whole, marked).read()
  const styles = langOfBlocks(blocks) === 'en' ? ENGLISH_NUMBERING : DEFAULT_NUMBERING
  const numbering = styles.map((sample, index) => numbers.samples.get(index + 1) ?? sample)
  const front: Front = { title: null, organisation: null, period: null, kind: null, numbering }
  const own = blocks.map((block) => ({ id: makeId(), ...block }))
  let read = close(front, own, tail)
  for (let round = 0; round < MAX_ROUNDS; round++) {
    if (sourceOf(front, read) === source) return { front, blocks: read }
    read = withOwnNumbers(front, own, read)
  }
  return { front, blocks: verbatim(source, makeId) }
}

/** Behind a number that a plan has twice or left out the next ones do not go on by themselves; each round finds more of them. */
const MAX_ROUNDS = 8

/** The blocks with each number standing that its place would draw otherwise (一、二、二、四、). */
function withOwnNumbers(front: Front, own: readonly Block[], read: readonly Block[]): Block[] {
  const draws = blockLabels(front, read)
  return read.map((block, index) => {
    const number = own[index]?.number
    return number === undefined || number === draws[index]?.number ? block : { ...block, number }
  })
}

/** Sets to null what is drawn so by itself. */
function close(front: Front, read: readonly Block[], tail: string): Block[] {
  const automatic = blockLabels(
    front,
    read.map((block) =>
      block.number === undefined
        ? block
        : {
            ...block,
            number: block.number === '' && block.kind === 'heading' ? '' : null,
            monthHeading: block.monthHeading || null,
          },
    ),
  )
  return read.map((block, index): Block => {
    const isUnnumbered = block.kind === 'heading' && block.number === ''
    const number = block.number === automatic[index]?.number && !isUnnumbered ? null : block.number
    const lead = block.lead === (index === 0 ? '' : '\n') ? null : (block.lead ?? null)
    const isLast = index === read.length - 1
    return {
      ...block,
      lead,
      ...(number === undefined ? {} : { number }),
      ...(block.monthHeading === undefined ? {} : { monthHeading: headingOf(block, automatic[index]) }),
      ...(isLast && tail !== '' ? { tail } : {}),
    }
  })
}

/** An item's own month heading: '' where none stands before it though one would be drawn. */
const headingOf = (block: Block, automatic: BlockLabel | undefined): string | null =>
  block.monthHeading || ((automatic?.monthHeading ?? '') === '' || block.months?.length === 0 ? null : '')

/** Every line as a paragraph: the reading of last resort. */
function verbatim(source: string, makeId: () => BlockId): Block[] {
  const { lines, tail } = splitLines(source)
  if (lines.length === 0)
    return source === '' ? [] : [{ id: makeId(), kind: 'paragraph', text: '', lead: source }]
  return lines.map(({ lead, words }, index) => ({
    id: makeId(),
    kind: 'paragraph',
    text: words,
    lead,
    ...(index === lines.length - 1 && tail !== '' ? { tail } : {}),
  }))
}
