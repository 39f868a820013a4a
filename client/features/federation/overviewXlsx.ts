import { writeTableXlsx } from '../../../shared/export/xlsx.ts'
import { PROGRESS_WORDS } from '../../../shared/progress/words.ts'
import type { Overview, Totals } from '../../../shared/wire/federation.ts'
import { federationWords } from './messages/federation.ts'
import type { Language } from '../../i18n/language.ts'
import { type Affiliate, countLines, hasSubmitted } from './counts.ts'

const WIDTHS = {
  number: 6,
  committee: 24,
  kind: 11,
  title: 34,
  adopted: 13,
  submitted: 13,
  work: 10,
  done: 8,
  goals: 8,
  met: 8,
  budget: 10,
  spent: 10,
  currency: 10,
  self: 10,
  review: 10,
}
type Column = keyof typeof WIDTHS
type Row = Partial<Record<Column, string | number | null | undefined>>

const figures = ({ work, goals, budget, scores }: Totals): Row => ({
  work: work.total,
  done: work.done,
  goals: goals.total,
  met: goals.done,
  budget: budget.planned,
  spent: budget.spent,
  currency: budget.currency,
  self: scores?.self,
  review: scores?.review,
})

const localDay = (at: number): string =>
  new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 10)

/** One row per submission, and one for each committee whose plan is missing. */
export function writeOverview(overview: Overview, federation: string, lang: Language): Promise<Uint8Array> {
  const words = federationWords[lang]
  const labels = { ...PROGRESS_WORDS[lang].score, ...words.column }
  const rowsOf = (committee: Affiliate): Row[] => {
    const rows = committee.submissions.map(({ kind, title, adoption, submittedAt, totals }): Row => ({
      kind: words.kind[kind],
      title,
      adopted: adoption.date,
      submitted: localDay(submittedAt),
      ...(totals && figures(totals)),
    }))
    if (committee.unreadable > 0) rows.push({ title: words.unreadable })
    else if (!hasSubmitted(committee, 'plan'))
      rows.unshift({ kind: words.kind.plan, title: words.notSubmitted })
    return rows
  }
  const rows = overview.committees.flatMap((committee, index) =>
    rowsOf(committee).map((row): Row => ({ number: index + 1, committee: committee.name, ...row })),
  )
  const columns = Object.keys(WIDTHS) as Column[]
  const table = {
    title: words.sheet(overview.year),
    summary: [[federation, ...countLines(overview, words)].join(' · ')],
    columns: columns.map((column) => labels[column]),
    rows: rows.map((row) => columns.map((column) => row[column] ?? '')),
  }
  return writeTableXlsx(table, Object.values(WIDTHS), lang)
}
