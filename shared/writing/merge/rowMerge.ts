/**
 * Checks a merge of words by its rows. Where they are not as both sides left them, it takes one side's edits there back,
 * and writes that side's rows with the table's own operations.
 */
import type { Verdicts } from '#shared/plan/verdicts.ts'
import type { Conflict, Report } from '#shared/text/merge/merging/conflict.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { mapVersions, sameValue, type Side, SIDES, type Versions } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { blockConflict, contestsOf } from './choices.ts'
import { canReplay, coverOf, hasTableEdits, isNewProse, isRight, keepsRemarks } from './covers.ts'
import { mergeDecisions } from './decisions.ts'
import { isDerived, withDerived } from './derived.ts'
import { findDeviations, hasOtherFaults } from './deviations.ts'
import { type Dispute, findDisputes } from './disputes.ts'
import { lineagesOf } from './lineages.ts'
import { replay } from './replay.ts'
import { revert } from './revert.ts'
import { isSettled, withoutSettled } from './settled.ts'
import { joinTwinSections } from './twinSections.ts'
import type { Version, Versioner } from './version.ts'
import { type Contested, resolve, type Wanted, withOpenWords } from './wanted.ts'

export type Merged = Report & {
  tree: Tree
  /** What each conflict of rows is about. */
  subjects: ReadonlyMap<Conflict, Contested>
  /** Whether the rows settled something that the words could not. */
  isReplayed: boolean
}

const isReplayed = ({ ways }: Dispute): boolean => ways.length > 1

export class RowMerge {
  readonly versioner: Versioner
  readonly versions: Versions<Version>
  readonly models: readonly Version[]
  readonly all: readonly Wanted[]
  /** What the versions bring to a merge of words. */
  private readonly trees: Versions<Tree>

  /** A total or a column of row numbers is worked out again if it is right in each of the `models`. */
  constructor(versioner: Versioner, versions: Versions<Version>, models = [versions.theirs, versions.ours]) {
    this.versioner = versioner
    this.versions = versions
    this.models = models
    this.all = withOpenWords(
      lineagesOf(versions).map((lineage) => resolve(lineage, isDerived(lineage, models))),
    )
    this.trees = withoutSettled(versions, this.all)
  }

  /** Drops the ways that would lose a side's words. */
  private dropLossyWays(dispute: Dispute): void {
    const { ways } = dispute
    // Prose is left to the merge of words, unless the writer gives both sides' texts to the letter.
    if (
      dispute.mayBeProse &&
      ways[0] === 'ours' &&
      !SIDES.every((side) => hasTableEdits(this, coverOf(this, dispute, side), side, true))
    )
      ways.shift()
    while ((ways[0] === 'ours' || ways[0] === 'theirs') && !canReplay(this, dispute, ways[0])) ways.shift()
    if (ways[0] === 'offered' && (isNewProse(this, dispute) || dispute.isAsked?.('offered')))
      ways.splice(0, ways.length, 'words')
    if (ways[0] === 'offered' && !keepsRemarks(this, dispute, 'ours')) ways.shift()
    if (ways[0] === 'conflict' && dispute.isAsked?.('conflict')) ways[0] = 'words'
  }

  private withDecisions(version: Version): { version: Version; conflicts: Conflict[] } {
    const { verdicts, conflicts } = mergeDecisions(this, version)
    return { version: this.versioner.apply(version, { steps: [], verdicts }), conflicts }
  }

  private readMerged(tree: Tree): Version {
    const body = joinTwinSections(
      tree.body,
      mapVersions(this.versions, (one) => one.tree),
    )
    return this.withDecisions(this.versioner.read({ ...tree, body })).version
  }

  /** Merges the words again, without the edits that the disputes take back, and writes their rows. */
  private attempt(disputes: readonly Dispute[]): Report & { version: Version } {
    const { base } = this.trees
    const taken = { ours: new Set<string>(), theirs: new Set<string>() }
    const scope = new Set<Wanted>()
    for (const dispute of disputes) {
      const [way = 'words'] = dispute.ways
      if (way === 'words') continue
      const side = way === 'theirs' ? way : 'ours'
      const { ids, rows } = coverOf(this, dispute, side)
      for (const id of ids) taken[side].add(id)
      if (way !== 'conflict') for (const wanted of rows) scope.add(wanted)
    }
    const without = (side: Side): Tree => {
      const tree = this.trees[side]
      return taken[side].size === 0 ? tree : { ...tree, body: revert(tree.body, base.body, taken[side]) }
    }
    const { tree, ...report } = mergeTrees(base, without('ours'), without('theirs'))
    return { ...report, version: replay(this.versioner, this.readMerged(tree), this.all, scope) }
  }

  /** The conflicts of the disputes whose rows were written again, and those disputes that did not come out right. */
  private check(
    before: Version,
    version: Version,
    disputes: readonly Dispute[],
  ): { subjects: Map<Conflict, Contested>; verdicts: Verdicts; failed: Dispute[] } {
    const verdicts: Verdicts = {}
    const subjects = new Map<Conflict, Contested>()
    const asked = new Set<Wanted>()
    const failed = disputes.filter(isReplayed).filter((dispute) => {
      const { rows } = coverOf(this, dispute, dispute.ways[0] === 'theirs' ? 'theirs' : 'ours')
      const unasked = rows.filter((row) => !asked.has(row))
      const isOffered = dispute.ways[0] === 'offered'
      if (!isRight(this, version, this.all, new Set(rows), { inAnyOrder: isOffered })) return true
      if (isOffered) return false
      const contests = contestsOf(this, version, unasked)
      for (const row of rows) asked.add(row)
      // An item and a goal in its words may be contested by the same edits.
      for (const { conflict, contested } of contests ?? [])
        if (![...subjects.keys()].some(({ patch }) => sameValue(patch, conflict.patch)))
          subjects.set(conflict, contested)
      for (const contest of contests ?? []) Object.assign(verdicts, contest.verdicts)
      return contests === undefined
    })
    return {
      subjects,
      verdicts,
      failed:
        failed.length > 0 || !this.spoilsOthers(before, version, disputes)
          ? failed
          : disputes.filter(isReplayed),
    }
  }

  /** Whether writing the disputes' rows gave a fault to a row that the merge of words had right. */
  private spoilsOthers(before: Version, version: Version, disputes: readonly Dispute[]): boolean {
    if (!disputes.some(isReplayed)) return false
    const faulty = findDeviations(this.all, before).map(({ wanted }) => wanted)
    return hasOtherFaults(this.all, version, [...disputes.flatMap(({ rows }) => rows), ...faulty])
  }

  /** `first` is the merge of the three versions' words. */
  run(first: Report & { tree: Tree }): Merged {
    const { versioner, versions, all, trees } = this
    const mayBeSettled =
      first.conflicts.length > 0 &&
      (trees.base !== versions.base.tree || SIDES.some((side) => trees[side] !== versions[side].tree))
    const words = mayBeSettled ? mergeTrees(trees.base, trees.ours, trees.theirs) : first
    const merged = this.readMerged(words.tree)
    const disputes = findDisputes({ versioner, versions, all, merged }, words.conflicts)
    for (let untried = disputes; ;) {
      for (const dispute of untried) this.dropLossyWays(dispute)
      const result = disputes.every(({ ways }) => ways[0] === 'words')
        ? { ...words, version: merged }
        : this.attempt(disputes)
      const { version, conflicts: decisions } = this.withDecisions(
        withDerived(versioner, result.version, this.models),
      )
      const { subjects, verdicts, failed } = this.check(merged, version, disputes)
      for (const { ways } of failed) ways.shift()
      untried = failed
      if (failed.length > 0) continue
      for (const dispute of disputes.filter(({ ways }) => ways[0] === 'offered' || ways[0] === 'conflict'))
        for (const conflict of blockConflict(this, version, dispute))
          subjects.set(conflict, dispute.rows.flatMap(({ contested }) => contested)[0] ?? 'what')
      const conflicts = [
        ...result.conflicts.filter((one) => !isSettled(all, version, one)),
        ...subjects.keys(),
        ...decisions,
      ]
      return {
        tree: versioner.apply(version, { steps: [], verdicts }).tree,
        conflicts,
        subjects,
        isReplayed: mayBeSettled || disputes.some(isReplayed),
      }
    }
  }
}
