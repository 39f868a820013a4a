import { useState } from 'react'
import type { ScoreRow } from '#shared/record/progress/scoreSheet.ts'
import type { Journal } from '../../sync/record/journal.ts'

type Column = 'self' | 'review'
type Scoring = {
  /** A deduction that is not saved yet. */
  waiting: (row: ScoreRow, column: Column) => number | undefined
  score: (row: ScoreRow, column: Column, value: number | null) => void
  explain: (row: ScoreRow, column: Column, reason: string) => void
}

/** Holds a deduction back until it has a reason. The record accepts one without, as released programs send it. */
export function useScoring(journal: Pick<Journal, 'propose'>): Scoring {
  const [held, setHeld] = useState<Record<string, number | undefined>>({})
  const waiting: Scoring['waiting'] = ({ key }, column) => held[`${column} ${key}`]
  const hold = ({ key }: ScoreRow, column: Column, value?: number): void =>
    setHeld((now) => ({ ...now, [`${column} ${key}`]: value }))
  const save = (row: ScoreRow, column: Column, value: number | null): void => {
    hold(row, column)
    void journal.propose({ kind: 'score-entered', row: row.key, column, value })
  }
  return {
    waiting,
    score: (row, column, value) =>
      value !== null && value < row.points && row.reasons[column] === ''
        ? hold(row, column, value)
        : save(row, column, value),
    explain(row, column, reason) {
      const field = column === 'self' ? 'reason' : 'reviewReason'
      void journal.propose({ kind: 'score-explained', row: row.key, [field]: reason })
      const value = waiting(row, column)
      if (value !== undefined) save(row, column, value)
    },
  }
}
