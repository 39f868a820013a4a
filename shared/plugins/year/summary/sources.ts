/** The year's reports, as what a summary is checked against. */
import { factsIn, statesFact } from '#shared/documents/polish/facts.ts'
import type { Sources } from '#shared/documents/polish/sources.ts'
import { keyTerms, termsNameWork, termSet } from '#shared/documents/polish/terms.ts'
import type { Stamps } from '#shared/text/draftedFrom.ts'
import type { Fact } from '#shared/text/factWarnings.ts'
import { doubtFinder } from './doubts.ts'
import { type Entered, sheetOf, reportsStamp, toldRows } from './factSheet.ts'
import { writingRequest } from './request.ts'
import { shader } from './shading.ts'

const workOf = (text: string): Fact => ({ kind: 'work', text, key: text, clause: text })

/** The figures of a row's reports, without those of its name. Every report has a date, which need not be told. */
function reportedIn(entered: Entered): (fact: Fact) => boolean {
  const results = toldRows(entered).map(({ row, line }) => line.replace(row.title, ''))
  const [isWritten, isResult] = [statesFact(entered.claims), statesFact(results.join('\n'))]
  return (fact) =>
    !/^\d{4}年$/u.test(fact.key) && (isWritten(fact) || (!/[月每]/u.test(fact.key) && isResult(fact)))
}

/** The reported work that `after` no longer tells, by its name or by its notes. */
function untold(entered: Entered, before: string, after: string): Fact[] {
  const [old, now] = [termSet(before), termSet(after)]
  return toldRows(entered).flatMap(({ row: { title }, notes }) => {
    const noted = keyTerms(notes)
    const isTold =
      termsNameWork(now, title) || 2 * noted.filter((term) => now.has(term)).length > noted.length
    return termsNameWork(old, title) && !isTold ? workOf(title) : []
  })
}

function sheetFor(section: string, entered: Entered): string[] {
  const terms = termSet(section)
  return toldRows(entered).flatMap(({ row, line }) => (termsNameWork(terms, row.title) ? line : []))
}

export const summarySourcesOf = (entered: Entered): Sources => ({
  sheet: (section) => (section === undefined ? sheetOf(entered) : sheetFor(section, entered)),
  request: (committee, today) => writingRequest(entered, committee, today),
  known: [entered.plan, entered.frames, entered.claims, ...sheetOf(entered)].join('\n'),
  claims: entered.claims,
  topics: [...toldRows(entered).map(({ row }) => row.title), entered.claims].join('\n'),
  leftOut: (before, after, lost) => [...untold(entered, before, after), ...lost.filter(reportedIn(entered))],
  review: (paragraphs, people) => ({
    doubts: paragraphs.flatMap(doubtFinder(entered)),
    paragraphs: paragraphs.map(shader(entered, people)),
  }),
})

/**
 * The lines of the rows whose reports were made, changed or withdrawn after the draft. Without `stamps`, as in
 * an imported summary, they are the rows whose name or figures the text lacks.
 */
export function lateLines(entered: Entered, stamps: Stamps | null, text: string): string[] {
  if (stamps !== null)
    return entered.rows.flatMap(({ row, line }) =>
      reportsStamp(row) === (stamps[row.key] ?? '') ? [] : line,
    )
  const [has, isReported] = [statesFact(text), reportedIn(entered)]
  return toldRows(entered).flatMap(({ row, line }) =>
    [workOf(row.title), ...factsIn(line, []).filter(isReported)].every(has) ? [] : line,
  )
}
