import { BlockId } from '#shared/plan/ids.ts'
import { type Conflict, createConflict, describe } from '#shared/text/merge/merging/conflict.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { frontConflict } from '#shared/text/merge/merging/merge.ts'
import { type Body, firstIds, hasId, monthsAttribute } from '#shared/text/merge/outline.ts'
import { changedKeys } from '#shared/text/merge/node.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import type { ReadText } from '../change/workingCopy.ts'
import type { Decision } from '#shared/plan/decisions/decision.ts'
import { type Decisions, isSameDecision, decisionKey } from '#shared/plan/decisions/decisions.ts'
import { decisionAt } from '#shared/text/decisions.ts'
import { followsWords } from '#shared/text/period.ts'
import { mergePlans } from './mergePlans.ts'
import { Versioner } from './version.ts'

type Shown = Pick<Conflict, 'kind' | 'ours' | 'theirs'> & Partial<Conflict>

/** What a card shows of a change: its words, or for a moved block its month or its position. */
function describeChange({ from, to, move, after, places }: StoredChange, current: Body): Shown {
  const [theirs, ours] = [describe(from), describe(to)]
  const isTable = [...from, ...to].some(({ children }) => children.length > 0)
  if (move.length === 0 || theirs !== ours) return { kind: isTable ? 'table' : 'text', theirs, ours }
  const before = `${describe(from.slice(0, 1))} → `
  const [was, month] = [monthsAttribute(from[0]), monthsAttribute(to[0])]
  if (was !== month)
    return { kind: 'attribute', field: 'months', before, theirs: String(was), ours: String(month) }
  const nearest = (ids: readonly string[] = []): string =>
    describe(ids.flatMap((id) => current.filter((node) => hasId(node, [id]))).slice(0, 1))
  return { kind: 'position', before, theirs: nearest(after), ours: nearest(places?.[0]?.above) }
}

function toConflict(patch: StoredChange, current: Body): Conflict {
  const shown = describeChange(patch, current)
  const block = BlockId.safeParse(patch.cell ?? firstIds(patch.from)[0] ?? patch.after[0]).data ?? null
  return createConflict({ ...shown, base: shown.theirs, block, patch })
}

/** These decisions only accompany an edit of words, or another decision. */
const ACCOMPANYING = new Set<Decision['about']>(['rename', 'anchor', 'parts'])

const contest = (edit: Conflict): Conflict => ({ ...edit, patch: { ...edit.patch, isContested: true } })

/**
 * Lists set-aside edits that `current` lacks, each as a conflict with Use mine. After a restore `base` is only an estimate,
 * so an edit that `undoesOthers`, or that clashes, needs Use anyway.
 */
export function listChanges(
  base: Tree,
  ours: Tree,
  current: Tree,
  undoesOthers?: (change: StoredChange) => boolean,
  known?: ReadText,
): Conflict[] {
  const { tree, conflicts } = mergePlans(base, ours, current, known)
  const fronts = { base: current.front, ours: tree.front, theirs: current.front }
  let shown: Decisions | undefined
  const isOwnEdit = (field: string): boolean => {
    const decision = decisionAt(field, tree.front[field] ?? current.front[field])
    if (decision === undefined) return true
    if (ACCOMPANYING.has(decision.about) || (decision.about === 'words' && !(field in tree.front)))
      return false
    // The merge also stores what the reader would have followed by itself.
    shown ??= new Versioner('', known).shown(current).front.decisions ?? {}
    return !(field in tree.front) || !isSameDecision(shown[decisionKey(decision)], decision)
  }
  return [
    ...changedKeys(current.front, tree.front)
      .filter(isOwnEdit)
      .filter((field) => !followsWords(field, tree.front[field]))
      .map((field) => frontConflict(field, fronts)),
    ...changesBetween(current.body, tree.body)
      .map((change) => toConflict(change, current.body))
      .map((edit) => (undoesOthers?.(edit.patch) ? contest(edit) : edit)),
    ...(undoesOthers ? conflicts.map(contest) : conflicts),
  ]
}
