import { mergeValues } from '../attributes.ts'
import { mergeBlocks } from './blocks.ts'
import { type Conflict, createConflict, describeValue, type Report } from './conflict.ts'
import { joinListConflicts } from './listConflicts.ts'
import { mergeNumbered } from './listNumbers.ts'
import { mergeFields } from './fields.ts'
import { type Attrs, changedKeys, mapVersions, type Versions } from '../node.ts'
import { rebaseSubstitutions } from './rebase.ts'
import type { Tree } from '../tree.ts'

export const frontConflict = (field: string, fronts: Versions<Attrs>): Conflict =>
  createConflict({
    kind: 'front',
    field,
    ...mapVersions(fronts, (front) => describeValue(front[field] ?? undefined)),
  })

/** Three-way merge of a plan. `theirs` reached the server first and wins each conflict. See docs/develop/merging.md. */
export function mergeTrees(base: Tree, ours: Tree, theirs: Tree): Report & { tree: Tree } {
  const fronts = mapVersions({ base, ours, theirs }, ({ front }) => front)
  const { values: front, contested } = mergeValues(fronts)
  const { bodies, merged } = rebaseSubstitutions(mapVersions({ base, ours, theirs }, ({ body }) => body))
  const report = {
    conflicts: contested.map((field) => frontConflict(field, fronts)),
    merged: merged + changedKeys(theirs.front, front).length,
  }
  const body = mergeFields(bodies, report, (rebased) =>
    mergeNumbered(rebased, (numbered) => mergeBlocks(numbered, report)),
  )
  return { ...report, conflicts: joinListConflicts(report.conflicts, body), tree: { front, body } }
}
