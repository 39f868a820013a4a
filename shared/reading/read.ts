import type { Block, Front } from '../plan/block.ts'
import { type BlockLabel, blockLabels, memoizedBlockLabels } from '../plan/numbering.ts'
import { langOfBlocks } from '../plan/lang.ts'
import type { MonthlyItem, Plan, Section } from '../plan/plan.ts'
import { type Before, isSameBefore, isSamePart, NOTHING_BEFORE } from './before.ts'
import { cellsOver, isSameOver } from './items/cells.ts'
import { dropPastGoals } from './goals/tense.ts'
import { doubtLostDashes } from './goals/doubts.ts'
import { doubtMonths } from './items/monthDoubts.ts'
import { issuedOn, frontMatterLines, signedOnIn, titleOf } from './front/front.ts'
import { inPeriod } from './items/inPeriod.ts'
import { organisationIn } from './front/organisation.ts'
import { periodIn, scheduleOf } from './front/period.ts'
import { type BlockReading, type Context, readBlock } from './readBlock.ts'
import { withoutStruck } from './struck.ts'
import { readStretch, type Stretch, type Text, type Under } from './stretch.ts'

/**
 * Blocks → the typed Plan. Pure and deterministic (RULES R1). One block's reading (readBlock.ts) depends on the
 * block and on its context alone, so it is kept as long as both stay the same (RULES R2); and so is what a
 * stretch of blocks gives (stretch.ts).
 */

/** The places of blocks that a merge left a second time. */
function twinsOf(blocks: readonly Block[]): Set<number> {
  const seen = new Set<string>()
  const twins = new Set<number>()
  for (const [index, { id }] of blocks.entries()) {
    if (seen.has(id)) twins.add(index)
    else seen.add(id)
  }
  return twins
}

/** So many items, and half of what stands under it, make a section a schedule whatever its heading. */
const FEWEST_ITEMS = 3

const withSchedules = (sections: readonly Section[], under: readonly Under[]): Section[] => {
  const schedules = new Set(
    under.flatMap(({ section, items, blocks }) =>
      items >= FEWEST_ITEMS && items * 2 >= blocks ? [section] : [],
    ),
  )
  return sections.map((section) =>
    section.kind === 'measures' && schedules.has(section) ? { ...section, kind: 'schedule' } : section,
  )
}

/** So many blocks are read, and kept, in one stretch. */
const STRETCH = 64

/** Reads a stretch, or gives what is known of it. */
type Stretches = (places: readonly [number, number], before: Before) => Stretch

/** The sections of the first level with what stands under them, in all stretches together. */
function underAll(stretches: readonly Stretch[]): Under[] {
  const all: Under[] = []
  for (const { under } of stretches) {
    const [rest, ...begun] = under
    const last = all.at(-1)
    if (last !== undefined && rest !== undefined) {
      last.items += rest.items
      last.blocks += rest.blocks
    }
    for (const one of begun) all.push({ ...one })
  }
  return all
}

/** All of some lists in one; at each key, so not by the slower flatMap. */
const joined = <T>(lists: readonly (readonly T[])[]): T[] => ([] as T[]).concat(...lists)

function assemble(front: Front, { blocks, draws, cells }: Text, readStretches: Stretches): Plan {
  const stretches: Stretch[] = []
  let before = NOTHING_BEFORE
  for (let from = 0; from < blocks.length; from += STRETCH) {
    const stretch = readStretches([from, Math.min(from + STRETCH, blocks.length)], before)
    stretches.push(stretch)
    before = stretch.after
  }
  const sections = joined(stretches.map((stretch) => stretch.sections))
  const titled = stretches.find((stretch) => stretch.title !== null)?.title ?? null
  const title = front.title ?? (titled === null ? null : titleOf(titled))
  const words = frontMatterLines(blocks, (block) => cells.has(block))
  const period = front.period ?? periodIn(title, words, scheduleOf(stretches))
  const goals = dropPastGoals(joined(stretches.map((stretch) => stretch.goals)), period)
  let cellIds: ReadonlySet<string> | undefined
  const isInTable = ({ block }: MonthlyItem): boolean =>
    (cellIds ??= new Set(Array.from(cells.keys(), ({ id }) => id))).has(block)
  const monthly = joined(stretches.map((stretch) => inPeriod(stretch.monthly, period, isInTable)))
  return {
    lang: langOfBlocks(blocks),
    title,
    organisation: front.organisation ?? organisationIn(title, words, sections),
    period,
    signedOn: signedOnIn(words) ?? issuedOn(title, words),
    sections: withSchedules(sections, underAll(stretches)),
    goals: stretches.some(({ isDamaged }) => isDamaged) ? doubtLostDashes(goals) : goals,
    monthly: doubtMonths(monthly, blocks, draws),
    // A summary's dates and figures are results, not commitments.
    ...(front.summary && { goals: [], monthly: [] }),
  }
}

/** The typed plan of a text, read in full. */
export function readPlan(front: Front, written: readonly Block[]): Plan {
  const blocks = withoutStruck(written)
  const text = {
    blocks,
    draws: blockLabels(front, written),
    twins: twinsOf(blocks),
    cells: cellsOver(blocks),
  }
  return assemble(front, text, (places, before) => readStretch(text, places, before, readBlock))
}

const CONTEXT_FIELDS = ['kind', 'isPast', 'part', 'columns', 'stage', 'until', 'often'] as const
const isSameContext = (a: Context, b: Context): boolean =>
  CONTEXT_FIELDS.every((field) => isSamePart(a[field], b[field])) && isSameOver(a.cell, b.cell)

/**
 * A reader that remembers: gives what readPlan gives and how the blocks are drawn, and reads again only blocks
 * that are other objects, or stand in another context, than before. `draws` stays the same array as long as
 * nothing is drawn otherwise.
 */
export function makeReader(): (
  front: Front,
  blocks: readonly Block[],
) => { plan: Plan; draws: readonly BlockLabel[] } {
  const kept = new WeakMap<Block, { context: Context; reading: BlockReading }>()
  const read: typeof readBlock = (block, context) => {
    const before = kept.get(block)
    if (before !== undefined && isSameContext(before.context, context)) return before.reading
    const reading = readBlock(block, context)
    kept.set(block, { context, reading })
    return reading
  }
  const draw = memoizedBlockLabels()
  let last: { text: Text; stretches: Map<number, Kept> } | null = null
  return (front, written) => {
    const blocks = withoutStruck(written)
    const draws = draw(front, written)
    // The same drawing is that of the same blocks, but for their words.
    const same = last?.text.draws === draws ? last : null
    const text = {
      blocks,
      draws,
      twins: same?.text.twins ?? twinsOf(blocks),
      cells: same !== null && hasSameCells(same.text.blocks, blocks) ? same.text.cells : cellsOver(blocks),
    }
    const stretches = new Map<number, Kept>()
    const plan = assemble(front, text, (places, before) => {
      const [from] = places
      const known = same?.stretches.get(from)
      const isKept =
        same !== null &&
        known !== undefined &&
        isSameBefore(known.before, before) &&
        isSameStretch(same.text, text, places)
      const stretch = isKept ? known.stretch : readStretch(text, places, before, read)
      stretches.set(from, { before, stretch })
      return stretch
    })
    last = { text, stretches }
    return { plan, draws }
  }
}

/** A stretch as it was read, and after what. */
type Kept = { before: Before; stretch: Stretch }

/** The line before a table counts too: it may give the unit of its amounts. */
const hasSameCells = (a: readonly Block[], b: readonly Block[]): boolean =>
  b.every((block, index) => block === a[index] || (block.kind !== 'cell' && b[index + 1]?.kind !== 'cell'))

/** Whether the same blocks stand at these places; of a table's cell other rows say what it means. */
function isSameStretch(a: Text, b: Text, [from, to]: readonly [number, number]): boolean {
  for (let index = from; index < to; index++) {
    const block = b.blocks[index]
    if (block === undefined || a.blocks[index] !== block) return false
    if (block.kind === 'cell' && !isSameOver(a.cells.get(block) ?? null, b.cells.get(block) ?? null))
      return false
  }
  return true
}
