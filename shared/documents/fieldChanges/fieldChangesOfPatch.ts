/** Reads today's plan with a few blocks in another version, so that their month, row and currency still count. */
import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { spliced } from '#shared/text/merge/arrays.ts'
import { type Node, sameList } from '#shared/text/merge/node.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { wordingEditsBetween } from '#shared/text/suggestion.ts'
import { untilEdited } from '#shared/text/untilEdited.ts'
import { compareFields, type FieldComparison, entryName, type FieldChange } from './compareFields.ts'

type Today = { blocks: readonly Block[]; read: (blocks: readonly Block[]) => Plan }

/** All suggestions and conflicts share one incremental reader, until the text changes. */
const todayOf = untilEdited((doc): Today => {
  const { front, blocks } = blocksOfDoc(doc)
  const reader = makeReader()
  const { plan } = reader(front, blocks)
  return { blocks, read: (version) => (sameList(version, blocks) ? plan : reader(front, version).plan) }
})

/** The block with another text. Its marks move with their words. */
function reworded(block: Block, text: string): Block {
  if (text === block.text) return block
  const edits = wordingEditsBetween(block.text, text)
  const moved = (offset: number): number =>
    edits.reduce(
      (sum, { from, to, insert }) => sum + (from < offset ? insert.length - (to - from) : 0),
      offset,
    )
  const marks = block.marks?.map((mark) => ({ ...mark, from: moved(mark.from), to: moved(mark.to) }))
  return { ...block, text, ...(marks && { marks }) }
}

/** The blocks with the words and months that `nodes` give them. */
function withNodes(blocks: readonly Block[], nodes: readonly Node[], cell: string | null): Block[] {
  const leaves = Map.groupBy(leavesOf(nodes, cell), ({ id }) => id)
  return blocks.map((block) => {
    const own = leaves.get(block.id)
    if (own === undefined) return block
    const result = reworded(block, own.map(({ text }) => text).join('\n'))
    const months = own[0]?.node.attrs['months']
    if (block.kind !== 'monthlyItem' || typeof months !== 'string' || months === block.months?.join())
      return result
    return { ...result, months: months.split(',').filter(Boolean).map(Number), monthHeading: null }
  })
}

/** The blocks after a patch's moves, because a line takes its month from the heading above it. */
function withMoves(blocks: readonly Block[], { places = [] }: Partial<StoredChange>): readonly Block[] {
  return places.reduce((all, place) => {
    const run = all.filter(({ id, cell }) => cell === undefined && place.blocks.includes(id))
    const rest = all.filter((block) => !run.includes(block))
    const above = place.above.map((id) => rest.findIndex((block) => block.id === id)).find((at) => at >= 0)
    return above === undefined || rest[above]?.cell ? all : spliced(rest, above + 1, 0, run)
  }, blocks)
}

export type PatchVersions = Pick<StoredChange, 'from' | 'to' | 'cell' | 'places'> &
  Partial<Pick<StoredChange, 'move'>>

/** The plan with some blocks of the body, or the paragraphs of a `cell`, in the version `nodes`. */
export function readWith(doc: Y.Doc, nodes: readonly Node[], cell: string | null): Plan {
  const { blocks, read } = todayOf(doc)
  return read(withNodes(blocks, nodes, cell))
}

/** The blocks whose entries may differ. The reader keeps an unchanged entry as the same object. */
function rereadBlocks(before: Plan, after: Plan): Set<string> {
  const changed = new Set([...before.goals, ...before.monthly])
  for (const entry of [...after.goals, ...after.monthly]) if (!changed.delete(entry)) changed.add(entry)
  return new Set(Array.from(changed, ({ block }) => block))
}

/** The fields that a patch changes anywhere in the plan, and the name of the entry that it is about; '' if none. */
export function fieldChangesOfPatch(
  doc: Y.Doc,
  patch: PatchVersions,
  comparison: FieldComparison,
): { entry: string; fields: FieldChange[] } {
  const { blocks, read } = todayOf(doc)
  const old = withNodes(blocks, patch.from, patch.cell)
  const wanted = withMoves(withNodes(blocks, patch.to, patch.cell), patch)
  const [plan, next] = [read(old), read(wanted)]
  const fieldsOf = compareFields(plan, next, comparison)
  const reread = rereadBlocks(plan, next)
  const earlier = new Map(old.map((block) => [block.id, block]))
  const fields = wanted.flatMap((after) => {
    const before = earlier.get(after.id) ?? after
    if (before === after && !reread.has(after.id)) return []
    return fieldsOf({ kind: 'changed', before, after })
  })
  const ids = new Set([...leavesOf(patch.from, patch.cell).map(({ id }) => id), ...(patch.move ?? [])])
  const own = [...plan.goals, ...plan.monthly].filter(({ block }) => ids.has(block))
  const [name = '', other] = new Set(
    fields.length > 0 ? fields.map(({ entry }) => entry) : own.map(entryName),
  )
  return { entry: other === undefined ? name : '', fields }
}
