/** What a version shows of a stored draft, as lines that two versions can be compared by. */
import * as Y from 'yjs'
import type { Amount, Plan, Sum } from '#shared/plan/plan.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import type { Code } from './code.ts'

const money = ({ value, valueMax, unit }: Amount): string =>
  `${value}${valueMax === null ? '' : `–${valueMax}`}${unit}`

function rowLine({ block, entry, cells, months, cost }: TaskRow): string {
  const values = {
    months: months.join(),
    owners: entry.owners.join(),
    target: 'metric' in entry && entry.value !== null && `${entry.value}${entry.unit ?? ''}`,
    every: 'task' in entry && entry.recurrence?.every,
    budget: entry.amount && money(entry.amount),
    counts: cost && money(cost),
  }
  const shown = Object.entries(values).flatMap(([name, value]) => (value ? `${name} ${value}` : []))
  return [`${block} ${'metric' in entry ? 'goal' : 'item'} ${cells.title}`, ...shown].join(' | ')
}

const sumLine = (role: string, { block, title, amount }: Sum): string =>
  `${block} ${role} ${title} | ${money(amount)}`

/** A line for each row, sum and total. `update` is the draft's Yjs state, in base64. */
export function factsOf(code: Code, update: string): string[] {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, Buffer.from(update, 'base64'))
  const { plan, text } = code.readText(code.blocksOfDoc(doc))
  const { rows, costs, totals, stated } = code.taskTableOf(plan, text.blocks)
  const { subtotals = [], leftOut = [] } = plan.budget ?? {}
  return [
    ...rows.map(rowLine),
    ...costs.map((sum) => sumLine('cost', sum)),
    ...subtotals.map((sum) => sumLine('subtotal', sum)),
    ...leftOut.map((sum) => sumLine(sum.isDecided ? 'dismissed' : 'undecided', sum)),
    ...totals.map((total) => `total ${money(total)}`),
    ...(stated ? [`stated ${money(stated)}`] : []),
  ]
}

/** Each goal and item that has a correction, with the values that were corrected. */
export const correctedRows = ({ goals, monthly }: Plan): object[] =>
  [...goals, ...monthly]
    .filter(({ fixed }) => fixed.length > 0)
    .map((row) =>
      Object.fromEntries(
        Object.entries(row).filter(([key]) => ['block', 'quote', ...row.fixed].includes(key)),
      ),
    )

/** The lines that only the release has, after a minus, and then those that only today's code has, after a plus. */
export function differences(released: readonly string[], today: readonly string[]): string[] {
  const gained = [...today]
  const lost: string[] = []
  for (const line of released) {
    const at = gained.indexOf(line)
    if (at < 0) lost.push(line)
    else gained.splice(at, 1)
  }
  return [...lost.map((line) => `- ${line}`), ...gained.map((line) => `+ ${line}`)]
}
