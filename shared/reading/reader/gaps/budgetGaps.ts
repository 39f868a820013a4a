/** Looks for budgets that no goal or item took, and that the total therefore lacks. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { fieldLinesBelow } from '../fields/readFields.ts'
import type { Span } from '../text/clauses.ts'
import { isSpent } from '../phrases/spending.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { sumsIn } from '../values/proseSums.ts'
import { type Found, type Gap, isOpen, type Passage, passageOf } from './gap.ts'

/** 总预算5万元, 全年工会经费…: not the budget of one piece of work. */
const OVERALL = /总|年度|各项|工会经费|\b(?:total|overall|annual)/iu
const MAX_LEAD = 24

/** A sum in prose has its `value`. One that `mayBeOther` than spending matters only beside a task. */
type Budget = Span & { value?: number; mayBeOther?: boolean }

const budgetsIn = memoizeWeak(({ kind, text }: Block): Budget[] => {
  if (kind === 'cell') return []
  const labelled = fieldsIn(text).filter(({ name }) => name === 'budget')
  if (labelled.length > 0)
    return labelled
      .filter(({ from, to }) => /[1-9１-９百千万萬]/u.test(text.slice(from, to)))
      .map(({ start, to }) => ({ start, end: to }))
  return sumsIn(text).flatMap((sum) => {
    const { start, end, amount, role } = sum
    const lead = text.slice(Math.max(0, start - MAX_LEAD), start)
    const clause = (lead.split(/[，,。；;]|\. /u).at(-1) ?? '').trimStart()
    if (role === 'rate' || role === 'difference' || OVERALL.test(toSimplified(clause))) return []
    return { start: start - clause.length, end, value: amount.value, mayBeOther: !isSpent(text, sum) }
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
    const values = new Set([
      ...goals.map(({ value }) => value),
      ...entries.map(({ amount }) => amount?.value),
    ])
    const lastPriced = entries
      .filter(({ amount }) => amount)
      .sort((a, b) => a.start - b.start)
      .at(-1)
    // A sum may also be a goal's target, or a part of a budget that is in doubt or was corrected.
    const isRead = ({ start, value }: Budget): boolean =>
      value === undefined
        ? hasBudget
        : values.has(value) ||
          (lastPriced !== undefined && !/[。；;]/u.test(block.text.slice(lastPriced.start, start)))
    return (isAsked ? [] : budgetsIn(block))
      .filter(({ mayBeOther }) => !mayBeOther || found.items.has(block.id))
      .filter((span) => !isRead(span) && isOpen(block, span, found))
      .map((span) => passageOf(block, span))
  })
}
