/**
 * Comments on a month of the schedule. A month's heading is drawn and has no block, so its anchor names the month and
 * its items. In all else it is an anchor on the first item.
 */
import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { type BlockLabel, blockLabels } from '#shared/plan/numbering/numbering.ts'
import { anchorOnSection } from './anchors.ts'
import { type Anchor, MAX_ANCHORED_ITEMS } from './anchorSchema.ts'
import { blocksOfDoc } from './fromDoc.ts'

/** A drawn month heading, without its colon, and the items below it. */
export type MonthSection = { heading: string; months: readonly number[]; items: [Block, ...Block[]] }

export const trimmedHeading = (line: string): string => line.replace(/\s+/gu, ' ').replace(/[：: ]+$/u, '')

export function monthSections(blocks: readonly Block[], labels: readonly BlockLabel[]): MonthSection[] {
  const sections: MonthSection[] = []
  let current: MonthSection | undefined
  for (const [index, block] of blocks.entries()) {
    const drawn = labels[index]?.monthHeading.trim() ?? ''
    if (drawn !== '') {
      current = { heading: trimmedHeading(drawn), months: block.months ?? [], items: [block] }
      sections.push(current)
    } else if (block.kind === 'heading') current = undefined
    else if (block.months?.join() === current?.months.join()) current?.items.push(block)
  }
  return sections
}

function monthSectionsOf(doc: Y.Doc): MonthSection[] {
  const { front, blocks } = blocksOfDoc(doc)
  return monthSections(blocks, blockLabels(front, blocks))
}

/** The month that has this item, if any. */
export const monthWith = (doc: Y.Doc, block: string | undefined): MonthSection | undefined =>
  monthSectionsOf(doc).find(({ items }) => items.some(({ id }) => id === block))

export const monthText = ({ items }: MonthSection): string => items.map(({ text }) => text).join('\n')

export function anchorOnMonth(section: MonthSection): Anchor {
  const { heading, months, items } = section
  return {
    ...anchorOnSection({ block: items[0].id, text: heading }),
    digest: shortHashOf(monthText(section)),
    month: { months: [...months], items: items.slice(0, MAX_ANCHORED_ITEMS).map(({ id }) => id) },
  }
}

/**
 * A comment stays with its month, wherever the items go. Of the headings that name that month, it takes the one with
 * the largest share of its old items. If they have none, and most of the items are under another heading, its own was
 * retyped. Otherwise it takes the only one with its wording.
 */
export function findMonth(
  sections: readonly MonthSection[],
  { month, quote }: Anchor,
): MonthSection | undefined {
  const same = sections.filter(({ months }) => months.join() === month?.months.join())
  const kept = ({ items }: MonthSection): number => items.filter(({ id }) => month?.items.includes(id)).length
  const share = (section: MonthSection): number => kept(section) / section.items.length
  const [best] = same.toSorted((a, b) => share(b) - share(a))
  if (best !== undefined && share(best) > 0) return best
  const retyped = sections.find((one) => kept(one) * 2 > (month?.items.length ?? 0))
  if (retyped && (same.length === 0 || share(retyped) > 0.5)) return retyped
  const worded = same.filter(({ heading }) => heading === quote)
  return worded.length === 1 ? worded[0] : undefined
}
