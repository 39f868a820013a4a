/** Puts deleted passages back into today's text. It always finds them a place, and never takes a word out (RULES W15). */
import type * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { tokenDifference } from '#shared/plan/compare/wordDifference.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { isNamed } from '#shared/text/fromDoc.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { restoringChanges } from '#shared/text/merge/applying/restore.ts'
import {
  createNode,
  deriveId,
  idsOf,
  isImage,
  type Node,
  ownText,
  type Run,
  textOf,
  withoutSource,
} from '#shared/text/merge/node.ts'
import { type Body, hasId, monthsAttribute } from '#shared/text/merge/outline.ts'
import { marksPerUnit, runsOfUnits } from '#shared/text/merge/tokens.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { NODES } from '#shared/text/schema.ts'
import { applyToPlan } from './applyToPlan.ts'

/** The `text` that stood at `from` in the block at `index` of an earlier text. */
export type RemovedPassage = { index: number; from: number; text: string }

type Placed = { block: Block; from: number; to: number }
/** One of a block's paragraphs, and where it starts in the block's text. A cell or a list item can have several. */
type Span = { node: Node; start: number }

const isWhole = ({ block, from, to }: Placed): boolean => from === 0 && to === block.text.length

function spansOf(body: Body, block: Block): Span[] {
  const leaves = leavesOf(body)
  const first = leaves.findIndex(({ id, text }) => (isNamed(block) ? id === block.id : text === block.text))
  const spans: Span[] = []
  let cursor = 0
  for (const { node, text } of first < 0 ? [] : leaves.slice(first)) {
    const start = block.text.indexOf(text, cursor)
    if (start < 0) break
    spans.push({ node, start })
    cursor = start + text.length
    if (cursor >= block.text.length) break
  }
  return spans
}

/** A passage with the formatting that it had. */
function formatted(earlier: Body, { block, from, to }: Placed): Run[] {
  const marks = Array<string>(block.text.length).fill('')
  for (const { node, start } of spansOf(earlier, block))
    for (const [offset, mark] of marksPerUnit(node.runs).entries()) marks[start + offset] = mark
  return runsOfUnits(block.text.slice(from, to), marks.slice(from, to))
}

/** Where an offset of one text lies in a later wording of it. */
function followOffset(before: string, after: string, offset: number): number {
  let [old, current] = [0, 0]
  for (const { kind, text } of tokenDifference(before, after)) {
    if (old === offset) break
    const length = kind === 'added' ? text.length : Math.min(text.length, offset - old)
    if (kind !== 'added') old += length
    if (kind !== 'removed') current += length
  }
  return current
}

const replaced = (nodes: Body, old: Node, next: Node): Node[] =>
  nodes.map((node) => (node === old ? next : { ...node, children: replaced(node.children, old, next) }))

/** Inserts the words into what has become of their block. Null if that has no paragraph to take them. */
function withWords(earlier: Body, body: Body, passage: Placed, today: Block): Body | null {
  const { block, from, to } = passage
  const offset = followOffset(block.text.slice(0, from) + block.text.slice(to), today.text, from)
  const span = spansOf(body, today).findLast(({ start }) => start <= offset)
  if (span === undefined) return null
  const [text, marks, at] = [ownText(span.node), marksPerUnit(span.node.runs), offset - span.start]
  const runs = runsOfUnits(text.slice(0, at) + block.text.slice(from, to) + text.slice(at), [
    ...marks.slice(0, at),
    ...marksPerUnit(formatted(earlier, passage)),
    ...marks.slice(at),
  ])
  return replaced(body, span.node, { ...withoutSource(span.node), runs })
}

/** Inserts the passage as a block of its own, below the nearest block above it that still exists. */
function withBlock(earlier: Body, body: Body, passage: Placed): Body {
  const { block } = passage
  const leaf = spansOf(earlier, block)[0]?.node
  const source = earlier.findIndex((node) => node === leaf || hasId(node, [block.id]))
  const places = new Map(body.flatMap((node, index) => idsOf(node).map((id) => [id, index + 1] as const)))
  const above = earlier.slice(0, source + 1).flatMap(idsOf)
  const place = places.get(above.findLast((id) => places.has(id)) ?? '') ?? 0
  let id = isNamed(block) ? block.id : deriveId(block.text)
  while (places.has(id)) id = deriveId(id)
  const old = earlier[source]
  // A cell has no table to go into, and part of a block is not that goal or item.
  const keepsKind = old !== undefined && old.children.length === 0 && isWhole(passage)
  const { type, attrs } = keepsKind ? old : createNode(NODES.paragraph)
  const isOwn = (name: string): boolean =>
    !name.startsWith('list') &&
    (name !== 'monthHeading' || monthsAttribute(old) !== monthsAttribute(body[place - 1]))
  const kept = Object.fromEntries(Object.entries(attrs).filter(([name]) => isOwn(name)))
  return body.toSpliced(place, 0, { ...createNode(type, { ...kept, id }), runs: formatted(earlier, passage) })
}

/** A typed number is left out, since a restored line renumbers its list. */
const lineOf = (text: string): string => text.slice(typedNumber(text)?.text.length ?? 0).trim()

const linesOf = (body: Body): string[] =>
  [...leavesOf(body).map(({ text }) => text), ...body.filter(isImage).map(textOf)].map(lineOf).filter(Boolean)

/**
 * Restores whole blocks as a merge does, with their table row, month and number. Null unless the result has every line
 * of today's text and of the blocks.
 */
function merged(earlier: Body, tree: Tree, blocks: readonly Block[]): Tree | null {
  const removed = blocks.map((before) => ({ kind: 'removed', before }) as const)
  const changes = restoringChanges(earlier, tree.body, removed).map((one) => ({ ...one, isContested: false }))
  const result = applyToPlan(changes, tree)
  if (result.outcome !== 'applied') return null
  const own = blocks.flatMap((block) => spansOf(earlier, block).map(({ node }) => node))
  const lines = Map.groupBy(linesOf(result.tree.body), (line) => line)
  const isComplete = linesOf([...tree.body, ...own]).every((line) => lines.get(line)?.pop() !== undefined)
  return isComplete ? result.tree : null
}

/** Writes to `doc`. `earlier` is the text just before the passages were deleted. */
export function restorePassages(doc: Y.Doc, earlier: Y.Doc, passages: readonly RemovedPassage[]): void {
  const [blocks, { body: source }] = [blocksWithImages(earlier), readTree(earlier)]
  const placed = passages.flatMap(({ index, from, text }): Placed[] => {
    const block = blocks[index]
    return block === undefined ? [] : [{ block, from, to: from + text.length }]
  })
  const present = new Set(blocksWithImages(doc).map(({ id }) => id))
  const gone = placed.filter((one) => isWhole(one) && isNamed(one.block) && !present.has(one.block.id))
  const restored =
    gone.length === 0
      ? null
      : merged(
          source,
          readTree(doc),
          gone.map(({ block }) => block),
        )
  if (restored !== null) writeTree(doc, restored)
  for (const passage of placed) {
    if (restored !== null && gone.includes(passage)) continue
    const tree = readTree(doc)
    const today = blocksWithImages(doc).find((block) => isNamed(block) && block.id === passage.block.id)
    // A paragraph that was written over comes back beside its successor.
    const fits =
      today !== undefined && (!isWhole(passage) || today.text.trim() === '' || today.kind === 'cell')
    const body =
      (fits && withWords(source, tree.body, passage, today)) || withBlock(source, tree.body, passage)
    writeTree(doc, { ...tree, body })
  }
}
