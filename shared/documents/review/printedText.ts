/**
 * A paper leaves out the fields that are in its annex, and prints a typed budget as its sum. A review is therefore
 * compared with the printed words, and the stored ones are then put back into what the reviewer wrote.
 */
import type * as Y from 'yjs'
import type { FieldPlacement } from '#shared/plan/blocks/block.ts'
import { applyEdit, fieldsIn, isOwnField } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { BudgetEntry } from '#shared/reading/budget/total.ts'
import { paragraphEdits } from '#shared/reading/paper/printedNodes.ts'
import type { RenderedPlan } from '#shared/reading/paper/render.ts'
import { entriesByBlock } from '#shared/reading/render/printedFields.ts'
import { runsText } from '#shared/reading/render/walk.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { addTo, type Attrs, idsOf, type Node, ownText } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { holdsWords } from '#shared/text/passages.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import { editBetween } from '#shared/writing/fields/entry.ts'
import { type Clause, newClauses, relocate, type Restoration, WORD } from './relocate.ts'

type Body = readonly Node[]
/** What a paper changes in each text block, by the index of that block. */
export type PrintEdits = Record<string, TextEdit[]>

export function printEditsOf(
  doc: Y.Doc,
  { document, plan }: RenderedPlan,
  placement: FieldPlacement,
): PrintEdits {
  const edits = paragraphEdits(
    storedNodes(doc),
    blocksOfDoc(doc).blocks,
    entriesByBlock(plan),
    placement,
    plan.lang,
  )
  // The author's own attachment gets a number when the annex follows it.
  const lines = new Map<unknown, string>(
    document.blocks.flatMap((block) => ('runs' in block ? [[block.id, runsText(block.runs)]] : [])),
  )
  for (const [index, { id, text }] of leavesOf(readTree(doc).body).entries()) {
    const line = lines.get(id) ?? text
    if (/^\s*附\s?件/u.test(text) && !edits.has(index) && line !== text)
      edits.set(index, [editBetween(text, line)])
  }
  return Object.fromEntries(edits)
}

export const mapLeaves = (nodes: Body, map: (leaf: Node) => Node | []): Node[] =>
  nodes.flatMap((node) =>
    holdsWords(node.type) ? map(node) : { ...node, children: mapLeaves(node.children, map) },
  )

/** Where the entry starts that a field at this offset describes. A tail that ends a paragraph describes all of it. */
function subjectOf(text: string, { from, to }: TextEdit, starts: readonly number[]): number {
  const isOwn = fieldsIn(text).some(
    (field) => field.start >= from && field.start < to && isOwnField(text, field),
  )
  return !isOwn && !WORD.test(text.slice(to)) ? 0 : Math.max(0, ...starts.filter((start) => start < from))
}

function restorationsOf(
  text: string,
  edits: readonly TextEdit[],
  entries: readonly BudgetEntry[],
): Restoration[] {
  const starts = entries.map(({ start, quote }) =>
    text.startsWith(quote, start) ? start : text.indexOf(quote),
  )
  let [shift, previous] = [0, 0]
  return edits.map((edit) => {
    const from = edit.from + shift
    const subject = Math.max(previous, subjectOf(text, edit, starts) + shift)
    shift += edit.text.length - (edit.to - edit.from)
    if (edit.text === '') previous = from
    return { from, to: from + edit.text.length, text: text.slice(edit.from, edit.to), subject }
  })
}

const isSameBlock = (a: Node, b: Node): boolean =>
  a.attrs === b.attrs || idsOf(a).some((id) => idsOf(b).includes(id))

export class PrintedText {
  readonly stored: Body
  /** The stored body with the words that the paper has. */
  readonly body: Body
  /** A block keeps its `attrs` object when it is reworded, and a paragraph in a cell has no id. */
  private readonly originals = new Map<Attrs, { node: Node; restorations: Restoration[] }>()

  /** `plan` is the reading of `stored`. Only `restore` needs it. */
  constructor(stored: Body, edits: PrintEdits = {}, plan?: Plan) {
    const entries: ReadonlyMap<unknown, BudgetEntry[]> | undefined = plan && entriesByBlock(plan)
    const printed = new Map<Node, Node>()
    for (const [index, { id, node, text }] of leavesOf(stored).entries()) {
      const own = edits[index]
      if (own === undefined) continue
      printed.set(node, nodeWithText(node, own.reduceRight(applyEdit, text)))
      this.originals.set(node.attrs, {
        node,
        restorations: restorationsOf(text, own, entries?.get(id) ?? []),
      })
    }
    this.stored = stored
    this.body = printed.size === 0 ? stored : mapLeaves(stored, (leaf) => printed.get(leaf) ?? leaf)
  }

  /** `wanted` with the stored words. It is a revision of `printed`, which are blocks of `body`. */
  restore(printed: Body, wanted: Body): Body {
    if (this.originals.size === 0) return wanted
    const [before = [], after = []] = [printed, wanted].map((nodes) =>
      leavesOf(nodes).map(({ node }) => node),
    )
    const [old, now] = [new Set(before), new Set(after)]
    const [edited, written] = [
      before.filter((node) => !now.has(node)),
      after.filter((node) => !old.has(node)),
    ]
    const sources = new Map(written.map((node) => [node, edited.find((one) => isSameBlock(one, node))]))
    let found: Clause[] | undefined
    const clauses = (): Clause[] =>
      (found ??= [...sources].flatMap(([node, source]) => newClauses(node, source ? ownText(source) : '')))
    const placed = new Map<Node, TextEdit[]>()
    const orphans = new Set<Node>()
    for (const node of edited) {
      const successor = written.find((one) => sources.get(one) === node)
      for (const restoration of this.originals.get(node.attrs)?.restorations ?? []) {
        const place = relocate(restoration, ownText(node), successor, clauses)
        if (place) addTo(placed, place.leaf, place.edit)
      }
      // A line of nothing but fields is not on the paper, and goes with the block that it describes.
      const below = before[before.indexOf(node) + 1]
      if (!successor && below && ownText(below).trim() === '' && this.originals.has(below.attrs))
        orphans.add(below)
    }
    return mapLeaves(wanted, (node) => {
      const original = this.originals.get((sources.get(node) ?? node).attrs)?.node
      if (old.has(node)) return orphans.has(node) ? [] : (original ?? node)
      const edits = (placed.get(node) ?? []).toSorted((a, b) => a.from - b.from)
      const { runs } = nodeWithText(original ?? node, edits.reduceRight(applyEdit, ownText(node)))
      return { ...node, runs }
    })
  }
}
