import type { Progress } from '../progress/rollUp.ts'
import { reportLabeller } from '../progress/scores/evidence.ts'
import { isCopied, partialNote, SCORE_WORDS } from '../progress/scores/words.ts'
import { countScored, type ScoreRow } from '../progress/scoreSheet.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'

/** The score sheet as a table with a row of totals. It has no rows if the sheet has none. */
export function scoreTable(progress: Progress) {
  const { scores, baseline } = progress
  const { column, score, sheet, colon, noted, separator, semicolon } = PROGRESS_WORDS[baseline.lang]
  const words = SCORE_WORDS[baseline.lang]
  const labelOf = reportLabeller(progress, baseline.lang)
  const cellsOf = (row: ScoreRow) => [
    row.group,
    row.text,
    row.points,
    row.self ?? '',
    row.review ?? '',
    (['self', 'review'] as const)
      .flatMap((by) => (row.reasons[by] ? score[by] + colon + row.reasons[by] : []))
      .join('\n'),
    [...row.reports.map(labelOf), ...row.files.flatMap(({ name }) => name || [])].join('\n'),
  ]
  const { rows = [], removed = [], total } = scores ?? {}
  const review = rows.some(isCopied) ? noted(score.review, words.copied) : score.review
  const partial = (['self', 'review'] as const).flatMap((by) => {
    const note = partialNote(words, countScored(rows, by), rows.length)
    return note ? score[by] + colon + note : []
  })
  const name = partial.length > 0 ? noted(column.total, partial.join(semicolon)) : column.total
  const totals = ['', name, total?.points ?? '', total?.self ?? '', total?.review ?? '', '', '']
  return {
    title: sheet.scores,
    summary: [
      baseline.title ?? '',
      removed.length > 0 ? words.removed + colon + removed.map(({ text }) => text).join(separator) : '',
    ].filter(Boolean),
    columns: [words.group, column.criterion, score.points, score.self, review, words.reason, words.evidence],
    widths: [14, 34, 7, 7, 8, 16, 16],
    rows: rows.length === 0 ? [] : [...rows.map(cellsOf), totals],
  }
}
