/** Releases up to 0.5 froze the first number of a budget: 100 for 100元×40人. The adopted words are what counts. */
import { fieldsIn, isFieldLine } from '#shared/plan/fields/fields.ts'
import { type Amount, ceilingOf, type MonthlyItem, type Plan } from '#shared/plan/plan.ts'
import { columnRoleOf, moneyIn, parseMoney, sumsInProse } from '#shared/reading/reader/values.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { renderedText } from '#shared/reading/render/walk.ts'
import type { BudgetEntry } from '#shared/reading/budget/total.ts'

/** Whether an entry was frozen by 0.5 or earlier. */
export const isReleased = ({ title }: BudgetEntry): boolean => title === undefined

const labelledIn = (text: string): string[] =>
  fieldsIn(text).flatMap(({ name, from, to }) => (name === 'budget' ? text.slice(from, to) : []))

/** By block, the words of its budgets: in its tail, on the lines below, or in its table row. */
function budgetsByBlock({ blocks }: RenderedDocument): Map<string | null, string[]> {
  const budgets = new Map<string | null, string[]>()
  let above: string[] = []
  for (const block of blocks) {
    if ('runs' in block) {
      const text = renderedText([block])
      if (!isFieldLine(text)) budgets.set(block.id, (above = []))
      const cells = text.split(/[\t|｜]/u).map((cell) => cell.trim())
      above.push(
        ...(cells.length > 1 ? cells.filter((cell) => sumsInProse(cell).length > 0) : labelledIn(text)),
      )
    }
    if (block.type !== 'table') continue
    const header = block.rows.find((row) => row.length > 1) ?? []
    const columns = new Set(
      header.flatMap((cell) =>
        columnRoleOf(renderedText(cell.blocks).replace(/[万萬千]元/u, '')) === 'amount' ? cell.column : [],
      ),
    )
    for (const row of block.rows) {
      const words = row.flatMap((cell) => (columns.has(cell.column) && renderedText(cell.blocks)) || [])
      for (const { id } of row) budgets.set(id, words)
    }
  }
  return budgets
}

/** Its unit was its column's, and there is nothing else in it to misread. */
const BARE_FIGURE = /^(?:[约約]|不超[过過])?[\d\s.,，\-—–~～至]+k?$/u

function reread<T extends BudgetEntry>(entry: T, written: string | undefined): T {
  const { amount: frozen, quote } = entry
  // They also took a sum beside a frequency for a rate.
  const frequency = 'task' in entry ? entry.recurrence?.text : undefined
  const wasRate = quote
    .split(/[，。；;（(]/u)
    .some((one) => frequency && one.includes(frequency) && sumsInProse(one).length > 0)
  const withBudget = (budget: string, amount: Amount | null): T => ({
    ...entry,
    amount,
    words: { budget },
    isReread:
      amount !== null &&
      (!frozen || ceilingOf(amount) !== ceilingOf(frozen) || amount.per !== undefined || wasRate),
  })
  if (written !== undefined) {
    if (BARE_FIGURE.test(written)) return frozen ? entry : withBudget(written, null)
    const amount = parseMoney(written)
    return withBudget(written, amount?.unit ? amount : null)
  }
  // A goal's budget may stand outside its quote.
  if (!frozen || !('task' in entry)) return entry
  const sums = moneyIn(quote)
  const [first] = sums
  if (first === undefined)
    return quote.includes(`${frozen.value}${frozen.unit}`) ? withBudget(quote, null) : entry
  return withBudget(quote.slice(first.start, sums.at(-1)?.end), sums.length === 1 ? first.amount : null)
}

/** Those releases counted 每月三次 and "monthly except August" as twelve. */
const isMiscounted = ({ recurrence }: MonthlyItem): boolean =>
  /[2-9两兩二三四五六][次期场場]|除|except|twice|times|term/iu.test(recurrence?.text ?? '')

/** A frozen plan with the budgets that its words give today, for totals and sheets. Corrections stay. */
export function withCurrentBudgets({ plan, document }: { plan: Plan; document: RenderedDocument }): Plan {
  const entries = [...plan.monthly, ...plan.goals]
  if (!entries.some(isReleased)) return plan
  const budgets = budgetsByBlock(document)
  const byBlock = Map.groupBy(entries, ({ block }) => block)
  const current = <T extends BudgetEntry>(entry: T): T => {
    if (entry.fixed.includes('amount')) return entry
    const [written, second] = (budgets.get(entry.block) ?? []).filter(
      (one) => !one.includes('task' in entry ? entry.task : entry.quote),
    )
    const siblings = byBlock.get(entry.block) ?? []
    const isOwn = second === undefined && (siblings.find(({ amount }) => amount) ?? siblings[0]) === entry
    // A row can give several entries, so a cell gives no number to one that had none.
    const now = reread(entry, isOwn ? written : undefined)
    return entry.amount || entry.source === 'block' ? now : { ...now, amount: entry.amount }
  }
  const monthly = plan.monthly.map((item) => ({
    ...current(item),
    ...(isMiscounted(item) && { expected: null }),
  }))
  return { ...plan, monthly, goals: plan.goals.map(current) }
}

/** Such an entry has a field's words only in its tail, which its title leaves out. These are the ones that `said` lacks. */
export function unsaidFields(entry: BudgetEntry, said: string): string[] {
  if (!isReleased(entry)) return []
  const text = 'task' in entry ? entry.task : entry.quote
  return fieldsIn(text)
    .filter(({ from, to }) => !said.includes(text.slice(from, to)))
    .map(({ start, to }) => text.slice(start, to))
}
