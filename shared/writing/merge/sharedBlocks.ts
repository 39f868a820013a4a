/** Turns a merge's trees into the reader's blocks. Equal blocks become one object, because the reader caches by identity. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { isEqualByValue } from '#shared/reading/reader/entries.ts'
import { blocksOfNodes, isNamed, joinRuns, type TextNode } from '#shared/text/fromDoc.ts'
import { pushAll } from '#shared/text/merge/arrays.ts'
import { nestLists } from '#shared/text/merge/lists.ts'
import { decodeMarks } from '#shared/text/merge/marks.ts'
import { addTo, HARD_BREAK, idsOf, type Node, sameList, sameNode } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import { NODES } from '#shared/text/schema.ts'

function textNodeOf({ type, attrs, runs, children }: Node): TextNode {
  const words = runs.map(({ text, marks }) => {
    const { strike, readAs } = marks === HARD_BREAK ? {} : decodeMarks(marks)
    return { text, isStruck: strike != null, readAs }
  })
  return { type, attrs, ...joinRuns(words), children: children.map(textNodeOf) }
}

/** Splits the body into parts. Adjacent list items form one part, and any other node is a part by itself. */
const partsOf = (body: Body): [Node, ...Node[]][] =>
  splitRuns(body, (node, last) => 'list' in node.attrs && 'list' in last.attrs)

/** Compares two blocks field by field, which is faster than serializing them. */
function isSameBlock(a: Block, b: Block): boolean {
  const agree = (name: string): boolean => isEqualByValue(a[name as keyof Block], b[name as keyof Block])
  return Object.keys(a).every(agree) && Object.keys(b).every(agree)
}

/** The blocks of some nodes. A cell stores which table it is in, so they can be reused only below as many tables. */
type Part = { nodes: Body; blocks: readonly Block[]; tablesBefore: number; tables: number }

export class SharedBlocks {
  private readonly blocks: Map<BlockId, Block[]>
  private readonly parts = new Map<string | undefined, Part[]>()

  constructor(known: readonly Block[]) {
    this.blocks = Map.groupBy(known, ({ id }) => id)
  }

  private readonly shared = (block: Block): Block => {
    const same = this.blocks.get(block.id)?.find((other) => isSameBlock(other, block))
    if (same === undefined) addTo(this.blocks, block.id, block)
    return same ?? block
  }

  private partOf(nodes: [Node, ...Node[]], blocksBefore: number, tablesBefore: number): Part {
    const [id] = idsOf(nodes[0])
    const known = this.parts
      .get(id)
      ?.find((one) => one.tablesBefore === tablesBefore && sameList(one.nodes, nodes, sameNode))
    if (known) return known
    const nested = nestLists(nodes)
    const blocks = blocksOfNodes(nested.map(textNodeOf), blocksBefore, tablesBefore).map(this.shared)
    const part = {
      nodes,
      blocks,
      tablesBefore,
      tables: nested.filter(({ type }) => type === NODES.table).length,
    }
    // A block without an id is named by its position, so it cannot be reused.
    if (blocks.every(isNamed)) addTo(this.parts, id, part)
    return part
  }

  of(body: Body): Block[] {
    const blocks: Block[] = []
    let tables = 0
    for (const nodes of partsOf(body)) {
      const part = this.partOf(nodes, blocks.length, tables)
      pushAll(blocks, part.blocks)
      tables += part.tables
    }
    return blocks
  }
}
