/** Builds the body that a pasted text describes. Blocks that came back keep their ids and formatting. */
import { HEADING_LEVELS } from '#shared/plan/blocks/block.ts'
import { at, createNode, isImage, type Node, ownText } from '#shared/text/merge/node.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { NODES } from '#shared/text/schema.ts'
import { alignTexts } from './align.ts'
import type { Printed } from './base.ts'
import { comparedLineKey, partnersOf, type Unit, withoutSpacing, withPlanNumber } from './lineUnits.ts'
import { buildBlocks, type Builder, buildWordRows, monthsOfHeadingLine, splitNumber } from './newBlocks.ts'
import type { PlanLines } from './planLines.ts'
import { hashId } from './stamp.ts'
import { type IndexedNode, withUnprinted } from './unprinted.ts'
import { wordCellText, type WordBlock } from './wordBody.ts'

/** A link stays only on the words that it was on. */
function reworded(node: Node, text: string): Node {
  if (withoutSpacing(ownText(node).trim()) === withoutSpacing(text)) return node
  const runs = nodeWithText(node, text).runs.map((run) =>
    run.marks.includes('"link"') && !node.runs.some((old) => old.text === run.text && old.marks === run.marks)
      ? { ...run, marks: '' }
      : run,
  )
  return { ...node, runs }
}

function revisedCell(cell: Node, old: string, text: string): Node {
  if (withoutSpacing(text) === withoutSpacing(old)) return cell
  const first = cell.children.find(({ type }) => type === NODES.paragraph) ?? createNode(NODES.paragraph)
  return { ...cell, children: [reworded(first, text), ...cell.children.filter(isImage)] }
}

/** Null if the table came back in another shape. Rows may come and go unless cells are merged. */
function revisedTable(table: Node, line: Printed, block: WordBlock, builder: Builder): Node | null {
  const [own = [], rows = []] = [line, block].map((one) => one.rows?.map((cells) => cells.map(wordCellText)))
  const isMerged = table.children.some((row) =>
    row.children.some(({ attrs }) => 'rowspan' in attrs || 'colspan' in attrs),
  )
  if (isMerged && rows.length !== own.length) return null
  const widthOf = (row: number): number => own[isMerged ? row : 0]?.length ?? 0
  if (rows.some((cells, row) => cells.length < widthOf(row) || cells.slice(widthOf(row)).some(Boolean)))
    return null
  const origins = new Map(alignTexts(own.map(String), rows.map(String)).map(([a, b]) => [b, a]))
  const children = rows.flatMap((cells, row) => {
    const origin = isMerged ? row : origins.get(row)
    if (origin === undefined) return buildWordRows([block.rows?.[row]?.slice(0, widthOf(row)) ?? []], builder)
    const old = at(table.children, origin)
    const revise = (cell: Node, column: number): Node =>
      revisedCell(cell, at(at(own, origin), column), at(cells, column))
    return { ...old, children: old.children.map(revise) }
  })
  return { ...table, children }
}

/** Gives the months of a block that is a month's heading, and null for any other. */
function monthReader({ body, printed }: PlanLines): (block: WordBlock) => string | null {
  const ownMonths = new Map(
    printed.flatMap(({ index, text }, place) => {
      const months = body[printed[place + 1]?.index ?? -1]?.attrs['months']
      return index < 0 && typeof months === 'string' ? [[comparedLineKey(text), months] as const] : []
    }),
  )
  const ownLines = new Set(printed.flatMap(({ index, text }) => (index < 0 ? [] : comparedLineKey(text))))
  return ({ text }) =>
    ownMonths.get(comparedLineKey(text)) ??
    (ownMonths.size > 0 && !ownLines.has(comparedLineKey(text)) ? monthsOfHeadingLine(text) : null)
}

/** The same text pasted into the same plan gives the same ids. */
function builderFor(body: readonly Node[], blocks: readonly WordBlock[]): Builder {
  const seed = hashId(body, blocks)
  let count = 0
  return {
    newId: () => hashId(seed, count++),
    headingOf: (style) => HEADING_LEVELS.find((level) => String(level) === style) ?? null,
  }
}

/** The neighbour whose kind a new block takes: the one above, unless that is a heading or introduces a list. */
function siblingOf(above: Node | undefined, below: Node | undefined): Node | undefined {
  const opensList =
    above?.type === NODES.paragraph &&
    !('list' in above.attrs) &&
    below !== undefined &&
    'list' in below.attrs &&
    splitNumber(ownText(above))[0] === ''
  return above?.type === NODES.heading || opensList ? below : above
}

/** A line's text without the number that the plan draws for its block. */
function withoutDrawnNumber(text: string, old: Node, { line: { prefix }, number }: Unit): string {
  // A month's only item is printed without a number, and may come back with one.
  const gainsNumber = old.type === NODES.monthlyItem && number === ''
  return text.startsWith(prefix) && !gainsNumber ? text.slice(prefix.length) : splitNumber(text)[1]
}

/** An item that came back under another month's heading goes to that month. */
const inMonth = (node: Node, months: string | null): Node =>
  months !== null && node.type === NODES.monthlyItem && node.attrs['months'] !== months
    ? { ...node, attrs: { id: node.attrs['id'], months } }
    : node

/**
 * `above` is the block before the lines, if they are only a part of the plan.
 *
 *     body    a, an item of March: 走访职工。
 *     blocks  三月： | 1.走访困难职工。 | 2.举办讲座。
 *     result  a, reworded: 走访困难职工。 | a new item of March: 举办讲座。
 */
export function rebuild(
  lines: PlanLines,
  blocks: readonly WordBlock[],
  part?: { above: Node | undefined },
): Node[] {
  const { body } = lines
  const builder = builderFor(body, blocks)
  const monthsAt = monthReader(lines)
  const partners = partnersOf(
    lines,
    blocks.filter((block) => monthsAt(block) === null),
    part !== undefined,
  )
  const oldOf = (block: WordBlock): Node | undefined => body[partners.get(block)?.line.index ?? -1]
  const placed: IndexedNode[] = []
  let months: string | null = null
  let isFirstOfMonth = false
  /** What has come back so far of the last old block, which may have several lines. */
  let written = ''
  for (const [place, block] of blocks.entries()) {
    const heading = monthsAt(block)
    if (heading !== null) {
      months = heading
      isFirstOfMonth = true
      continue
    }
    const [unit, old, previous] = [partners.get(block), oldOf(block), placed.at(-1)]
    const index = unit?.line.index
    const text = part && unit?.line.prefix === '' ? withPlanNumber(unit, block.text) : block.text
    // The lines of one block are joined again.
    if (old && unit && previous && previous.index === index) {
      written += (unit.lead.includes('\n') ? unit.lead : '\n') + text
      previous.node = { ...reworded(old, written), attrs: previous.node.attrs }
      continue
    }
    const sibling = isFirstOfMonth
      ? createNode(NODES.monthlyItem, { months })
      : siblingOf(previous?.node ?? part?.above, oldOf(blocks[place + 1] ?? block))
    const [fresh = createNode(NODES.paragraph)] = buildBlocks(
      [block],
      { sibling, needsNumber: !isFirstOfMonth, inSchedule: false },
      builder,
    )
    let kept: Node | null = null
    if (old && unit && !placed.some((one) => one.index === index)) {
      written = withoutDrawnNumber(text, old, unit)
      kept = block.rows ? revisedTable(old, unit.line, block, builder) : reworded(old, written)
    }
    // A table in another shape is ignored in a part. In a whole text it takes the old one's place.
    if (part && block.rows && old) kept ??= old
    const node: Node = kept ? inMonth(kept, months) : fresh
    placed.push({ node, index: kept || block.rows ? index : undefined })
    isFirstOfMonth = false
    if (node.type === NODES.heading) months = null
  }
  return withUnprinted(lines, placed)
}

/** The body with the lines `part` revised. Their numbers stay in the plan's style. */
export function rebuildPart(
  body: readonly Node[],
  part: readonly Printed[],
  blocks: readonly WordBlock[],
): Node[] {
  const own = part.filter(({ index }) => index >= 0)
  const [from, to] = [own[0]?.index ?? 0, (own.at(-1)?.index ?? -1) + 1]
  const printed = part.map((line) => (line.index < 0 ? line : { ...line, index: line.index - from }))
  const revised = rebuild({ body: body.slice(from, to), printed }, blocks, { above: body[from - 1] })
  return [...body.slice(0, from), ...revised, ...body.slice(to)]
}
