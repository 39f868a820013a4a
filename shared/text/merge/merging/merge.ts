import { PERIOD_KEY } from '#shared/plan/blocks/storedPeriod.ts'
import { mergePeriods } from '../../period.ts'
import { NODES } from '../../schema.ts'
import { mergeValues } from '../attributes.ts'
import { mergeBlocks } from './blocks.ts'
import { type Conflict, createConflict, describeValue, type MergeLog } from './conflict.ts'
import { joinListConflicts } from './listConflicts.ts'
import { mergeNumbered } from './listNumbers.ts'
import { mergeHeaded } from './monthHeadings.ts'
import { mergeFields } from './fields.ts'
import { type Attrs, createNode, mapVersions, textOf, type Versions } from '../node.ts'
import { rebaseSubstitutions } from './rebase.ts'
import type { Tree } from '../tree.ts'

export const frontConflict = (field: string, fronts: Versions<Attrs>): Conflict =>
  createConflict({
    kind: 'front',
    field,
    ...mapVersions(fronts, (front) => describeValue(front[field] ?? undefined)),
  })

function mergeFronts(fronts: Versions<Attrs>): { front: Attrs; contested: string[] } {
  const { values, contested } = mergeValues(fronts)
  const period =
    contested.includes(PERIOD_KEY) && mergePeriods(fronts.ours[PERIOD_KEY], fronts.theirs[PERIOD_KEY])
  return period
    ? {
        front: { ...values, [PERIOD_KEY]: period.value },
        contested: contested.filter((key) => key !== PERIOD_KEY),
      }
    : { front: values, contested }
}

/** `bodies` are the versions with each side's plan-wide replacements made in all three. */
export type MergedWords = MergeLog & { tree: Tree; bodies: Versions<Tree['body']> }

/** Three-way merge of words, in which `theirs` wins each conflict. It knows no rows: a plan is merged by `mergePlans`. */
export function mergeTrees(base: Tree, ours: Tree, theirs: Tree): MergedWords {
  const fronts = mapVersions({ base, ours, theirs }, ({ front }) => front)
  const { front, contested } = mergeFronts(fronts)
  const bodies = rebaseSubstitutions(mapVersions({ base, ours, theirs }, ({ body }) => body))
  const report = { conflicts: contested.map((field) => frontConflict(field, fronts)) }
  const mergeLines = (lines: typeof bodies): Tree['body'] => mergeBlocks(lines, report)
  const body = mergeFields(bodies, report, (rebased) =>
    mergeNumbered(rebased, (numbered) => mergeHeaded(numbered, mergeLines), front),
  )
  return { conflicts: joinListConflicts(report.conflicts, body), tree: { front, body }, bodies }
}

/** The same for one sentence. */
export function mergeSentence(
  base: string,
  ours: string,
  theirs: string,
): { text: string; hasConflict: boolean } {
  const trees = mapVersions({ base, ours, theirs }, (text) => ({
    front: {},
    body: [{ ...createNode(NODES.paragraph, { id: 'sentence' }), runs: [{ text, marks: '' }] }],
  }))
  const { tree, conflicts } = mergeTrees(trees.base, trees.ours, trees.theirs)
  return { text: tree.body.map(textOf).join(''), hasConflict: conflicts.length > 0 }
}
