/**
 * Private API: implements prosemirror-view's `locals`, `localsInner`, `members` and `eq`, and calls `Decoration.copy`
 * and the `eq` of decorations and their sets.
 */
import type { Node } from '@tiptap/pm/model'
import { Mapping, type ReplaceStep, StepMap } from '@tiptap/pm/transform'
import { Decoration, DecorationSet, type DecorationSource } from '@tiptap/pm/view'
import type { Block } from '#shared/plan/blocks/block.ts'
import { type BlockLabel, numberAttributes } from '#shared/plan/numbering/numbering.ts'
import { issuerLines } from '#shared/reading/render/issuerLines.ts'
import { isTypedListLine } from '../layout/listLine.ts'
import type { NodeRange } from '../layout/nearBlocks.ts'
import { countBlocks } from './blocks.ts'
import { monthHeadingWidget } from './monthHeading.ts'
import { pageDecorator } from './pageDecorations.ts'

/**
 * Decorations indexed by block. DecorationSet's lookup is linear per block, which makes 25 million steps per
 * key at 5,000 blocks. Implements what `iterDeco` and `DecorationGroup` in prosemirror-view 1.46 call, including the
 * private `locals`, `localsInner`, `members`, `eq` and `Decoration.copy`, and calls the private `eq` of decorations and their sets.
 */
export class BlockDecorations implements DecorationSource {
  private readonly around: Decoration[]
  private readonly inside: Map<Node, DecorationSource>

  /** `around` are node decorations and widgets between blocks, in order; `inside` are the sets of blocks. */
  constructor(around: Decoration[], inside: Map<Node, DecorationSource>) {
    this.around = around
    this.inside = inside
  }

  get members(): readonly DecorationSource[] {
    return [this]
  }

  locals(): Decoration[] {
    return this.around
  }

  localsInner(): Decoration[] {
    return this.around
  }

  forChild(_offset: number, child: Node): DecorationSource {
    return this.inside.get(child) ?? DecorationSet.empty
  }

  eq(other: DecorationSource): boolean {
    return this === other
  }

  /** Whether both draw the same in this document. */
  looksLike(other: BlockDecorations, doc: Node): boolean {
    return (
      this.around.length === other.around.length &&
      this.around.every((one, index) => isSame(one, other.around[index])) &&
      doc.children.every((node) => isSame(this.forChild(0, node), other.forChild(0, node)))
    )
  }

  /** The same decorations, after `step` has changed the text of the top-level block at `position`. */
  afterTyping(
    before: Node,
    after: Node,
    position: number,
    { from, to, slice }: ReplaceStep,
  ): BlockDecorations {
    const [old, node] = [before.nodeAt(position), after.nodeAt(position)]
    const set = old && this.inside.get(old)
    if (node && set)
      this.inside.set(
        node,
        set.map(new Mapping([new StepMap([from - position - 1, to - from, slice.size])]), node),
      )
    const shift = (at: number): number => (at > position ? at + after.content.size - before.content.size : at)
    const around = this.around.map((one) =>
      one.to > position ? (one as Copyable).copy(shift(one.from), shift(one.to)) : one,
    )
    return new BlockDecorations(around, this.inside)
  }

  /** Never mapped: see `afterTyping` and `decorateBlocks`. */
  map(): DecorationSource {
    return this
  }

  forEachSet(visit: (set: DecorationSet) => void): void {
    for (const source of this.inside.values()) source.forEachSet(visit)
  }
}

type Comparable = { eq: (other: object) => boolean }
const isSame = (a: object, b: object | undefined): boolean => b !== undefined && (a as Comparable).eq(b)

type Copyable = Decoration & { copy: (from: number, to: number) => Decoration }

const signatures = new WeakMap<readonly Block[], ReadonlySet<unknown>>()

/** The ids of the signature's lines in decorated blocks. They are aligned right unless they have an alignment. */
export const signatureIds = (blocks: readonly Block[]): ReadonlySet<unknown> | undefined =>
  signatures.get(blocks)

/** A list or a table gets the first of its blocks. */
export type DecorateBlock = (
  node: Node,
  block: Block,
) => {
  inside?: DecorationSource | undefined
  attributes?: Record<string, string> | undefined
}

/**
 * Numbers, month headings, readings and the signature's alignment are decorations, not stored text. `monthless` has,
 * for each block, the heading that the paper prints above items without a month, such as 全年. Only the `near` nodes
 * show their numbers and readings.
 */
export function decorateBlocks(
  doc: Node,
  blocks: readonly Block[],
  labels: readonly BlockLabel[],
  near: NodeRange,
  decorateReadings: DecorateBlock | undefined,
  monthless: readonly string[] = [],
  signatureOf = issuerLines,
): BlockDecorations {
  const signature = new Set([...signatureOf(blocks)].map((index) => blocks[index]?.id))
  signatures.set(blocks, signature)
  const around: Decoration[] = []
  const inside = new Map<Node, DecorationSource>()
  const decoratePage = pageDecorator(blocks, labels, signature)
  let index = 0
  doc.forEach((node, position, child) => {
    const ofPage = decoratePage(node, position, index)
    const [block, label, printed] = [blocks[index], labels[index], monthless[index]]
    const isNear = child >= near.from && child <= near.to
    const own = block && isNear ? decorateReadings?.(node, block) : undefined
    if (own?.inside) inside.set(node, own.inside)
    // Lists and tables span several blocks and have no numbers or month headings.
    if (!node.isTextblock) {
      around.push(...ofPage)
      index += countBlocks(node)
      return
    }
    index += 1
    if (block === undefined || label === undefined) return
    const heading = printed || label.monthHeading.trim()
    // Widgets come before the node's own decorations.
    around.push(...ofPage.filter(({ from, to }) => from === to))
    if (heading !== '') around.push(monthHeadingWidget(position, block.id, heading))
    around.push(...ofPage.filter(({ from, to }) => from < to))
    if (!isNear) return
    const attributes = {
      ...(label.number.trim() !== '' && numberAttributes(label.number)),
      ...(isTypedListLine(block) && { 'data-list-line': '' }),
      ...own?.attributes,
    }
    if (Object.keys(attributes).length > 0)
      around.push(Decoration.node(position, position + node.nodeSize, attributes))
    if (signature.has(block.id))
      around.push(Decoration.node(position, position + node.nodeSize, { class: 'signature' }))
  })
  return new BlockDecorations(around, inside)
}
