/** Restores to revised lines what plain text does not carry: a plan's numbers, line breaks, tables and captions. */
import { typedNumber } from '#shared/plan/numbering.ts'
import { at, isImage, type Node } from '#shared/text/merge/node.ts'
import { NODES } from '#shared/text/schema.ts'
import { type Pair, similarity } from './align.ts'
import type { Printed } from './base.ts'
import { lineKey, pairUnits, splitNumber, type Unit, unitKey, unitsOf, withoutSpacing } from './lineUnits.ts'
import type { PlanLines } from './planLines.ts'
import { cellText, textBlock, type WordBlock } from './wordBody.ts'

/** A caption is short, so a paragraph about the same event shares words with it, but fewer than this. */
export const SAME_CAPTION = 0.6

/** Whether the revision numbers a line in a way of its own: the plan has no number there, or one of another level. */
function bringsNumber({ line, number }: Unit, text: string): boolean {
  const revised = typedNumber(text)
  return line.prefix === '' && revised !== null && revised.level !== typedNumber(number)?.level
}

/** The revised line with the plan's own number, unless it brings one. */
function withOwnNumber(unit: Unit, text: string): string {
  const own = unit.number + unit.text
  const isMonthHeading = unit.line.index < 0
  if (withoutSpacing(own) === withoutSpacing(text)) return own
  if (!isMonthHeading && bringsNumber(unit, text)) return text
  if (unitKey(unit) === lineKey(text)) return own
  const hasOwnNumber = unit.number !== '' && text.startsWith(unit.number) && !typedNumber(text)
  return isMonthHeading || hasOwnNumber ? text : unit.number + splitNumber(text)[1]
}

/** A centred paragraph below an image. */
export function isCaption(body: readonly Node[], { index }: Printed): boolean {
  const [above, node] = [body[index - 1], body[index]]
  return (
    above !== undefined &&
    isImage(above) &&
    node?.type === NODES.paragraph &&
    node.attrs['textAlign'] === 'center'
  )
}

const hasSpans = ({ children }: Node): boolean =>
  children.some((row) => row.children.some(({ attrs }) => 'rowspan' in attrs || 'colspan' in attrs))

/** Null if the table came back in another shape. Rows may come and go unless cells are merged. */
function fitTable(table: Node, { rows: own = [] }: Printed, block: WordBlock): WordBlock | null {
  const { rows = [] } = block
  const isMerged = hasSpans(table)
  if (isMerged && rows.length !== own.length) return null
  const known = new Map(own.flat().map((cell) => [withoutSpacing(cellText(cell)), cell.blocks]))
  const fitted = rows.map((cells, index) => {
    const { length } = own[isMerged ? index : 0] ?? []
    if (cells.length < length || cells.slice(length).some(({ blocks }) => blocks.length > 0)) return []
    return cells.slice(0, length).map((cell) => ({
      ...cell,
      blocks: known.get(withoutSpacing(cellText(cell)))?.map(({ text }) => textBlock(text)) ?? cell.blocks,
    }))
  })
  const isWhole = fitted.every((cells, index) => cells.length > 0 || own[index]?.length === 0)
  return isWhole ? { ...block, rows: fitted } : null
}

export type Fitted = {
  /** Without the tables and captions that are not compared. */
  printed: Printed[]
  blocks: WordBlock[]
  pairs: Pair[]
  /** How many tables did not come back, or came back in another shape. They stay as they are. */
  keptTables: number
}

/** A revised block, and the plan's line that it revises. */
type Revision = { block: WordBlock; line: Printed | undefined }

/** One block for each revised line, except that the lines of one block of the plan are joined again. */
function fitBlocks({ body, printed }: PlanLines, revised: readonly WordBlock[]): Revision[] {
  const units = unitsOf(printed)
  const partners = new Map(pairUnits(units, revised).map(([a, b]) => [b, at(units, a)]))
  const lastPartner = new Map<Printed | undefined, number>([...partners].map(([b, { line }]) => [line, b]))
  const revisions: Revision[] = []
  for (const [index, block] of revised.entries()) {
    const unit = partners.get(index)
    if (unit?.line.rows) {
      const table = fitTable(at(body, unit.line.index), unit.line, block)
      if (table) revisions.push({ block: table, line: unit.line })
      continue
    }
    const text = unit ? withOwnNumber(unit, block.text) : block.text
    const previous = revisions.at(-1)
    if (previous && index <= (lastPartner.get(previous.line) ?? -1)) {
      previous.block = textBlock(previous.block.text + (unit?.lead ?? '\n') + text)
      continue
    }
    const prefix = unit && !text.startsWith(unit.line.prefix) ? unit.line.prefix : ''
    revisions.push({ block: { ...block, text: prefix + text }, line: unit?.line })
  }
  return revisions
}

/** An image stays, and so does its caption if that did not come back: no other line takes its place. */
export function fitLines({ body, printed }: PlanLines, revised: readonly WordBlock[]): Fitted {
  const cameBack = (line: Printed): boolean =>
    revised.some(({ text }) => similarity(lineKey(line.text), lineKey(text)) >= SAME_CAPTION)
  const lines = printed.filter((line) => !isCaption(body, line) || cameBack(line))
  const revisions = fitBlocks({ body, printed: lines }, revised)
  const places = new Map(revisions.map(({ line }, place) => [line, place]))
  const compared = lines.filter((line) => !line.rows || places.has(line))
  const pairs = compared.flatMap((line, a): Pair[] => {
    const b = places.get(line)
    return b === undefined ? [] : [[a, b]]
  })
  const blocks = revisions.map(({ block }) => block)
  return { printed: compared, blocks, pairs, keptTables: lines.length - compared.length }
}
