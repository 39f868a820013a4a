/** Builds the body that a pasted text describes. Blocks that came back keep their ids and formatting. */
import { HEADING_LEVELS } from '#shared/plan/block.ts'
import { at, createNode, isImage, type Node, ownText } from '#shared/text/merge/node.ts'
import { withText } from '#shared/text/merge/applying/withText.ts'
import { NODES } from '#shared/text/schema.ts'
import { alignTexts, similarity } from './align.ts'
import type { Printed } from './base.ts'
import { lineKey, partnersOf, withoutSpacing, withPlanNumber } from './lineUnits.ts'
import { buildBlocks, type Builder, buildRows, monthsOf, splitNumber } from './newBlocks.ts'
import { isCaption, type PlanLines } from './planLines.ts'
import { hashId } from './stamp.ts'
import { cellText, type WordBlock } from './wordBody.ts'

/** A link stays only on the words that it was on. */
function reworded(node: Node, text: string): Node {
  if (withoutSpacing(ownText(node).trim()) === withoutSpacing(text)) return node
  const runs = withText(node, text).runs.map((run) =>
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
  const [own = [], rows = []] = [line, block].map((one) => one.rows?.map((cells) => cells.map(cellText)))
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
    if (origin === undefined) return buildRows([block.rows?.[row]?.slice(0, widthOf(row)) ?? []], builder)
    const old = at(table.children, origin)
    const revise = (cell: Node, column: number): Node =>
      revisedCell(cell, at(at(own, origin), column), at(cells, column))
    return { ...old, children: old.children.map(revise) }
  })
  return { ...table, children }
}

type Placed = { node: Node; index: number | undefined }

/** Puts back what plain text cannot carry: images, blank lines, and the captions and tables that did not come back. */
function withUnprinted({ body, printed }: PlanLines, placed: Placed[]): Node[] {
  const lines = new Map(printed.map((line) => [line.index, line]))
  const placeOf = (index: number): number => placed.findIndex((one) => one.index === index)
  /** The block itself or, if it is gone, the one most like it. */
  const successorOf = (index: number): number => {
    if (placeOf(index) >= 0) return placeOf(index)
    const scores = placed.map(({ node }) => similarity(ownText(at(body, index)), ownText(node)))
    return scores.lastIndexOf(Math.max(...scores))
  }
  const isMissingTable = (index: number): boolean =>
    lines.get(index)?.rows !== undefined && placeOf(index) < 0
  // An annex is a page with up to two lines above its table.
  const annexes = new Set(
    body.flatMap(({ attrs }, index) =>
      'page' in attrs && [1, 2].some((step) => isMissingTable(index + step)) ? [index, index + 1] : [],
    ),
  )
  const placeFor = (index: number): number => {
    const next = lines.get(index + 1)
    if (next && isCaption(body, next) && placeOf(index + 1) >= 0) return placeOf(index + 1)
    if (index === 0) return 0
    if (placeOf(index - 1) >= 0 || !(isMissingTable(index) || annexes.has(index))) {
      // The block above may have become several.
      const above = successorOf(index - 1)
      const end = placed.findIndex(
        (one, place) => place > above && (one.index !== undefined || one.node.type !== NODES.paragraph),
      )
      return !lines.has(index - 1) ? above + 1 : end < 0 ? placed.length : end
    }
    const following = placed.findIndex((one) => (one.index ?? -1) > index)
    return following < 0 ? placed.length : following
  }
  for (const [index, node] of body.entries()) {
    const line = lines.get(index)
    const isKept = !line || line.rows !== undefined || isCaption(body, line) || annexes.has(index)
    if (isKept && placeOf(index) < 0) placed.splice(placeFor(index), 0, { node, index })
  }
  return placed.map(({ node }) => node)
}

/** `above` is the block before the lines, if they are only a part of the plan. */
export function rebuild(
  lines: PlanLines,
  blocks: readonly WordBlock[],
  part?: { above: Node | undefined },
): Node[] {
  const { body, printed } = lines
  const seed = hashId(body, blocks)
  let count = 0
  const builder: Builder = {
    newId: () => hashId(seed, count++),
    headingOf: (style) => HEADING_LEVELS.find((level) => String(level) === style) ?? null,
  }
  const ownMonths = new Map(
    printed.flatMap(({ index, text }, place) => {
      const months = body[printed[place + 1]?.index ?? -1]?.attrs['months']
      return index < 0 && typeof months === 'string' ? [[lineKey(text), months] as const] : []
    }),
  )
  const ownLines = new Set(printed.flatMap(({ index, text }) => (index < 0 ? [] : lineKey(text))))
  const monthsAt = ({ text }: WordBlock): string | null =>
    ownMonths.get(lineKey(text)) ??
    (ownMonths.size > 0 && !ownLines.has(lineKey(text)) ? monthsOf(text) : null)
  const partners = partnersOf(
    lines,
    blocks.filter((block) => monthsAt(block) === null),
    part !== undefined,
  )
  const placed: Placed[] = []
  let month: Node | undefined
  let isFirstOfMonth = false
  let texts: string[] = []
  for (const [place, block] of blocks.entries()) {
    const months = monthsAt(block)
    if (months !== null) {
      month = createNode(NODES.monthlyItem, { months })
      isFirstOfMonth = true
      continue
    }
    const unit = partners.get(block)
    const previous = placed.at(-1)
    const index = unit?.line.index
    const old = body[index ?? -1]
    const text = part && unit?.line.prefix === '' ? withPlanNumber(unit, block.text) : block.text
    // The lines of one block are joined again.
    if (old && unit && previous && previous.index === index) {
      texts.push(unit.lead.includes('\n') ? unit.lead : '\n', text)
      previous.node = { ...reworded(old, texts.join('')), attrs: previous.node.attrs }
      continue
    }
    const above = previous?.node ?? part?.above
    const below = body[partners.get(blocks[place + 1] ?? block)?.line.index ?? -1]
    const opensList =
      above?.type === NODES.paragraph &&
      !('list' in above.attrs) &&
      below &&
      'list' in below.attrs &&
      splitNumber(ownText(above))[0] === ''
    const sibling = isFirstOfMonth ? month : above?.type === NODES.heading || opensList ? below : above
    const [fresh] = buildBlocks(
      [block],
      { sibling, needsNumber: !isFirstOfMonth, inSchedule: false },
      builder,
    )
    let node: Node | null = null
    if (old && unit && !placed.some((one) => one.index === index)) {
      const { prefix } = unit.line
      // A month's only item is printed without a number, and may come back with one.
      const gainsNumber = old.type === NODES.monthlyItem && unit.number === ''
      const own = text.startsWith(prefix) && !gainsNumber ? text.slice(prefix.length) : splitNumber(text)[1]
      texts = [own]
      node = block.rows ? revisedTable(old, unit.line, block, builder) : reworded(old, own)
    }
    if (part && block.rows && old) node ??= old
    if (node && month && node.type === NODES.monthlyItem && node.attrs['months'] !== month.attrs['months'])
      node = { ...node, attrs: { id: node.attrs['id'], ...month.attrs } }
    // In a whole text, a table in another shape takes the old one's place.
    placed.push({
      node: node ?? fresh ?? createNode(NODES.paragraph),
      index: node || block.rows ? index : undefined,
    })
    isFirstOfMonth = false
    if (placed.at(-1)?.node.type === NODES.heading) month = undefined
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
