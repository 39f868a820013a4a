/** What the writer makes of a list of operations. The steps name blocks by id, so they apply to any form of the text. */
import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { cut, joinMarkedText, type Mark, type MarkedText, type MarkType } from '#shared/plan/blocks/marks.ts'
import { READ_AS, type ReadAs } from '#shared/plan/blocks/readAs.ts'
import { type Decisions, hasDecisions } from '#shared/plan/decisions/decisions.ts'
import { withItem, withItemBeside, withoutBlock, withoutRow, withRow, withRowBeside } from './blockLists.ts'
import { withMark, withWords } from '../fields/blockText.ts'

/** `rows` is the number of rows that a merged cell covers. */
export type Attributes = Pick<
  Block,
  'months' | 'number' | 'monthHeading' | 'lead' | 'tail' | 'fix' | 'row'
> & {
  rows?: number
}

/** Offsets are in `Block.text`, struck words included, as the earlier steps left it. A null `before` is the text's end. */
export type Step =
  | { type: 'edit'; block: BlockId; from: number; to: number; text: string }
  /** Inserts words of another block, with their formats. */
  | { type: 'copy'; block: BlockId; at: number; source: BlockId; from: number; to: number }
  | { type: 'mark'; block: BlockId; from: number; to: number; readAs: ReadAs }
  | { type: 'set'; block: BlockId; attributes: Attributes }
  /** The blocks of `insert` and `move` are neighbours, and in no list or table. */
  | { type: 'insert'; blocks: readonly Block[]; before: BlockId | null }
  | { type: 'move'; blocks: readonly BlockId[]; before: BlockId | null }
  /** Adds a list item after `block` and its own list. */
  | { type: 'insertItem'; block: BlockId; item: Pick<Block, 'id' | 'text'> }
  /** Moves a list item with its own list, or a cell's row, within its list or table. */
  | { type: 'moveBeside'; block: BlockId; place: 'before' | 'after'; other: BlockId }
  | { type: 'remove'; block: BlockId }
  /** `block` is any cell of the table. */
  | { type: 'insertRow'; block: BlockId; row: number; cells: readonly Block[] }
  /** A cell that is merged with the rows below moves down to the next. */
  | { type: 'removeRow'; block: BlockId; row: number }

/** The steps apply in order. The decisions are added to the text's. */
export type Change = {
  steps: readonly Step[]
  decisions: Decisions
  /** From this index on, the steps only make totals and row numbers follow the others. Absent if none does. */
  firstDerived?: number
}

export type Text = { front: Front; blocks: readonly Block[] }

const wordsOf = ({ text, marks = [] }: Block): MarkedText => ({ words: text, marks })

const spliced = (block: Block, from: number, to: number, inserted: MarkedText): Block =>
  withWords(
    block,
    joinMarkedText([cut(wordsOf(block), 0, from), inserted, cut(wordsOf(block), to, block.text.length)], ''),
  )

/** New words take the formats of the first character that they replace, or else of the one before them. */
function inheritedMarks({ marks = [] }: Block, from: number, to: number): MarkType[] {
  const at = to > from ? from : Math.max(0, from - 1)
  const isInside = (mark: Mark): boolean => to > from || (mark.from < from && from < mark.to)
  return marks.filter(
    (mark) =>
      mark.from <= at && at < mark.to && mark.name !== 'strike' && (mark.name !== READ_AS || isInside(mark)),
  )
}

function withAttributes(block: Block, { rows, ...attributes }: Attributes): Block {
  if (rows === undefined || block.cell === undefined) return { ...block, ...attributes }
  const { rows: _old, ...cell } = block.cell
  return { ...block, ...attributes, cell: rows > 1 ? { ...cell, rows } : cell }
}

function inserted(blocks: readonly Block[], added: readonly Block[], before: BlockId | null): Block[] {
  const at = blocks.findIndex(({ id }) => id === before)
  return blocks.toSpliced(at < 0 ? blocks.length : at, 0, ...added)
}

/** Blocks that the step leaves alone stay the same objects, so the reader's cache holds for them. */
export function applyStep(
  blocks: readonly Block[],
  step: Step,
  indexOf = (id: BlockId): number => blocks.findIndex((one) => one.id === id),
): readonly Block[] {
  if (step.type === 'insert') return inserted(blocks, step.blocks, step.before)
  const id = step.type === 'move' ? step.blocks[0] : step.block
  const index = id === undefined ? -1 : indexOf(id)
  const block = blocks[index]
  if (block === undefined) throw new Error(`The text has no block ${id}`)
  switch (step.type) {
    case 'edit': {
      const { from, to, text } = step
      const marks = inheritedMarks(block, from, to).map((mark) => ({ ...mark, from: 0, to: text.length }))
      return blocks.with(index, spliced(block, from, to, { words: text, marks }))
    }
    case 'copy': {
      const source = blocks[indexOf(step.source)] ?? block
      return blocks.with(index, spliced(block, step.at, step.at, cut(wordsOf(source), step.from, step.to)))
    }
    case 'mark':
      return blocks.with(index, withMark(block, step))
    case 'set':
      return blocks.with(index, withAttributes(block, step.attributes))
    case 'move': {
      const { length } = step.blocks
      return inserted(blocks.toSpliced(index, length), blocks.slice(index, index + length), step.before)
    }
    case 'insertItem':
      return withItem(blocks, index, step.item)
    case 'moveBeside':
      return (block.cell ? withRowBeside : withItemBeside)(blocks, index, step.place, indexOf(step.other))
    case 'remove':
      return withoutBlock(blocks, index)
    case 'insertRow':
      return withRow(blocks, index, step.row, step.cells)
    case 'removeRow':
      return withoutRow(blocks, index, step.row)
  }
}

/** The text after a change that was made for it. */
export function applyToText({ front, blocks }: Text, { steps, decisions }: Change): Text {
  const isDecided = hasDecisions(decisions)
  return {
    front: isDecided ? { ...front, decisions: { ...front.decisions, ...decisions } } : front,
    blocks: steps.reduce((all, step) => applyStep(all, step), blocks),
  }
}
