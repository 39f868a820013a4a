/** Looks for budgets that no goal or item took, and that the total therefore lacks. */
import type { Block } from '#shared/plan/block.ts'
import { fieldsIn } from '#shared/plan/fields.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { fieldLinesBelow } from '../fields/readFields.ts'
import type { Span } from '../phrases/clauses.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { sumsIn } from '../values/money.ts'
import { type Found, type Gap, isOpen, type Passage, passageOf } from './gap.ts'

/** The words from a name for a budget to its sum: 经费3000元, the budget is £200. */
const NAMES_BUDGET = /(?:经费|预算|费用|\b(?:budget|cost))[^，,。；;.]{0,10}$/iu
/** 去年经费…, 全年工会经费预算…: not the budget of one piece of work. */
const OTHER_BUDGET = /[去上往]年|总|年度|各项|工会经费|收|\b(?:last year|total|overall|annual)/iu
const MAX_LEAD = 24

/** In prose, the budgets have their `value`. */
const budgetsIn = memoizeWeak(({ kind, text }: Block): (Span & { value?: number })[] => {
  if (kind === 'cell') return []
  const labelled = fieldsIn(text).filter(({ name }) => name === 'budget')
  if (labelled.length > 0)
    return labelled
      .filter(({ from, to }) => /[1-9１-９百千万萬]/u.test(text.slice(from, to)))
      .map(({ start, to }) => ({ start, end: to }))
  return sumsIn(text).flatMap(({ start, end, role, amount: { value } }) => {
    const lead = toSimplified(text.slice(Math.max(0, start - MAX_LEAD), start))
    const name = NAMES_BUDGET.exec(lead)?.[0]
    const clause = lead.split(/[，,。；;]/u).at(-1) ?? ''
    const isBudget = name !== undefined && role !== 'difference' && !OTHER_BUDGET.test(clause)
    return isBudget ? { start: start - name.length, end, value } : []
  })
})

/** Leaves out the blocks that are `asked` about already. */
export function unreadBudgets(blocks: readonly Block[], found: Found, asked: readonly Gap[]): Passage[] {
  const settled = new Set(asked.flatMap(({ passages }) => passages.map(({ block }) => block)))
  return blocks.flatMap((block, index) => {
    const goals = found.goals.get(block.id) ?? []
    const entries = [...goals, ...(found.items.get(block.id) ?? [])]
    const isAsked = settled.has(block.id)
    const hasBudget = entries.some(({ amount, words }) => amount ?? words?.budget)
    if (hasBudget) for (const { id } of fieldLinesBelow(blocks, index)) settled.add(id)
    // A sum may also be a goal's target, or a part of a budget that is in doubt or was corrected.
    const isRead = ({ start, value }: Span & { value?: number }): boolean =>
      value === undefined
        ? hasBudget
        : goals.some((goal) => goal.value === value) ||
          entries.some(
            (one) =>
              one.amount &&
              (one.amount.value === value || !/[。；;]/u.test(block.text.slice(one.start, start))),
          )
    return (isAsked ? [] : budgetsIn(block))
      .filter((span) => !isRead(span) && isOpen(block, span, found))
      .map((span) => passageOf(block, span))
  })
}
