import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { StoredVersion } from '../history/versions.ts'
import { committeeScope, planScope } from '../record/journal.ts'
import { ARCHIVED, type IdKind, type TablePage } from './archivedTables.ts'

/** Collects the ids that a committee's rows mention. */
export class References {
  private readonly ids = new Map<IdKind, Set<string>>()

  constructor(committee: CommitteeId) {
    this.add('committee', committee)
    this.add('scope', committeeScope(committee))
  }

  of(kind: IdKind): ReadonlySet<string> {
    return this.ids.get(kind) ?? new Set()
  }

  add(kind: IdKind, id: unknown): void {
    if (typeof id !== 'string') return
    this.ids.set(kind, (this.ids.get(kind) ?? new Set<string>()).add(id))
    if (kind === 'plan') this.add('scope', planScope(id as PlanId))
    if (kind === 'user') this.add('author', id)
  }

  collect({ table, rows }: TablePage, only?: readonly IdKind[]): void {
    for (const row of rows) {
      for (const [column, kind] of Object.entries(ARCHIVED[table].ids))
        if (only?.includes(kind) ?? true) this.add(kind, row[column])
      if (table !== 'versions') continue
      for (const user of StoredVersion.shape.writers.parse(row['writers']) ?? []) this.add('user', user)
    }
  }
}
