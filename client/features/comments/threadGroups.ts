import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { BlockLabel } from '#shared/plan/numbering/numbering.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { monthSections } from '#shared/text/monthSections.ts'

/** A part of the text that threads are listed under. `opening` is what stands above the first section. */
export type Group = {
  kind: 'whole' | 'opening' | 'section' | 'month'
  /** Tells it from the other groups, but the opening shares that of the whole text. */
  key: string
  /** Its first block. */
  block: BlockId
  /** A section's heading with its number, or a month's. */
  heading: string
  /** Its place among the groups. */
  order: number
}

export type TypedText = {
  plan: Pick<Plan, 'sections'>
  blocks: readonly Block[]
  labels: readonly BlockLabel[]
}

type Groups = {
  /** Undefined for a text that starts with a section, whose first block stands for that section. */
  whole: Group | undefined
  title: BlockId | undefined
  /** The sections and months, in the text's order. */
  sections: Group[]
  byBlock: ReadonlyMap<BlockId, Group>
}

/** A month's first item may also stand for the whole text, so a month needs a key of its own. */
export const monthKey = (firstItem: string): string => `month ${firstItem}`

/** An item belongs to its month's heading, and any other block to the nearest section heading above it. */
export const groupsOf = memoizeWeak(({ plan, blocks, labels }: TypedText): Groups => {
  const positions = new Map(blocks.map(({ id }, index) => [id, index]))
  const groupOf = (kind: Group['kind'], key: string, block: BlockId, heading: string): Group => ({
    kind,
    key,
    block,
    heading,
    order: positions.get(block) ?? 0,
  })
  const starts = new Map(
    plan.sections.map(({ block, heading }) => [block, groupOf('section', block, block, heading)]),
  )
  const months = new Map(
    monthSections(blocks, labels).flatMap(({ heading, items }) => {
      const group = groupOf('month', monthKey(items[0].id), items[0].id, heading)
      return items.map(({ id }) => [id, group] as const)
    }),
  )
  const sections = [...starts.values(), ...new Set(months.values())].toSorted((a, b) => a.order - b.order)
  const top = blocks[0]?.id
  const whole: Group | undefined =
    top === undefined || starts.has(top)
      ? undefined
      : { kind: 'whole', key: top, block: top, heading: '', order: -2 }
  let current: Group | undefined =
    whole && sections.length > 0 ? { ...whole, kind: 'opening', order: -1 } : whole
  const byBlock = new Map<BlockId, Group>()
  for (const { id } of blocks) {
    current = starts.get(id) ?? current
    const group = months.get(id) ?? current
    if (group !== undefined) byBlock.set(id, group)
  }
  return { whole, title: blocks.find(({ level }) => level === 0)?.id, sections, byBlock }
})

/** The group of a thread at this place. Undefined if its words are gone, or newer than `text`. */
export function groupAt(text: TypedText, place: ResolvedAnchor | undefined): Group | undefined {
  if (place === undefined || place.kind === 'orphan') return undefined
  const { whole, byBlock } = groupsOf(text)
  return place.kind === 'section' && place.block === whole?.block ? whole : byBlock.get(place.block)
}

/** The group that a thread at this place is about as a whole. Undefined for a thread on words or on another block. */
export function groupTargetedAt(text: TypedText, place: ResolvedAnchor | undefined): Group | undefined {
  const group = groupAt(text, place)
  const kind = group?.kind === 'month' ? 'month' : 'section'
  return place?.kind === kind && place.block === group?.block ? group : undefined
}
