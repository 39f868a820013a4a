/** A plan's progress as its federation sees it. Only adopted words leave the committee, unless the chair includes others (RULES C3). */
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import type { AddedWork } from '#shared/plugins/federation/routes/affiliation.ts'
import { SharedProgress } from '#shared/plugins/federation/schemas.ts'
import { formatChange, formatWhen } from '#shared/plugins/year/progress/format.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import type { ScoreRow } from '#shared/plugins/year/progress/scoreSheet.ts'

type Part = { key: string; title: string; quote: string; isAdded: boolean }

/** A row and those merged into it. A row of the plan has its adopted title, and added work the one that it has now. */
function partsOf({ state }: Progress, row: ProgressRow): Part[] {
  const isAdded = (key: string): boolean => state.added.has(key) || state.reports.get(key)?.adds !== undefined
  const head = { ...row, title: isAdded(row.key) ? row.title : row.originalTitle }
  return [head, ...row.merged].map(({ key, title, quote }) => ({
    key,
    title,
    quote: isAdded(key) ? title : quote,
    isAdded: isAdded(key),
  }))
}

/** What is stored of included work. The chair's consent is to these words, so it ends when a member rewrites them. */
export const consentTo = ({ key, title }: Pick<Part, 'key' | 'title'>): string =>
  `${key} ${shortHashOf(title)}`

/** The work and goals that the committee added during the year. */
export const addedWorkOf = (progress: Progress, included: ReadonlySet<string>): AddedWork[] =>
  [...progress.rows, ...progress.hidden]
    .flatMap((row) => partsOf(progress, row))
    .flatMap(({ key, title, isAdded }) =>
      isAdded ? { key, title, isIncluded: included.has(consentTo({ key, title })) } : [],
    )

const countEvidence = (row: ScoreRow) => ({ ...row, evidence: row.files.length + row.reports.length })

export function shareProgress(progress: Progress, included: ReadonlySet<string>): SharedProgress {
  const { baseline, rows, work, disclosed, scores } = progress
  const { lang } = baseline
  const shownOf = (row: ProgressRow): Part[] =>
    partsOf(progress, row).filter((part) => !part.isAdded || included.has(consentTo(part)))
  const isShown = (row: ProgressRow): boolean => shownOf(row).length > 0
  const titleOf = (row: ProgressRow): string =>
    shownOf(row)
      .map(({ title }) => title)
      .join(' + ')
  const current = rows.filter(({ origin }) => origin !== 'removed')
  const [shown, withheld] = [current.filter(isShown), current.filter((row) => !isShown(row))]
  const titles = new Map(shown.map((row) => [row.key, titleOf(row)]))
  return SharedProgress.parse({
    work: work.flatMap((one) => (titles.has(one.row) ? { ...one, title: titles.get(one.row) } : [])),
    rows: shown
      .filter(({ kind, isOptional }) => kind !== 'goal' && !isOptional)
      .map((row) => ({ ...row, title: titleOf(row), when: formatWhen(row, lang) })),
    added: { total: withheld.length, done: withheld.filter(({ status }) => status === 'done').length },
    disclosed: disclosed
      .filter(isShown)
      .map((row) => ({ key: row.key, title: titleOf(row), change: formatChange(row, lang) })),
    goals: shown.flatMap((row) => (row.goal ? { ...row.goal, quote: shownOf(row)[0]?.quote } : [])),
    scores: scores && { rows: scores.rows.map(countEvidence), removed: scores.removed.map(countEvidence) },
  })
}
