import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import type { ScoreRow } from '#shared/plugins/year/progress/scoreSheet.ts'
import { mayReport, mayScore } from '#shared/record/progress.ts'
import type { ScoreColumn } from '#shared/record/progress/events.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { joinWords } from '../../../lib/joinWords.ts'
import type { Journal } from '../../../sync/record/journal.ts'
import { useDraft } from '../../../ui/useDraft.ts'
import { useMe } from '../../../ui/useMe.ts'
import type { ViewProps } from '../progress/report/target.ts'
import { scoreWords } from './messages.ts'

/** The columns that hold a score. */
export type EditableScoreColumn = 'self' | 'review'

/** What this person can do to a score sheet. */
export type Scoring = {
  journal: Journal
  mayEdit: (column: ScoreColumn, row?: ScoreRow) => boolean
  /** The score to show: a deduction that waits for its reason, or else the saved one. */
  scoreIn: (row: ScoreRow, column: EditableScoreColumn) => number | null
  awaitsReason: (row: ScoreRow, column: EditableScoreColumn) => boolean
  score: (row: ScoreRow, column: EditableScoreColumn, value: number | null) => void
  explain: (row: ScoreRow, column: EditableScoreColumn, reason: string) => void
  setRemoved: (row: ScoreRow, removed: boolean) => void
}

const COLUMNS: readonly EditableScoreColumn[] = ['self', 'review']

/** By `cellKey`. */
type Deductions = Record<string, number | undefined>

const cellKey = (row: ScoreRow, column: EditableScoreColumn): string => `${column} ${row.key}`

/** Holds a deduction back until it has a reason. The two are separate events. */
export function useScoring({ journal, progress, stage, isVoid }: ViewProps['view']): Scoring {
  const { role } = useMe()
  const terms = useMessages(PROGRESS_WORDS)
  const rows = progress.scores?.rows ?? []
  const cellsOf = (all: Deductions): { row: ScoreRow; column: EditableScoreColumn }[] =>
    rows.flatMap((row) =>
      COLUMNS.flatMap((column) => (all[cellKey(row, column)] === undefined ? [] : { row, column })),
    )
  const kept = useDraft<Deductions>(journal, {
    name: 'deductions',
    label: useMessages(scoreWords).needsReason,
    initial: {},
    words: (all) =>
      cellsOf(all)
        .map(({ row, column }) => joinWords(terms.score[column], row.text, all[cellKey(row, column)]))
        .join('\n'),
    basis: (all) => cellsOf(all).map(({ row, column }) => [row.key, row.points, row[column]]),
    isOpen: !isVoid && mayReport(role, stage),
  })
  const deductions = kept.value
  const deductionOf = (row: ScoreRow, column: EditableScoreColumn): number | undefined =>
    deductions[cellKey(row, column)]
  const setDeduction = (row: ScoreRow, column: EditableScoreColumn, value: number | undefined): void =>
    kept.update((all) => ({ ...all, [cellKey(row, column)]: value }))
  const save = (row: ScoreRow, column: EditableScoreColumn, value: number | null): void => {
    setDeduction(row, column, undefined)
    void journal.propose({ kind: 'score-entered', row: row.key, column, value })
  }
  return {
    journal,
    mayEdit: (column, row) => !isVoid && mayReport(role, stage) && mayScore(role, column, row),
    scoreIn: (row, column) => deductionOf(row, column) ?? row[column],
    awaitsReason: (row, column) => deductionOf(row, column) !== undefined,
    score(row, column, value) {
      const needsReason = value !== null && value < row.points && row.reasons[column] === ''
      if (needsReason) setDeduction(row, column, value)
      else save(row, column, value)
    },
    explain(row, column, reason) {
      const field = column === 'self' ? 'reason' : 'reviewReason'
      void journal.propose({ kind: 'score-explained', row: row.key, [field]: reason })
      const deduction = deductionOf(row, column)
      if (deduction !== undefined) save(row, column, deduction)
    },
    setRemoved: ({ key }, removed) => void journal.propose({ kind: 'criterion-changed', row: key, removed }),
  }
}
