/** One version of a plan in a merge: its tree, and what the reader makes of it. */
import * as Y from 'yjs'
import type { Block } from '#shared/plan/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { blockOfKey, isRejection, isSumKey, type Verdicts } from '#shared/plan/verdicts.ts'
import { isSameValue } from '#shared/reading/reader/items/readerState.ts'
import { makeReader, type PlanReading } from '#shared/reading/reader/read.ts'
import { blocksOfNodes, frontOfValues, joinRuns, type TextNode } from '#shared/text/fromDoc.ts'
import { nestLists } from '#shared/text/merge/lists.ts'
import { decodeMarks } from '#shared/text/merge/marks.ts'
import { deriveId, HARD_BREAK, idsOf, type Node, sameNode, withoutSource } from '#shared/text/merge/node.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { withVerdicts } from '#shared/text/verdicts.ts'
import type { Change } from '../change.ts'
import { applyToDoc } from '../doc/applyToDoc.ts'
import type { ReadText } from '../workingCopy.ts'

export type Version = {
  tree: Tree
  /** Read without the verdicts that reject an entry or its sum, so that a row which no longer counts is still followed. */
  text: ReadText
  verdicts: Verdicts
}

function textNodeOf({ type, attrs, runs, children }: Node): TextNode {
  const words = runs.map(({ text, marks }) => {
    const { strike, readAs } = marks === HARD_BREAK ? {} : decodeMarks(marks)
    return { text, isStruck: strike != null, readAs }
  })
  return { type, attrs, ...joinRuns(words), children: children.map(textNodeOf) }
}

/** The blocks in which a goal or an item may have its sum. */
function blocksOfEntries({ plan, text, sources }: ReadText): Set<string> {
  const listed = new Set([...plan.goals, ...plan.monthly].map(({ block }) => block))
  const own = sources().filter(({ block }) => listed.has(block.id))
  return new Set(
    own.flatMap(({ block, context }) => {
      const at = context.below === '' ? 0 : text.blocks.indexOf(block) + 1
      const below = text.blocks.slice(at, at + context.below.split('\n').length - 1)
      return [block.id, ...below.map(({ id }) => id), context.cell?.amountCell ?? block.id]
    }),
  )
}

export const blockIn = memoizeWeak(
  ({ text }: Version) => new Map<string, Block>(text.blocks.map((block) => [block.id, block])),
)

/** Reads and writes the versions of one merge. They share a reader, so a block that they have in common is read once. */
export class Versioner {
  private readonly reader: PlanReading['reread']
  private readonly known: Map<BlockId, Block[]>
  private readonly seed: string
  private count = 0
  private scratch: Y.Doc | undefined

  /** New block ids follow from `seed`, so it must differ between merges of one plan. What the page has `read` is not read again. */
  constructor(seed: string, read?: ReadText) {
    this.seed = seed
    this.reader = makeReader(read?.sources())
    this.known = Map.groupBy(read?.blocks ?? [], ({ id }) => id)
  }

  readonly newId = (): BlockId => BlockId.parse(deriveId(`${this.seed} ${this.count++}`))

  /** The reader's caches go by a block's identity. */
  private readonly shared = (block: Block): Block => {
    const others = this.known.get(block.id) ?? []
    const same = others.find((other) => other.text === block.text && isSameValue(other, block))
    if (same === undefined) this.known.set(block.id, [...others, block])
    return same ?? block
  }

  readonly read = (tree: Tree): Version => {
    const { verdicts = {}, ...rest } = frontOfValues(tree.front)
    const blocks = blocksOfNodes(nestLists(tree.body).map(textNodeOf)).map(this.shared)
    const readWith = (keys: readonly string[]): ReadText => {
      const kept = Object.entries(verdicts).filter(([key]) => keys.includes(key))
      const front = kept.length > 0 ? { ...rest, verdicts: Object.fromEntries(kept) } : rest
      return { front, blocks, ...this.reader(front, blocks) }
    }
    const keys = Object.keys(verdicts).filter((key) => !isRejection(key, verdicts[key]))
    const text = readWith(keys)
    const ofEntries = keys.some(isSumKey) ? blocksOfEntries(text) : new Set()
    const others = keys.filter((key) => !isSumKey(key) || !ofEntries.has(blockOfKey(key)))
    return { tree, verdicts, text: others.length === keys.length ? text : readWith(others) }
  }

  readonly withBody = ({ tree }: Version, body: Tree['body']): Version => this.read({ ...tree, body })

  apply(version: Version, { steps, verdicts }: Change): Version {
    const { front, body } = version.tree
    if (steps.length === 0 && Object.keys(verdicts).length === 0) return version
    return this.read({
      front: withVerdicts(front, verdicts),
      body: steps.length === 0 ? body : this.edited(body, steps),
    })
  }

  /** Steps apply to a Yjs document, so they go through a scratch one. Blocks that they leave alone stay the same objects. */
  private edited(body: Tree['body'], steps: Change['steps']): Node[] {
    this.scratch ??= new Y.Doc()
    writeTree(this.scratch, { front: {}, body })
    applyToDoc(this.scratch, { steps, verdicts: {} }, this.newId)
    const old = new Map(body.map((node) => [idsOf(node)[0], node]))
    return readTree(this.scratch).body.map((node) => {
      const same = old.get(idsOf(node)[0])
      return same && sameNode(same, node) ? same : withoutSource(node)
    })
  }
}
