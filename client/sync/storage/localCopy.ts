import { type MergeReport, NO_REPORT } from './mergeReport.ts'
import { isLoose, isSettledRow, MAX_LOOSE_ROWS, type CopyMeta, segmentOf, type UpdateRow } from './rows.ts'

/**
 * One generation of a plan's text, in memory. Its rows add up to the replica's document, and its acknowledged rows are
 * the base of a merge, so neither merging nor setting aside depends on a store that may have failed.
 */
export class LocalCopy {
  meta: CopyMeta
  report: MergeReport
  private readonly byKey = new Map<string, UpdateRow>()
  /** The acknowledged rows that are not yet part of a segment. */
  private readonly loose: UpdateRow[] = []

  constructor(meta: CopyMeta, rows: readonly UpdateRow[] = [], report = NO_REPORT) {
    this.meta = meta
    this.report = report
    for (const row of rows) this.add(row)
  }

  /** The server's history that the rows belong to. Undefined until the first connection. */
  get epoch(): string | undefined {
    return this.meta.standing?.epoch
  }

  rows(): UpdateRow[] {
    return [...this.byKey.values()]
  }

  has(key: string): boolean {
    return this.byKey.has(key)
  }

  add(row: UpdateRow): void {
    this.byKey.set(row.key, row)
    if (isSettledRow(row) && isLoose(row)) this.addLoose(row)
  }

  /** Changes the rows in place, so that one which is still waiting for the disk is written as acknowledged. */
  acknowledge(keys: readonly string[]): void {
    for (const key of keys) {
      const row = this.byKey.get(key)
      if (row?.pending !== true) continue
      row.pending = false
      this.addLoose(row)
    }
  }

  private addLoose(row: UpdateRow): void {
    if (this.loose.push(row) <= 2 * MAX_LOOSE_ROWS) return
    const merged = this.loose.splice(0)
    for (const { key } of merged) this.byKey.delete(key)
    this.add(segmentOf(merged))
  }
}
