import type { Node } from '@tiptap/pm/model'
import { Decoration, DecorationSet, type DecorationSource } from '@tiptap/pm/view'
import type { Block } from '#shared/plan/blocks/block.ts'
import { cacheByInputs } from '#shared/plan/lib/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { NO_NOTES, noteDecorations, notesOf } from './annexNotes.ts'
import { BlockDecorations } from './blockDecorations.ts'
import { cachedBlocks } from './blocks.ts'
import { chipWidget, type PlanChips } from './chipDecorations.ts'
import { readingsIn } from './entryRefs.ts'
import { foldDecorations } from './foldedLabels.ts'
import { keyOfSums, sumDecorations, sumMarksOf } from './sumMarks.ts'

/** ProseMirror skips a node whose decorations are the same object. */
const memoized = cacheByInputs<DecorationSource>()

/** The chips, the sums and the annex's notes in a top-level list or table. */
export function nestedMarks(
  top: Node,
  plan: Plan,
  hasAnnex: boolean,
  planChips: PlanChips | undefined,
): DecorationSource | undefined {
  const sums = sumMarksOf(plan)
  const notesIn = (block: Block) => (hasAnnex ? notesOf(plan, block) : NO_NOTES)
  const marked = new Map<unknown, Block>()
  for (const block of cachedBlocks(top))
    if (sums.has(block.id) || notesIn(block).length > 0 || planChips?.ofBlock(block))
      marked.set(block.id, block)

  /** A list item or a cell is one block, whose text is that of its paragraphs. The first has its chips. */
  const markParagraphs = (node: Node, block: Block, inside: Map<Node, DecorationSource>): void => {
    const [notes, own, chips] = [notesIn(block), sums.get(block.id) ?? [], planChips?.ofBlock(block)]
    const folds = chips !== undefined && !block.cell && readingsIn(plan, block.id).length > 0
    let end = 0
    for (const child of node.children.filter(({ isTextblock }) => isTextblock)) {
      const text = child.textBetween(0, child.content.size, '', '\n')
      const start = block.text.indexOf(text, end)
      if (start < 0) continue
      end = start + text.length
      const shown = child === node.firstChild ? chips : undefined
      const create = (): DecorationSet =>
        DecorationSet.create(child, [
          ...noteDecorations(text, notes, start),
          ...sumDecorations(own, text.length, start),
          ...(folds ? foldDecorations(text) : []),
          ...(shown ? [chipWidget(shown)] : []),
        ])
      inside.set(child, memoized(child, [notes, keyOfSums(own), start, shown, folds], create))
    }
  }
  const visit = (node: Node): DecorationSource | undefined => {
    const block = marked.get(node.attrs['id'])
    const isCell = node.type.spec['tableRole']?.endsWith('cell') === true
    if (isCell && block === undefined) return undefined
    const inside = new Map<Node, DecorationSource>()
    if (block) markParagraphs(node, block, inside)
    for (const child of node.children) {
      const source = child.isTextblock ? undefined : visit(child)
      if (source) inside.set(child, source)
    }
    if (inside.size === 0) return undefined
    const [chips, first] = [block && planChips?.ofBlock(block), node.firstChild]
    const around = (): Decoration[] =>
      chips && first?.isTextblock ? [Decoration.node(0, first.nodeSize, chips.attributes)] : []
    return memoized(node, [...inside.values()], () => new BlockDecorations(around(), inside))
  }
  return visit(top)
}
