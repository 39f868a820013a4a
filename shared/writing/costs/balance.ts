/** Writes the balance lines of a budget section (reading/reader/sums/balance.ts), and makes those that were right follow a change. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Amount, Plan, Sum } from '#shared/plan/plan.ts'
import {
  BALANCE_KINDS,
  BALANCE_LABELS,
  type BalanceKind,
  balanceKindOf,
  balanceLines,
  balanceOf,
  signedValue,
} from '#shared/reading/reader/sums.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import type { Step } from '../change/change.ts'
import { deleteBlock } from '../entries/deleteEntry.ts'
import { deleteRow } from '../schedule/tableRows.ts'
import { type ReadText, WorkingCopy } from '../change/workingCopy.ts'
import { budgetRange, endOfBudget, removeEmptySection } from './budgetSection.ts'
import { colonFor, fillsLine, replacing, costTitleSpan } from './costWords.ts'
import { isTotalOfLines, type PlacedSum, placedSum, sumsOfPlan, sumsOfBlock } from './sums.ts'

/** Whether a plan's line is wrong, or was deleted from beside the other. The author's text then stays as it is. */
function isAltered(plan: Plan, kind: BalanceKind): boolean {
  const balance = balanceLines(plan).length > 0 && balanceOf(plan)
  if (!balance) return false
  const [lines, wanted] = [balanceLines(plan, kind), balance[kind]?.value]
  return lines.length === 0 ? Boolean(wanted) : lines.some((line) => signedValue(line) !== wanted)
}

/** The blocks of the balance lines that are right. */
export const rightBalanceBlocks = (plan: Plan): BlockId[] =>
  BALANCE_KINDS.flatMap((kind) => (isAltered(plan, kind) ? [] : balanceLines(plan, kind))).map(
    ({ block }) => block,
  )

export function balanceWords(
  { plan: { lang }, front }: ReadText,
  kind: BalanceKind,
  amount: Amount,
): Pick<Sum, 'title' | 'quote'> {
  const { tasks, annexed, rest, over } = BALANCE_LABELS[lang]
  const titles = { tasks: front.fields === 'annex' ? annexed : tasks, rest: amount.value < 0 ? over : rest }
  return { title: titles[kind], quote: showAmount({ ...amount, value: Math.abs(amount.value) }, lang) }
}

/** The edit that puts a balance line right. Null if it is right, or is no such line. */
export function balanceEdit(text: ReadText, line: Sum): ReturnType<typeof replacing> | null {
  const kind = balanceKindOf(line)
  const amount = kind && balanceOf(text.plan)?.[kind]
  const own = amount && placedSum(text, line)
  if (!kind || !amount || !own) return null
  const { title, quote } = balanceWords(text, kind, amount)
  if (title === line.title) return amount.value === signedValue(line) ? null : replacing(own.words, quote)
  const label = costTitleSpan(own)
  if (label === null || own.line.isRow || label.start > line.start) return null
  return replacing({ ...own.words, start: label.start }, title + colonFor(title) + quote)
}

/** The tasks go before the costs, unless the costs have a 合计 or a list that would seem to include them. */
function placeFor(copy: WorkingCopy, kind: BalanceKind): number {
  const [from, to] = budgetRange(copy)
  const section = copy.blocks.slice(from, to)
  const sumsOf = ({ id }: Block): PlacedSum[] => sumsOfBlock(copy.first, id)
  const end = endOfBudget(copy)
  if (kind === 'rest') return end
  const isPlain = section.every((block) => block.kind === 'paragraph' && !sumsOf(block).some(isTotalOfLines))
  const next = section.findIndex((block) => {
    const [first] = sumsOf(block)
    if (first === undefined || block.kind !== 'paragraph') return false
    return balanceKindOf(first.sum) === 'rest' || (isPlain && first.role === 'cost')
  })
  return next < 0 ? end : from + next
}

function addLine(copy: WorkingCopy, kind: BalanceKind, amount: Amount): void {
  const { title, quote } = balanceWords(copy.first, kind, amount)
  const text = title + colonFor(title) + quote
  const line: Block = { id: copy.newId(), kind: 'paragraph', text, lead: null, tail: null }
  copy.apply({ type: 'insert', blocks: [line], before: copy.blocks[placeFor(copy, kind)]?.id ?? null })
}

function removeLine(copy: WorkingCopy, line: Sum): void {
  const [own, at] = [placedSum(copy.first, line), copy.indexOf(line.block)]
  if (own && copy.blocks[at]?.cell && own.line.sums.length === 1) return deleteRow(copy, line.block)
  const endsLine = own && !/\p{L}/u.test(copy.blocks[at]?.text.slice(own.words.end) ?? '')
  if (!endsLine || own.line.isRow || own.line.sums.length > 1 || !fillsLine(copy.first, own)) return
  deleteBlock(copy, line.block)
  removeEmptySection(copy, at)
}

/** A section whose 合计 is the total budget adds up already. */
const takesLines = (copy: WorkingCopy): boolean =>
  budgetRange(copy)[1] > 0 &&
  !sumsOfPlan(copy.first).some((one) => one.role === 'stated' && isTotalOfLines(one))

/**
 * The steps that give `text` the right lines. `models` are the plans that it was made from. A line that they did
 * without is added only with `addsMissing`.
 */
export function balanceSteps(
  text: ReadText,
  models: readonly Plan[],
  newId: () => BlockId,
  { addsMissing = false } = {},
): Step[] {
  const { plan } = text
  const balance = balanceOf(plan)
  if (balance === null) return []
  const copy = new WorkingCopy(text, newId)
  const kinds = BALANCE_KINDS.filter(
    (kind) =>
      (addsMissing && balanceLines(plan, kind).length === 0) ||
      !models.some((model) => isAltered(model, kind)),
  )
  // From the end, so that a new figure moves no other.
  for (const line of balanceLines(plan).toReversed()) {
    const edit = kinds.some((kind) => kind === balanceKindOf(line)) && balanceEdit(text, line)
    if (edit) copy.apply(edit)
  }
  for (const kind of kinds) {
    const [amount, lines] = [balance[kind], balanceLines(plan, kind)]
    // Both sides of a merge may have added the line.
    const kept = amount && lines.at(kind === 'tasks' ? 0 : -1)
    for (const line of lines) if (line !== kept) removeLine(copy, line)
    const isNew = lines.length === 0 && models.every((model) => balanceLines(model, kind).length === 0)
    if (isNew && amount && amount.value !== 0 && takesLines(copy)) addLine(copy, kind, amount)
  }
  return copy.steps
}
