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
function bringsNumber({ line, number }: Unit, revised: string): boolean {
  const typed = typedNumber(revised)
  return line.prefix === '' && typed !== null && typed.level !== typedNumber(number)?.level
}

/** The revised line with the plan's number, unless it brings its own. One that only looks different stays as it was. */
function withPlanNumber(unit: Unit, revised: string): string {
  const original = unit.number + unit.text
  if (withoutSpacing(original) === withoutSpacing(revised)) return original
  const hasSameWords = unitKey(unit) === lineKey(revised)
  const isMonthHeading = unit.line.index < 0
  if (isMonthHeading) return hasSameWords ? original : revised
  if (bringsNumber(unit, revised)) return revised
  if (hasSameWords) return original
  const keptNumber = unit.number !== '' && revised.startsWith(unit.number) && !typedNumber(revised)
  const [, words] = splitNumber(revised)
  return keptNumber ? revised : unit.number + words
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

const hasMergedCells = ({ children: rows }: Node): boolean =>
  rows.some((row) => row.children.some(({ attrs }) => 'rowspan' in attrs || 'colspan' in attrs))

type RevisedRow = NonNullable<WordBlock['rows']>[number]

/** The row without the empty cells that pad it beyond `width`; no cells if it has another width. */
function trimRow(cells: RevisedRow, width: number): RevisedRow {
  const fits = cells.length >= width && cells.slice(width).every(({ blocks }) => blocks.length === 0)
  return fits ? cells.slice(0, width) : []
}

/** Null if the table came back in another shape. Rows may come and go unless cells are merged. */
function fitTable(table: Node, { rows: planRows = [] }: Printed, revised: WordBlock): WordBlock | null {
  const { rows: revisedRows = [] } = revised
  const isMerged = hasMergedCells(table)
  if (isMerged && revisedRows.length !== planRows.length) return null
  const rows = revisedRows.map((cells, index) => trimRow(cells, planRows[isMerged ? index : 0]?.length ?? 0))
  if (rows.some((cells, index) => cells.length === 0 && planRows[index]?.length !== 0)) return null

  // A cell whose words are unchanged gets its paragraphs back.
  const paragraphs = new Map(planRows.flat().map((cell) => [withoutSpacing(cellText(cell)), cell.blocks]))
  const restore = (cell: RevisedRow[number]): RevisedRow[number] => {
    const original = paragraphs.get(withoutSpacing(cellText(cell)))
    return original ? { ...cell, blocks: original.map(({ text }) => textBlock(text)) } : cell
  }
  return { ...revised, rows: rows.map((cells) => cells.map(restore)) }
}

export type Fitted = {
  /** Without the tables and captions that are not compared. */
  printed: Printed[]
  blocks: WordBlock[]
  /** Indexes into `printed` and `blocks`. */
  pairs: Pair[]
  /** How many tables did not come back, or came back in another shape. They stay as they are. */
  keptTables: number
}

/** A revised block, and the plan's line that it revises. */
type Revision = { block: WordBlock; line: Printed | undefined }

/** One block for each revised line, except that the lines of one block of the plan are joined again. */
function fitBlocks({ body, printed }: PlanLines, revised: readonly WordBlock[]): Revision[] {
  const units = unitsOf(printed)
  const unitByIndex = new Map(pairUnits(units, revised).map(([unit, index]) => [index, at(units, unit)]))
  const lastIndexByLine = new Map([...unitByIndex].map(([index, { line }]) => [line, index]))
  const continues = ({ line }: Revision, index: number): boolean =>
    line !== undefined && index <= (lastIndexByLine.get(line) ?? -1)

  const revisions: Revision[] = []
  for (const [index, block] of revised.entries()) {
    const unit = unitByIndex.get(index)
    if (unit?.line.rows) {
      const table = fitTable(at(body, unit.line.index), unit.line, block)
      if (table) revisions.push({ block: table, line: unit.line })
      continue
    }
    const text = unit ? withPlanNumber(unit, block.text) : block.text
    const previous = revisions.at(-1)
    if (previous && continues(previous, index)) {
      previous.block = textBlock(previous.block.text + (unit?.lead ?? '\n') + text)
      continue
    }
    const prefix = unit && !text.startsWith(unit.line.prefix) ? unit.line.prefix : ''
    revisions.push({ block: { ...block, text: prefix + text }, line: unit?.line })
  }
  return revisions
}

/** Pairs a revised text with the plan's lines. A caption or table that did not come back is left out, and so stays. */
export function fitLines({ body, printed }: PlanLines, revised: readonly WordBlock[]): Fitted {
  const cameBack = (line: Printed): boolean =>
    revised.some(({ text }) => similarity(lineKey(line.text), lineKey(text)) >= SAME_CAPTION)
  const lines = printed.filter((line) => !isCaption(body, line) || cameBack(line))
  const revisions = fitBlocks({ body, printed: lines }, revised)
  const revisionByLine = new Map(revisions.map(({ line }, index) => [line, index]))
  const compared = lines.filter((line) => !line.rows || revisionByLine.has(line))
  const pairs = compared.flatMap((line, index): Pair[] => {
    const revision = revisionByLine.get(line)
    return revision === undefined ? [] : [[index, revision]]
  })
  const blocks = revisions.map(({ block }) => block)
  return { printed: compared, blocks, pairs, keptTables: lines.length - compared.length }
}
