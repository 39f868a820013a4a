import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import type { ProgressView } from '../watchProgress.ts'

/** What a report dialog is opened for: the key of a row or an occurrence, a report to correct, or else a new expense. */
export type ReportTarget = { key?: string | undefined; corrects?: string }

export type ViewProps = { view: ProgressView }
export type ListProps = ViewProps & { onOpen: (target: ReportTarget) => void }

/** The row that has this key, was merged with it, or has such an occurrence. */
export function findRow({ rows, hidden }: Progress, key: string | null | undefined): ProgressRow | undefined {
  if (!key) return undefined
  const hasKey = (one: { key: string }): boolean => one.key === key
  return [...rows, ...hidden].find(
    (row) => hasKey(row) || row.merged.some(hasKey) || row.occurrences.some(hasKey),
  )
}
