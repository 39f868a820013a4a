/** Where a conflict is, for naming its row and tracing its authors. */
import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { type Conflict, CONTEXT_LENGTH } from '#shared/text/merge/merging/conflict.ts'
import { idsOf, type Node, textOf } from '#shared/text/merge/node.ts'
import type { ChangeAuthors, TracedChange } from '#shared/wire/history.ts'
import { blockNodes } from '#shared/writing/merge/revert.ts'

/** A row's number says less about it than its words. */
const SERIAL = /^[\d\s.、()（）]*$/u

const covers = (start: number, span: number | undefined, index: number): boolean =>
  start <= index && index < start + (span ?? 1)

/** The words that identify a cell's row and column; '' where there are none. Null if the block is no cell. */
export function cellNames(
  blocks: readonly Block[],
  id: BlockId | null,
): { row: string; column: string } | null {
  const own = blocks.find((block) => block.id === id)?.cell
  if (own === undefined) return null
  const others = blocks.flatMap(({ id: other, cell, text }) =>
    cell?.table === own.table && other !== id ? { ...cell, text: text.trim() } : [],
  )
  const row = others.filter((cell) => covers(cell.row, cell.rows, own.row) && !SERIAL.test(cell.text))
  const header = others.find((cell) => cell.header && covers(cell.column, cell.columns, own.column))
  return {
    row: row
      .slice(0, 2)
      .map(({ text }) => text)
      .join(' '),
    column: header?.text ?? '',
  }
}

/** The first words of the block whose place is contested, since its versions name only its neighbours. */
export function movedWords(doc: Y.Doc, { kind, patch }: Conflict): string {
  const block =
    kind === 'position' ? blocksOfDoc(doc).blocks.find(({ id }) => id === patch.move[0]) : undefined
  const letters = Array.from(block?.text ?? '')
  return letters.slice(0, CONTEXT_LENGTH).join('') + (letters.length > CONTEXT_LENGTH ? '…' : '')
}

function textsOf(nodes: readonly Node[], cell: string | null): Map<BlockId, string> {
  const entries: [unknown, string][] =
    cell === null
      ? blockNodes(nodes).map((node) => [idsOf(node)[0], textOf(node)])
      : [[cell, nodes.map(textOf).join('\n')]]
  return new Map(
    entries.flatMap(([id, text]) => {
      const parsed = BlockId.safeParse(id)
      return parsed.success ? [[parsed.data, text] as const] : []
    }),
  )
}

/** The changes that led to the version in the text, and which of their authors count. */
export function conflictTrace(conflict: Conflict): {
  changes: TracedChange[]
  actions: (keyof ChangeAuthors)[]
} {
  const { kind, patch, before, base, theirs, after } = conflict
  const [merged, ours] = [textsOf(patch.from, patch.cell), textsOf(patch.to, patch.cell)]
  if (kind === 'position') {
    const blocks = patch.move
      .flatMap((id) => BlockId.safeParse(id).data ?? [])
      .map((id) => ({ id, text: '' }))
    return {
      changes: blocks.map((block) => ({ before: block, after: block, moved: true })),
      actions: ['moved'],
    }
  }
  if (kind === 'attribute' || kind === 'front') return { changes: [], actions: [] }
  const [[id, text] = []] = merged
  const phrase = before + theirs + after
  // A deleted row has no words around it, so its place in the block is not known.
  const isInOneBlock = kind === 'text' && phrase !== '' && merged.size === 1 && ours.size === 1
  if (isInOneBlock && id !== undefined && text?.includes(phrase)) {
    const original = text.replace(phrase, () => before + base + after)
    return {
      changes: [{ before: { id, text: original }, after: { id, text } }],
      actions: ['deleted', 'wrote'],
    }
  }
  // The original blocks are not recorded, but what ours have and the merged ones lack was deleted by the other side.
  const changes = [...ours].map(([block, own]): TracedChange => {
    const kept = merged.get(block)
    return { before: { id: block, text: own }, after: kept === undefined ? null : { id: block, text: kept } }
  })
  return { changes, actions: ['deleted'] }
}
