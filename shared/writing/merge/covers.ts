/** What redoing one side's edits of a dispute covers, whether that can be done, and whether it came out right. */
import { opposite, type Side, SIDES, type Versions } from '#shared/text/merge/node.ts'
import { type Deviation, findDeviations } from './deviations.ts'
import { type Dispute, idsOfRow } from './disputes.ts'
import { keepsProse } from './keepsProse.ts'
import { revertedIds } from './revert.ts'
import { sentenceIn } from './rows.ts'
import { areTableEdits } from './tableEdits.ts'
import { blockIn, type Version, type Versioner } from './version.ts'
import type { Wanted } from './wanted.ts'

export type Merge = {
  versioner: Versioner
  versions: Versions<Version>
  /** The sides that members have seen. A side that is rebuilt from a stored change is none. */
  models: readonly Version[]
  all: readonly Wanted[]
}

type Cover = { ids: Set<string>; rows: Wanted[] }

/** What taking a side's edits of a dispute back covers. That may be a whole table. */
export function coverOf(merge: Merge, { ids: own }: Pick<Dispute, 'ids'>, side: Side): Cover {
  const ids = revertedIds(merge.versions[side].tree.body, merge.versions.base.tree.body, own)
  return { ids, rows: merge.all.filter((wanted) => idsOfRow(wanted).some((id) => ids.has(id))) }
}

export function hasTableEdits(merge: Merge, cover: Cover, name: Side, exactly = false): boolean {
  const { base, [name]: side } = merge.versions
  return areTableEdits(merge.versioner, { base, side, name }, merge.all, cover, { exactly })
}

/** Whether one side typed all of a dispute's blocks. The other's edits can then only have changed how they are read. */
export const isNewProse = (merge: Merge, dispute: Pick<Dispute, 'ids'>): boolean =>
  SIDES.some((side) => {
    const others = [merge.versions.base, merge.versions[opposite(side)]].map(blockIn)
    const isNew = [...dispute.ids].every((id) => !others.some((blocks) => blocks.has(id)))
    return isNew && !hasTableEdits(merge, coverOf(merge, dispute, side), side)
  })

/** Deleting a row's line again would take along whatever else the other side wrote there, such as a remark. */
export function keepsRemarks(merge: Merge, dispute: Pick<Dispute, 'ids'>, name: Side): boolean {
  const { rows } = coverOf(merge, dispute, name)
  const blocks = blockIn(merge.versions[name])
  const deletesLine = rows.some(
    ({ base, model, [name]: own }) =>
      base &&
      !model &&
      !own &&
      !blocks.has(base.block) &&
      !rows.some((other) => other.model?.block === base.block),
  )
  return !deletesLine || hasTableEdits(merge, coverOf(merge, dispute, opposite(name)), opposite(name))
}

export const canReplay = (merge: Merge, dispute: Pick<Dispute, 'ids'>, name: Side): boolean =>
  hasTableEdits(merge, coverOf(merge, dispute, name), name) && keepsRemarks(merge, dispute, name)

/** The writer may word a sentence differently, so only the rows and their values count. */
export function isRight(
  merge: Merge,
  version: Version,
  all: readonly Wanted[],
  scope: ReadonlySet<Wanted>,
  { inAnyOrder = false } = {},
): boolean {
  const isFault = ({ wanted, what }: Deviation): boolean =>
    scope.has(wanted) && what !== 'wording' && !(inAnyOrder && what === 'order')
  // A contested deletion may not hold, so its words may be there too.
  const spare = [...scope].flatMap(({ base, model, contested }) =>
    base && model && contested.includes('row') ? sentenceIn(base).words : [],
  )
  return (
    !findDeviations(all, version).some(isFault) &&
    keepsProse(merge.versions, version, new Set([...scope].flatMap(idsOfRow)), spare.join())
  )
}
