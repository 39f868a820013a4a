import type { Node } from '@tiptap/pm/model'
import { type Decoration, DecorationSet, type DecorationSource } from '@tiptap/pm/view'
import type { Block } from '#shared/plan/blocks/block.ts'
import { cacheByInputs } from '#shared/plan/lib/memoize.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { NO_NOTES, noteDecorations, notesOf } from './annexNotes.ts'
import { barDecoration, BlockDecorations } from './blockDecorations.ts'
import { cachedBlocks } from './blocks.ts'
import { barOf, keyOfSums, sumDecorations, sumMarksOf } from './lineMarks.ts'

/** ProseMirror skips a node whose decorations are the same object. */
const memoized = cacheByInputs<DecorationSource>()

/** The bars, the sums and the annex's notes in a top-level list or table. */
export function nestedMarks(top: Node, plan: Plan, hasAnnex: boolean): DecorationSource | undefined {
  const sums = sumMarksOf(plan)
  const notesIn = (block: Block) => (hasAnnex ? notesOf(plan, block) : NO_NOTES)
  const marked = new Map<unknown, Block>()
  for (const block of cachedBlocks(top))
    if (sums.has(block.id) || notesIn(block).length > 0) marked.set(block.id, block)

  /** A list item or a cell is one block, whose text is that of its paragraphs. */
  const markParagraphs = (node: Node, block: Block, inside: Map<Node, DecorationSource>): void => {
    const [notes, own] = [notesIn(block), sums.get(block.id) ?? []]
    let end = 0
    for (const child of node.children.filter(({ isTextblock }) => isTextblock)) {
      const text = child.textBetween(0, child.content.size, '', '\n')
      const start = block.text.indexOf(text, end)
      if (start < 0) continue
      end = start + text.length
      const create = (): DecorationSet =>
        DecorationSet.create(child, [
          ...noteDecorations(text, notes, start),
          ...sumDecorations(own, text.length, start),
        ])
      inside.set(child, memoized(child, [notes, keyOfSums(own), start], create))
    }
  }
  const visit = (node: Node): DecorationSource | undefined => {
    const block = marked.get(node.attrs['id'])
    const isCell = node.type.spec['tableRole']?.endsWith('cell') === true
    if (isCell && block === undefined) return undefined
    const inside = new Map<Node, DecorationSource>()
    if (block) markParagraphs(node, block, inside)
    const bars: { child: Node; position: number; bar: string }[] = []
    node.forEach((child, position) => {
      if (child.isTextblock) return
      const [source, bar] = [visit(child), node.type.spec['tableRole'] === 'row' ? null : barOf(plan, child)]
      if (source) inside.set(child, source)
      if (bar) bars.push({ child, position, bar })
    })
    if (inside.size + bars.length === 0) return undefined
    const around = (): Decoration[] =>
      bars.map(({ child, position, bar }) => barDecoration(child, position, bar))
    return memoized(
      node,
      [...inside.values(), ...bars.flatMap(({ position, bar }) => [position, bar])],
      () => new BlockDecorations(around(), inside),
    )
  }
  return visit(top)
}
