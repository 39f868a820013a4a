import type { SheetTable } from '#shared/documents/export/sheetTable.ts'
import { categoriesOf, hasSubmitted } from '#shared/plugins/federation/categories.ts'
import { CORRECTION_WORDS } from '#shared/record/adoption/explainCorrections.ts'
import type { Category } from '#shared/record/category.ts'
import { FEDERATION_WORDS } from '#shared/plugins/federation/words.ts'
import { partialNote, SCORE_WORDS } from '#shared/plugins/year/progress/scores/words.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import type { Affiliate, Overview, Totals, WorkbookRequest } from '#shared/plugins/federation/schemas.ts'

const WIDTHS = {
  committee: 24,
  category: 14,
  title: 34,
  adopted: 12,
  submitted: 12,
  work: 10,
  done: 8,
  disclosed: 10,
  goals: 8,
  met: 8,
  budget: 10,
  spent: 10,
  currency: 10,
  self: 8,
  copied: 10,
  review: 8,
}
type Column = keyof typeof WIDTHS
type Row = Partial<Record<Column, string | number | null | undefined>>

type Lang = WorkbookRequest['lang']

/** A partial sum is text, so that nobody ranks or averages it with the totals. */
function sumOf(
  value: number | null | undefined,
  { scored }: Totals,
  by: 'self' | 'own' | 'copied',
  lang: Lang,
): Row[Column] {
  const note = partialNote(SCORE_WORDS[lang], scored?.[by], scored?.all)
  return note ? PROGRESS_WORDS[lang].noted(String(value), note) : value
}

function figures(totals: Totals, lang: Lang): Row {
  const { work, disclosed, goals, budget, scores, reviews } = totals
  return {
    work: work.total,
    done: work.done,
    disclosed,
    goals: goals.total,
    met: goals.done,
    budget: budget.planned,
    spent: budget.spent,
    currency: budget.currency,
    self: sumOf(scores?.self, totals, 'self', lang),
    copied: sumOf(reviews.copied, totals, 'copied', lang),
    review: sumOf(reviews.own, totals, 'own', lang),
  }
}

/** The table of units by documents, and each document's figures. */
export function overviewTables(
  overview: Overview,
  federation: string,
  { lang, utcOffset }: WorkbookRequest,
): SheetTable[] {
  const words = FEDERATION_WORDS[lang]
  const terms = PROGRESS_WORDS[lang]
  const voided = CORRECTION_WORDS[lang].void
  const { committees, deadlines, year } = overview
  const categories = categoriesOf(overview)
  const dayOf = (at: number): string => new Date(at + utcOffset * 60_000).toISOString().slice(0, 10)
  const cell = ({ submissions, unreadable }: Affiliate, category: Category): string =>
    submissions
      .filter((one) => one.category === category)
      .map(({ returned, submittedAt, adoption }) =>
        adoption.isVoid ? voided : returned ? words.returned : dayOf(submittedAt),
      )
      .join('\n') || (unreadable > 0 ? words.unreadable : words.notSubmitted)
  const total = (category: Category): string =>
    words.count(committees.filter((one) => hasSubmitted(one, category)).length, committees.length)
  const documents = committees.flatMap(({ name, submissions }) =>
    submissions.map(({ category, title, adoption, submittedAt, returned, totals }): Row => ({
      committee: name,
      category: words.category[category],
      title,
      adopted: adoption.isVoid ? voided : adoption.date,
      submitted: returned ? words.returned : dayOf(submittedAt),
      ...(totals && figures(totals, lang)),
    })),
  )
  const labels = {
    ...terms.score,
    ...words.column,
    copied: terms.noted(terms.score.review, SCORE_WORDS[lang].copied),
  }
  const columns = Object.keys(WIDTHS) as Column[]
  return [
    {
      title: words.sheet(year),
      summary: [
        federation,
        ...deadlines.map(({ category, date }) => words.category[category] + terms.colon + words.due(date)),
      ],
      columns: [words.column.number, words.column.committee, ...categories.map((one) => words.category[one])],
      widths: [6, 30, ...categories.map(() => 16)],
      rows: [
        ...committees.map((one, index) => [
          index + 1,
          one.name,
          ...categories.map((category) => cell(one, category)),
        ]),
        ['', terms.column.total, ...categories.map(total)],
      ],
    },
    {
      title: words.details,
      summary: [federation],
      columns: columns.map((column) => labels[column]),
      widths: Object.values(WIDTHS),
      rows: documents.map((row) => columns.map((column) => row[column] ?? '')),
    },
  ]
}
