import type { Block } from '#shared/plan/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'

/** A part of the text that threads are listed under. `opening` is what stands above the first section. */
export type Group = {
  kind: 'whole' | 'opening' | 'section'
  /** Its first block. */
  block: BlockId
  /** A section's heading, with its number. */
  heading: string
  /** Its place among the groups. */
  order: number
}

export type TypedText = { plan: Pick<Plan, 'sections'>; blocks: readonly Block[] }

type Groups = {
  /** Undefined for a text that starts with a section, whose first block stands for that section. */
  whole: Group | undefined
  title: BlockId | undefined
  sections: Group[]
  byBlock: ReadonlyMap<BlockId, Group>
}

/** Each block belongs to the nearest heading above it, of any level. */
export const groupsOf = memoizeWeak(({ plan, blocks }: TypedText): Groups => {
  const sections = plan.sections.map(({ block, heading }, order): Group => ({
    kind: 'section',
    block,
    heading,
    order,
  }))
  const starts = new Map(sections.map((group) => [group.block, group]))
  const top = blocks[0]?.id
  const whole: Group | undefined =
    top === undefined || starts.has(top) ? undefined : { kind: 'whole', block: top, heading: '', order: -2 }
  let current: Group | undefined =
    whole && sections.length > 0 ? { ...whole, kind: 'opening', order: -1 } : whole
  const byBlock = new Map<BlockId, Group>()
  for (const { id } of blocks) {
    current = starts.get(id) ?? current
    if (current !== undefined) byBlock.set(id, current)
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
  return place?.kind === 'section' && place.block === group?.block ? group : undefined
}
