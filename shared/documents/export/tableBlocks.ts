/** The task table's blocks, from a rendered document. A frozen plan has no other text. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { List, RenderedBlock, RenderedDocument } from '#shared/reading/render/tree.ts'
import { renderedText } from '#shared/reading/render/walk.ts'
import type { TableBlock } from '#shared/reading/table/table.ts'
import { idOfPlace } from '#shared/text/fromDoc.ts'

type Found = Omit<TableBlock, 'id'> & { id: BlockId | null }

const isList = (block: RenderedBlock): block is List => block.type === 'list'

function blocksIn(block: RenderedBlock, position: number): Found[] {
  if (block.type === 'list')
    return block.items.flatMap(({ id, blocks }): Found[] => [
      { id, kind: 'listItem', text: renderedText(blocks.filter((one) => !isList(one))) },
      ...blocks.filter(isList).flatMap(blocksIn),
    ])
  if (block.type === 'table')
    return block.rows.flatMap((cells, row) =>
      cells.map(({ id, blocks }) => ({
        id,
        kind: 'cell',
        text: renderedText(blocks),
        cell: { table: position, row },
      })),
    )
  if (!('runs' in block)) return []
  return [
    {
      id: block.id,
      kind: block.type === 'signature' ? 'paragraph' : block.type,
      text: renderedText([block]),
    },
  ]
}

const named = (found: readonly Found[]): TableBlock[] =>
  found.map((block, place) => ({ ...block, id: block.id ?? idOfPlace(place) }))

export function tableBlocksOf({ blocks, title }: RenderedDocument, plan: Plan): TableBlock[] {
  const found = blocks.flatMap(blocksIn)
  const all = named(found)
  if (found[0]?.id !== null || found[0].text !== title) return all
  // Rendering may have added this title, which would shift the blocks that are named by their place.
  const entries = [...plan.goals, ...plan.monthly]
  const quoted = (candidate: readonly TableBlock[]): number => {
    const texts = new Map(candidate.map(({ id, text }) => [id, text]))
    return entries.filter(({ block, quote }) => texts.get(block)?.includes(quote.trim())).length
  }
  const untitled = named(found.slice(1))
  return quoted(untitled) > quoted(all) ? untitled : all
}
