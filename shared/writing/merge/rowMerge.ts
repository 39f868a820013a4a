/**
 * Checks a merge of words by its rows. docs/develop/merging.md explains the terms.
 *
 * 1. Merge the rows field by field, which gives the wanted rows (wanted.ts).
 * 2. Read the merged words. Blocks that deviate from the wanted rows, or have a conflict, form disputes (disputes.ts).
 * 3. Choose a way for each dispute: keep the words, replay our edits, or ask (ways.ts).
 * 4. Merge the words again without our edits of the replayed and asked disputes, and then replay (replay.ts).
 * 5. Check each replay, and write its choices (choices.ts). If that fails, choose again without replaying.
 */
import type { Conflict, MergeLog } from '#shared/text/merge/merging/conflict.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { mapVersions, sameValue, SIDES, type Versions } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { blockChoice, type ContestedChoice, contestChoices, withOurRoles } from './choices.ts'
import { mergeDecisions, withKeptCosts, withOurSums, withoutVoidNotes } from './decisions.ts'
import { withDerived } from './derived.ts'
import { type Dispute, findDisputes } from './disputes.ts'
import { replayRows } from './replay.ts'
import { isFaithful } from './replayChecks.ts'
import { revert } from './revert.ts'
import { isSettledByRows, withoutDerivedEdits } from './settled.ts'
import { joinTwinSections } from './twinSections.ts'
import type { Version } from './version.ts'
import type { Contested, Merge } from './wanted.ts'
import { chooseWay, type MergeStrategy } from './ways.ts'

type Words = MergeLog & { tree: Tree }
type Attempt = MergeLog & { version: Version }

export type MergedRows = Words & {
  /** What each conflict of rows is about, such as `budget`. */
  subjects: ReadonlyMap<Conflict, Contested>
  /** Whether the rows settled something that the words could not, such as two changes of one total. */
  isReplayed: boolean
}

function withDecisions(merge: Merge, version: Version): Attempt {
  const { decisions, conflicts } = mergeDecisions(merge, version)
  return { version: merge.versioner.apply(version, { steps: [], decisions }), conflicts }
}

/** Reads merged words, and works out their totals and decisions. To settle disputes, it first replays our edits of the `replayed` ones. */
function attempt(merge: Merge, words: Words, replayed?: readonly Dispute[]): Attempt {
  const trees = mapVersions(merge.versions, ({ tree }) => tree)
  const read = merge.versioner.read({ ...words.tree, body: joinTwinSections(words.tree.body, trees) })
  const rows = new Set(replayed?.flatMap(({ cover }) => cover.rows))
  const decided = withDecisions(merge, read)
  const written = replayed
    ? withKeptCosts(merge, replayRows(merge, decided.version, [...rows]))
    : decided.version
  const derived = withDerived(merge, written)
  const { version, conflicts } =
    derived.version === decided.version ? decided : withDecisions(merge, derived.version)
  const open = words.conflicts.filter((conflict) => !isSettledByRows(merge.all, version, conflict))
  return { version, conflicts: [...open, ...derived.conflicts, ...conflicts] }
}

/** Merges the words as if we had not edited the blocks of these disputes. */
function mergeWithout(disputes: readonly Dispute[], { base, ours, theirs }: Versions<Tree>): Words {
  const ids = new Set(disputes.flatMap(({ cover }) => [...cover.ids]))
  return mergeTrees(base, { ...ours, body: revert(ours.body, base.body, ids) }, theirs)
}

/** Adds the choices' conflicts. Two rows in the same words, an item and its goal, can give one change, which is asked once. */
function withChoices(
  merge: Merge,
  result: Attempt,
  choices: ContestedChoice[],
): Omit<MergedRows, 'isReplayed'> {
  const completed = (conflict: Conflict): Conflict =>
    withOurRoles(merge, result.version, withOurSums(merge, result.version, conflict))
  const subjects = new Map<Conflict, Contested>()
  for (const { conflict, contested } of choices)
    if (![...subjects.keys()].some(({ patch }) => sameValue(patch, conflict.patch)))
      subjects.set(completed(conflict), contested)
  const tree = withoutVoidNotes(merge, result.version)
  return { tree, conflicts: [...result.conflicts.map(completed), ...subjects.keys()], subjects }
}

/** `given` is the merge of the three versions' words. */
export function mergeRows(merge: Merge, given: Words): MergedRows {
  const trees = withoutDerivedEdits(merge)
  const hasDerivedClash =
    given.conflicts.length > 0 && SIDES.some((side) => trees[side] !== merge.versions[side].tree)
  const words = hasDerivedClash ? mergeTrees(trees.base, trees.ours, trees.theirs) : given
  const first = attempt(merge, words)
  const disputes = findDisputes(merge, first.version, words.conflicts)
  const ways = new Map(disputes.map((dispute) => [dispute, chooseWay(dispute, merge)]))
  const settledBy = (way: MergeStrategy): Dispute[] => disputes.filter((dispute) => ways.get(dispute) === way)
  for (;;) {
    const [replayed, asked] = [settledBy('replay'), settledBy('ask')]
    const taken = [...replayed, ...asked]
    const result = taken.length === 0 ? first : attempt(merge, mergeWithout(taken, trees), replayed)
    const disputed = disputes.flatMap(({ cover }) => cover.rows)
    const contests = replayed.map(({ cover }) =>
      isFaithful(merge, result.version, cover, { before: first.version, excused: disputed })
        ? contestChoices(merge, result.version, cover)
        : undefined,
    )
    const failed = replayed.filter((_, at) => contests[at] === undefined)
    for (const dispute of failed) ways.set(dispute, chooseWay(dispute, merge, { mayReplay: false }))
    if (failed.length > 0) continue
    const choices = [...contests, ...asked.map((dispute) => blockChoice(merge, result.version, dispute))]
    return {
      ...withChoices(
        merge,
        result,
        choices.flatMap((own) => own ?? []),
      ),
      isReplayed: hasDerivedClash || replayed.length > 0,
    }
  }
}
