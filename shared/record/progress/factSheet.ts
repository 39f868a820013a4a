/** What was entered for a summary: the facts that an assistant may use, and that its answer is checked against. */
import type { SummaryAnswers } from '../summaryAnswers.ts'
import { formatDay, formatFigure, formatSpan } from './format.ts'
import type { Progress } from './rollUp.ts'
import type { Row } from './rows.ts'
import { PROGRESS_WORDS } from './words.ts'

export type Entered = {
  /** A line for each of `titles`, then the spending and the answers. */
  sheet: string[]
  /** What members wrote in reports and the outline. */
  claims: string
  /** The names of the reported rows. */
  titles: string[]
  plan: string
}

const LABELS = {
  'zh-Hans': { people: '人参加', honour: '荣获', spent: '支出', actual: '实际' },
  'zh-Hant': { people: '人參加', honour: '榮獲', spent: '支出', actual: '實際' },
  en: { people: ' took part', honour: 'won ', spent: 'spent ', actual: 'actual ' },
}

export function enteredFor({ baseline, rows, budget }: Progress, answers: SummaryAnswers): Entered {
  const { lang, currency } = baseline
  const [words, labels] = [PROGRESS_WORDS[lang], LABELS[lang]]
  const spending = (amount: number): string[] =>
    amount > 0 ? [labels.spent + formatFigure(amount, currency, lang)] : []
  const factsOf = ({ goal, status, span, reports, participants, honours, spent }: Row): string[] => [
    goal ? words.verdict[goal.verdict] : words.status[status],
    ...(goal?.actual == null
      ? []
      : [
          labels.actual +
            formatFigure(goal.actual, goal.outOf ? null : goal.unit, lang) +
            (goal.outOf ? `/${goal.outOf}` : ''),
        ]),
    // A tick has the planned date, and a late report often has the day that it was typed.
    ...reports.flatMap(({ date, asPlanned, note, sentence }) => [
      asPlanned || goal || !span || date > span.last ? '' : formatDay(date, lang),
      sentence || (note ?? ''),
    ]),
    ...(participants ? [participants + labels.people] : []),
    ...honours.map((honour) => labels.honour + honour),
    ...spending(spent),
  ]
  const { highlights = [], honours: won, shortcomings, priorities, outline } = answers
  const choices = outline?.rows ?? []
  const omitted = new Set(choices.flatMap((one) => (one.omitted ? one.key : [])))
  const reported = rows.filter(({ key, reports }) => reports.length > 0 && !omitted.has(key))
  // The text has these already, or else later reports have overtaken them.
  const reworded = choices.flatMap(({ key, text }) => (omitted.has(key) ? [] : (text ?? [])))
  const answered = [...highlights, won, shortcomings, priorities].flatMap((text) => text?.split('\n') ?? [])
  const lines = reported.map((row) =>
    [row.title, ...new Set(factsOf(row))].filter(Boolean).join(words.semicolon),
  )
  // A row's name may aim at an honour, which is not winning it.
  const written = reported.flatMap(({ reports, title }) =>
    reports.flatMap(({ note = '', honour = '', sentence = '' }) => [
      note,
      honour,
      sentence.replace(title, ''),
    ]),
  )
  return {
    sheet: [...lines, ...spending(budget.spent), ...answered]
      .filter(Boolean)
      .map((line) => line.replace(/\s+/gu, ' ')),
    claims: [...written, ...reworded, ...answered].join('\n'),
    titles: reported.map(({ title }) => title),
    plan: [
      baseline.title,
      ...(outline?.themes ?? []).map(({ name }) => name),
      ...baseline.prose.map(({ text }) => text),
      ...rows.flatMap(({ quote, span }) => [quote, formatSpan(span, lang)]),
    ].join('\n'),
  }
}
