import type { Plan } from '#shared/plan/plan.ts'
import { moneySummaryLines } from '#shared/reading/budget/incomeWords.ts'
import { type Costs, totalBudget } from '#shared/reading/budget/total.ts'
import { CORRECTION_WORDS } from '#shared/record/adoption/explainCorrections.ts'
import { asSheetText } from './formulas.ts'
import { type Adoption, ADOPTION_LABELS } from './adoption.ts'
import { printable } from './characters.ts'
import { LABELS } from './labels.ts'
import {
  type ExportColumn,
  costRow,
  goalRow,
  incomeRow,
  itemRow,
  type SheetRow,
  withNumericAmount,
} from './rows.ts'

const COLUMNS: readonly ExportColumn[] = [
  'kind',
  'text',
  'deadline',
  'time',
  'owners',
  'metric',
  'target',
  'amount',
  'unit',
  'notes',
]

function field(value: string | number = ''): string {
  if (typeof value === 'number' || value === '') return String(value)
  return `"${asSheetText(printable(value)).replaceAll('"', '""')}"`
}

/**
 * Goals and monthly items as RFC 4180 CSV. Excel needs the BOM to detect UTF-8. The costs follow, and the
 * column of amounts adds up to the plan's total. Any income comes last, with a line that says what is left.
 */
export function writeCsv(plan: Plan, adoption?: Adoption): string {
  const { lang, goals, monthly, income } = plan
  const { costs: own, combination } = totalBudget(plan)
  const costs: Costs = combination === 'included' ? new Map() : own
  const others = plan.costs ?? []
  const rows: SheetRow[] = [
    LABELS[lang].columns,
    ...goals.map((goal) => withNumericAmount(goalRow(goal, plan, costs), lang)),
    ...monthly.map((item) => withNumericAmount(itemRow(item, plan, costs), lang)),
    ...others.map((cost) => withNumericAmount(costRow(cost, lang, combination !== 'undecided'), lang)),
    ...(income
      ? [...income.map((one) => incomeRow(one, lang)), { kind: moneySummaryLines(plan, lang)[0] ?? '' }]
      : []),
  ]
  const adopted = adoption?.isVoid ? { ...adoption, date: CORRECTION_WORDS[lang].void } : adoption
  const lines = rows.map((row, index) => {
    const extra = adopted && (index === 0 ? ADOPTION_LABELS[lang] : adopted)
    // New columns go last, because formulas and scripts refer to a column by its place.
    const values = [
      ...COLUMNS.map((column) => row[column]),
      ...(extra ? [extra.date, extra.code] : []),
      row.title,
      row.currency,
      ...(income ? [row.income] : []),
    ]
    return `${values.map((value) => field(value)).join(',')}\r\n`
  })
  return `\ufeff${lines.join('')}`
}
