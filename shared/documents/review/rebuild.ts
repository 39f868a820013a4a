/** Builds the body that a freely restructured text describes. Blocks that came back keep their ids and formatting. */
import { HEADING_LEVELS } from '#shared/plan/block.ts'
import { typedNumber } from '#shared/plan/numbering.ts'
import { at, createNode, isImage, type Node, ownText } from '#shared/text/merge/node.ts'
import { NODES } from '#shared/text/schema.ts'
import { similarity } from './align.ts'
import type { Printed } from './base.ts'
import { isCaption, SAME_CAPTION } from './fitLines.ts'
import { lineKey, splitNumber, type Unit, unitKey, unitsOf, withoutSpacing } from './lineUnits.ts'
import { buildBlocks, type Builder, monthsOf, withText } from './newBlocks.ts'
import type { PlanLines } from './planLines.ts'
import { hashId } from './stamp.ts'
import { cellText, type WordBlock } from './wordBody.ts'

const SAME_LINE = 0.4
const MAX_TITLE_LENGTH = 40

/** Each block's line of the plan, wherever it was: equal ones in order, then the most alike. */
function partnersOf({ body, printed }: PlanLines, blocks: readonly WordBlock[]): Map<WordBlock, Unit> {
  const units = unitsOf(printed).filter(({ line }) => line.index >= 0)
  const equal = Map.groupBy(units, unitKey)
  const partners = new Map<WordBlock, Unit>()
  for (const block of blocks) {
    const unit = equal.get(lineKey(block.text))?.shift()
    if (unit && !unit.line.rows === !block.rows) partners.set(block, unit)
  }
  const likeness = (unit: Unit, block: WordBlock): number => {
    const { line, number } = unit
    const { type, attrs } = at(body, line.index)
    const level = typedNumber(block.text)?.level
    if (!line.rows !== !block.rows) return 0
    if (attrs['level'] === 0 && block === blocks[0] && !level && block.text.length <= MAX_TITLE_LENGTH)
      return 1
    if (type === NODES.heading && level !== typedNumber(number + unit.text)?.level) return 0
    const score = similarity(unitKey(unit), lineKey(block.text))
    return isCaption(body, line) && score < SAME_CAPTION ? 0 : score
  }
  const taken = new Set(partners.values())
  const free = units.filter((unit) => !taken.has(unit))
  const candidates = blocks
    .filter((block) => !partners.has(block))
    .flatMap((block) => free.map((unit) => ({ block, unit, score: likeness(unit, block) })))
    .filter(({ score }) => score >= SAME_LINE)
  for (const { block, unit } of candidates.sort((a, b) => b.score - a.score)) {
    if (partners.has(block) || taken.has(unit)) continue
    partners.set(block, unit)
    taken.add(unit)
  }
  return partners
}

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

/** Null if the table came back in another shape. */
function revisedTable(table: Node, { rows: own = [] }: Printed, { rows = [] }: WordBlock): Node | null {
  if (rows.length !== own.length) return null
  if (rows.some((cells, row) => cells.slice(at(own, row).length).some((cell) => cellText(cell) !== '')))
    return null
  const children = table.children.map((row, place) => ({
    ...row,
    children: row.children.map((cell, column) => {
      const text = cellText(at(rows, place)[column] ?? { blocks: [] })
      if (withoutSpacing(text) === withoutSpacing(cellText(at(at(own, place), column)))) return cell
      const first = cell.children.find(({ type }) => type === NODES.paragraph) ?? createNode(NODES.paragraph)
      return { ...cell, children: [reworded(first, text), ...cell.children.filter(isImage)] }
    }),
  }))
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
    if (placeOf(index - 1) >= 0 || !(isMissingTable(index) || annexes.has(index)))
      return successorOf(index - 1) + 1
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

export function rebuild(lines: PlanLines, blocks: readonly WordBlock[]): Node[] {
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
  )
  const placed: Placed[] = []
  let month: Node | undefined
  let isFirstOfMonth = false
  let texts: string[] = []
  for (const block of blocks) {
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
    // The lines of one block are joined again.
    if (old && unit && previous && previous.index === index) {
      texts.push(unit.lead.includes('\n') ? unit.lead : '\n', block.text)
      previous.node = { ...reworded(old, texts.join('')), attrs: previous.node.attrs }
      continue
    }
    const sibling = isFirstOfMonth ? month : previous?.node
    const [fresh] = buildBlocks(
      [block],
      { sibling, needsNumber: !isFirstOfMonth, inSchedule: false },
      builder,
    )
    let node: Node | null = null
    if (old && unit && !placed.some((one) => one.index === index)) {
      const { prefix } = unit.line
      const own =
        prefix === ''
          ? block.text
          : block.text.startsWith(prefix)
            ? block.text.slice(prefix.length)
            : splitNumber(block.text)[1]
      texts = [own]
      node = block.rows ? revisedTable(old, unit.line, block) : reworded(old, own)
    }
    if (node && month && node.type === NODES.monthlyItem && node.attrs['months'] !== month.attrs['months'])
      node = { ...node, attrs: { id: node.attrs['id'], ...month.attrs } }
    // A table in another shape takes the old one's place.
    placed.push({
      node: node ?? fresh ?? createNode(NODES.paragraph),
      index: node || block.rows ? index : undefined,
    })
    isFirstOfMonth = false
    if (placed.at(-1)?.node.type === NODES.heading) month = undefined
  }
  return withUnprinted(lines, placed)
}
