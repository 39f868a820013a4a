/** One version of a plan in a merge: its tree, and what the reader makes of it. */
import * as Y from 'yjs'
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import {
  decidedBlocks,
  type Decisions,
  filterDecisions,
  hasDecisions,
} from '#shared/plan/decisions/decisions.ts'
import { isDrop } from '#shared/plan/decisions/parts.ts'
import { withDecisions } from '#shared/text/decisions.ts'
import { isEqualByValue } from '#shared/reading/reader/entries.ts'
import { type BlockSource, makeReader, type PlanReading } from '#shared/reading/reader/read.ts'
import { frontOfValues } from '#shared/text/fromDoc.ts'
import { deriveId, idsOf, sameList, sameNode, withoutSource } from '#shared/text/merge/node.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { NODES } from '#shared/text/schema.ts'
import type { Change } from '../change/change.ts'
import { type PlacedSum, sumsAt } from '../costs/sums.ts'
import { applyToDoc } from '../doc/applyToDoc.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { SharedBlocks } from './sharedBlocks.ts'

export type Version = {
  tree: Tree
  /** The reading as if no entry had been dropped, so that a dropped task is still a row which the merge can follow. */
  text: ReadText
  decisions: Decisions
}

/** The blocks in which a goal or an item may have its budget: its own, its field lines, and its row's cell for sums. */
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

export const blocksByIdIn = memoizeWeak(
  ({ text }: Version) => new Map<string, Block>(text.blocks.map((block) => [block.id, block])),
)

export const decidedIn = memoizeWeak(({ decisions }: Version) => decidedBlocks(decisions))

/** A version as its table shows it, with all of its decisions. */
export const shownText = memoizeWeak(({ text, decisions }: Version): ReadText => {
  if (isEqualByValue(text.front.decisions ?? {}, decisions)) return text
  const front = { ...text.front, decisions }
  return { ...text, ...text.reread(front, text.blocks) }
})

export const isCostIn = (version: Version, { words }: PlacedSum): boolean =>
  sumsAt(shownText(version), words).some(({ role }) => role === 'cost')

/** How many readings are cached. Taking edits back often gives a text that was just read. */
const KEPT_TEXTS = 8

/** Reads and writes the versions of one merge. They share a reader, so a block that they have in common is read once. */
export class Versioner {
  private readonly reader: PlanReading['reread']
  private readonly blocks: SharedBlocks
  private texts: ReadText[]
  private readonly seed: string
  private count = 0
  private scratch: Y.Doc | undefined

  /** New block ids follow from `seed`, so it must differ between merges of one plan. What the page has `read` is not read again. */
  constructor(seed: string, read?: ReadText) {
    this.seed = seed
    const sources = read?.cached() ?? []
    this.reader = makeReader(sources)
    this.blocks = new SharedBlocks([
      ...new Set([...(read?.blocks ?? []), ...sources.map(({ block }) => block)]),
    ])
    this.texts = read ? [{ ...read, isWordsOnly: false, reread: this.reader }] : []
  }

  readonly newId = (): BlockId => BlockId.parse(deriveId(`${this.seed} ${this.count++}`))

  private readText(front: Front, blocks: readonly Block[]): ReadText {
    const same = this.texts.find((one) => sameList(one.blocks, blocks) && isEqualByValue(one.front, front))
    const text = same ?? { blocks, ...this.reader(front, blocks) }
    if (same === undefined) this.texts = [text, ...this.texts.slice(0, KEPT_TEXTS - 1)]
    return text
  }

  readonly read = (tree: Tree): Version => {
    const { decisions = {}, ...rest } = frontOfValues(tree.front)
    const blocks = this.blocks.of(tree.body)
    const readWith = (kept: Decisions): ReadText =>
      this.readText(hasDecisions(kept) ? { ...rest, decisions: kept } : rest, blocks)
    const undropped = filterDecisions(decisions, (one) => !isDrop(one))
    const text = readWith(undropped)
    const decided = decidedBlocks(undropped, ({ about }) => about === 'sum')
    if (decided.size === 0) return { tree, decisions, text }
    const without = (isLeftOut: (block: string) => boolean): ReadText =>
      readWith(filterDecisions(undropped, (one) => one.about !== 'sum' || !isLeftOut(one.block)))
    // Counting the 8000元 of 争取赞助8000元 also drops that goal.
    const listed = blocksOfEntries(text)
    const mayHideGoal = ({ block, reading }: BlockSource): boolean =>
      decided.has(block.id) && !listed.has(block.id) && reading.goals.length > 0
    const hidden = new Set<string>(
      text.sources().some(mayHideGoal) ? without(() => true).plan.goals.map(({ block }) => block) : [],
    )
    const isOfEntry = (block: string): boolean => listed.has(block) || hidden.has(block)
    return { tree, decisions, text: [...decided].some(isOfEntry) ? without(isOfEntry) : text }
  }

  /** Reads the tree with members' decisions applied, as the task table does. */
  readonly shown = ({ front, body }: Tree): ReadText =>
    this.readText(frontOfValues(front), this.blocks.of(body))

  readonly withBody = ({ tree }: Version, body: Tree['body']): Version => this.read({ ...tree, body })

  apply(version: Version, { steps, decisions }: Change): Version {
    const { front, body } = version.tree
    if (steps.length === 0 && Object.keys(decisions).length === 0) return version
    return this.read({
      front: withDecisions(front, decisions),
      body: this.edited(body, steps),
    })
  }

  /** Applies the writer's steps, which need a Yjs document. Blocks that they leave alone stay the same objects. */
  edited(body: Tree['body'], steps: Change['steps']): Tree['body'] {
    const [step, other] = steps
    if (step === undefined) return body
    // Rewriting one paragraph, such as a 合计, needs only that in the document.
    const at =
      step?.type === 'edit' && !other ? body.findIndex(({ attrs }) => attrs['id'] === step.block) : -1
    if (body.length > 1 && body[at]?.type === NODES.paragraph && !('list' in body[at].attrs))
      return body.toSpliced(at, 1, ...this.edited(body.slice(at, at + 1), steps))
    this.scratch ??= new Y.Doc()
    writeTree(this.scratch, { front: {}, body })
    applyToDoc(this.scratch, { steps, decisions: {} }, this.newId)
    const old = new Map(body.map((node) => [idsOf(node)[0], node]))
    return readTree(this.scratch).body.map((node) => {
      const same = old.get(idsOf(node)[0])
      return same && sameNode(same, node) ? same : withoutSource(node)
    })
  }
}
