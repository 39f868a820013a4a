import { BlockId } from '#shared/plan/ids.ts'
import { type Conflict, createConflict, describe } from '#shared/text/merge/merging/conflict.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { frontConflict } from '#shared/text/merge/merging/merge.ts'
import { type Body, firstIds, hasId, monthsOf } from '#shared/text/merge/outline.ts'
import { changedKeys } from '#shared/text/merge/node.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { isRenamedKey } from '#shared/plan/decisions/renames.ts'
import { isCorrection } from '#shared/text/anchorCorrections.ts'
import { verdictOfKey } from '#shared/text/verdicts.ts'
import { followsWords } from '#shared/text/period.ts'
import { mergePlans } from './mergePlans.ts'

type Shown = Pick<Conflict, 'kind' | 'ours' | 'theirs'> & Partial<Conflict>

/** What a card shows of a change: its words, or for a moved block its month or its position. */
function describeChange({ from, to, move, after, places }: Change, current: Body): Shown {
  const [theirs, ours] = [describe(from), describe(to)]
  const isTable = [...from, ...to].some(({ children }) => children.length > 0)
  if (move.length === 0 || theirs !== ours) return { kind: isTable ? 'table' : 'text', theirs, ours }
  const before = `${describe(from.slice(0, 1))} → `
  const [was, month] = [monthsOf(from[0]), monthsOf(to[0])]
  if (was !== month)
    return { kind: 'attribute', field: 'months', before, theirs: String(was), ours: String(month) }
  const nearest = (ids: readonly string[] = []): string =>
    describe(ids.flatMap((id) => current.filter((node) => hasId(node, [id]))).slice(0, 1))
  return { kind: 'position', before, theirs: nearest(after), ours: nearest(places?.[0]?.above) }
}

function toConflict(patch: Change, current: Body): Conflict {
  const shown = describeChange(patch, current)
  const block = BlockId.safeParse(patch.cell ?? firstIds(patch.from)[0] ?? patch.after[0]).data ?? null
  return createConflict({ ...shown, base: shown.theirs, block, patch })
}

const contest = (edit: Conflict): Conflict => ({ ...edit, patch: { ...edit.patch, isContested: true } })

/**
 * Lists set-aside edits that `current` lacks, each as a conflict with Use mine. After a restore `base` is only an estimate,
 * so an edit that `undoesOthers`, or that clashes, needs Use anyway.
 */
export function listChanges(
  base: Tree,
  ours: Tree,
  current: Tree,
  undoesOthers?: (change: Change) => boolean,
  known?: ReadText,
): Conflict[] {
  const { tree, conflicts } = mergePlans(base, ours, current, known)
  const fronts = { base: current.front, ours: tree.front, theirs: current.front }
  return [
    ...changedKeys(current.front, tree.front)
      // These verdicts only accompany an edit of words.
      .filter((field) => !isRenamedKey(verdictOfKey(field)) && !isCorrection(verdictOfKey(field)))
      .filter((field) => !followsWords(field, tree.front[field]))
      .map((field) => frontConflict(field, fronts)),
    ...changesBetween(current.body, tree.body)
      .map((change) => toConflict(change, current.body))
      .map((edit) => (undoesOthers?.(edit.patch) ? contest(edit) : edit)),
    ...(undoesOthers ? conflicts.map(contest) : conflicts),
  ]
}
