/** Adds a cost after the last one of the budget section, and written like it. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { paragraphNumber, renumbered } from '#shared/plan/numbering/paragraphNumbers.ts'
import { markerLength } from '#shared/reading/reader/entries.ts'
import { sumCellsOf } from '#shared/reading/reader/sums.ts'
import { endOfItem } from '../change/blockLists.ts'
import { renumberLists } from '../entries/listNumbers.ts'
import type { AddEntry, BlockSpan, OperationRefusal } from '../operations.ts'
import { insertRow } from '../schedule/tableRows.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'
import { addToBudgetSection, addToEmptyTable } from './budgetSection.ts'
import {
  amountWords,
  asTitle,
  colonFor,
  fillsLine,
  replacing,
  costTitleSpan,
  wordsOfCost,
} from './costWords.ts'
import { hasOtherFields } from './editCost.ts'
import { type PlacedSum, sumsOfPlan, sumsOfBlock } from './sums.ts'

type Cost = { id: BlockId; title: string; amount: string }

/** The cost that a new one imitates: that in the block `near`, or the last of the budget section. */
function modelFor(copy: WorkingCopy, near: BlockId | undefined): PlacedSum | undefined {
  const isModel = ({ role, sum, line }: PlacedSum): boolean =>
    role === 'cost' && line.topic === 'budget' && (copy.block(sum.block)?.kind ?? 'heading') !== 'heading'
  return (near && sumsOfBlock(copy.first, near).findLast(isModel)) || sumsOfPlan(copy.first).findLast(isModel)
}

/** Where a block's text has an amount last. */
const amountIn = ({ id, text }: Pick<Block, 'id' | 'text'>, amount: string): BlockSpan => {
  const start = text.lastIndexOf(amount)
  return { block: id, start, end: start + amount.length }
}

function addRow(
  copy: WorkingCopy,
  model: PlacedSum,
  above: Block,
  { id, title, amount }: Cost,
): BlockSpan | null {
  const [titleColumn, amountColumn] = [costTitleSpan(model)?.block, model.sum.block].map(
    (block) => model.line.blocks.find((one) => one.id === block)?.cell?.column,
  )
  if (above.cell === undefined || titleColumn === undefined) return null
  const text = titleColumn === amountColumn ? title + colonFor(title) + amount : amount
  insertRow(copy, above, above.cell.row + (above.cell.rows ?? 1), (column) =>
    column === amountColumn ? { id, text } : { id: copy.newId(), text: column === titleColumn ? title : '' },
  )
  return copy.block(id) ? amountIn({ id, text }, amount) : null
}

/** A line like the model's, without its number: a row of plain text keeps its columns. */
function lineLike(model: PlacedSum, { title, amount }: Cost): string {
  const [[block], own, { words }] = [model.line.blocks, costTitleSpan(model), model]
  if (block && model.line.isRow) {
    const cells = sumCellsOf(block).map(({ start }) =>
      start === own?.start ? title : start === words.start ? amount : '',
    )
    return cells.join(/ ?[|｜] ?|\t/u.exec(block.text)?.[0])
  }
  const between = own && own.end <= words.start ? (block?.text.slice(own.end, words.start) ?? '') : ''
  const isPlain = /^[\s：:–—…·.-]+$/u.test(between)
  const [end = ''] = /[。；;.]$/u.exec(block?.text ?? '') ?? []
  return title + (isPlain ? between : colonFor(title)) + amount + end
}

function addLine(copy: WorkingCopy, model: PlacedSum, above: Block, cost: Cost): BlockSpan {
  const { id } = cost
  const number = paragraphNumber(above.text)
  const marker = number ? renumbered(number, number.value + 1) : above.text.slice(0, markerLength(above.text))
  const text = (model.line.isRow ? '' : marker) + lineLike(model, cost)
  const at = endOfItem(copy.blocks, copy.indexOf(above.id))
  if (above.list) copy.apply({ type: 'insertItem', block: above.id, item: { id, text } })
  else {
    const line: Block = { id, kind: 'paragraph', text, lead: null, tail: null }
    const { blocks } = copy
    copy.apply({ type: 'insert', blocks: [line], before: blocks[at]?.id ?? null })
    renumberLists(copy, blocks, id)
  }
  return amountIn({ id, text }, cost.amount)
}

/** 奖品300元，饮用水100元，合计400元: the cost joins the sentence after the words `last`. */
function addClause(copy: WorkingCopy, { block, end }: BlockSpan, { title, amount }: Cost): BlockSpan {
  const clause = /\p{Script=Han}/u.test(title) ? `，${title}${/\d$/u.test(title) ? '：' : ''}` : `, ${title} `
  copy.apply(replacing({ block, start: end, end }, clause + amount))
  return { block, start: end + clause.length, end: end + clause.length + amount.length }
}

/** Returns where the amount stands. Null if the model's place takes no other cost. */
function addLike(copy: WorkingCopy, model: PlacedSum, cost: Cost): BlockSpan | null {
  // Costs that are added together keep their order.
  const previous = copy.expectedSums.findLast((one) => one.model === model.sum)
  const last = previous
    ? copy.passageNow(previous.words, previous.since)
    : copy.passageNow(wordsOfCost(copy.first, model))
  const above = copy.block(last.block)
  if (above === undefined) return null
  if (above.cell) return addRow(copy, model, above, cost)
  const isListed = !model.line.isRow && !fillsLine(copy.first, model) && model.line.sums.length > 1
  if (isListed) return addClause(copy, last, cost)
  return above.kind === 'paragraph' || above.list ? addLine(copy, model, above, cost) : null
}

export function addCost(copy: WorkingCopy, { id, changes, near }: AddEntry): OperationRefusal | null {
  const model = modelFor(copy, near)
  const title = asTitle(changes.what ?? '')
  const [like, plain] = [model?.sum, undefined].map(
    (sum) => amountWords(copy.first, changes.budget ?? '', sum)?.words,
  )
  if (title === '') return 'needsWhat'
  if (hasOtherFields(changes)) return 'noSuchField'
  if (like === undefined || plain === undefined) return 'needsAmount'
  const isAdded = copy.attempt(() => {
    const words = model && addLike(copy, model, { id, title, amount: like })
    if (words) copy.expectSum({ words, role: 'cost', model: model.sum })
    return Boolean(words)
  })
  if (isAdded) return null
  const cell = addToEmptyTable(copy, id, title, plain)
  const text = cell ? plain : title + colonFor(title) + plain
  if (cell === null) addToBudgetSection(copy, id, text, 'end')
  copy.expectSum({ words: amountIn({ id: cell ?? id, text }, plain), role: 'cost' })
  return null
}
