/**
 * Checks a merge of words by its rows. Where they are not as both sides left them, it takes one side's edits there back,
 * and writes that side's rows with the table's own operations.
 */
import { BlockId } from '#shared/plan/ids.ts'
import { type Conflict, createConflict, type Report } from '#shared/text/merge/merging/conflict.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import {
  mapVersions,
  opposite,
  sameList,
  sameNode,
  sameValue,
  type Side,
  SIDES,
  type Versions,
} from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { mergeDecisions } from './decisions.ts'
import { isDerived, withDerived } from './derived.ts'
import { findDeviations, hasOtherFaults } from './deviations.ts'
import { type Dispute, findDisputes, idsOfRow } from './disputes.ts'
import { follow } from './follow.ts'
import { keepsProse } from './keepsProse.ts'
import { lineagesOf } from './lineages.ts'
import { locate } from './locate.ts'
import { replay } from './replay.ts'
import { revert, revertedIds } from './revert.ts'
import { patchBetween, rowConflict } from './rowConflicts.ts'
import { hasValueInSentence } from './rowEdits.ts'
import { hasOnlyFields, hasSentence } from './rows.ts'
import { isSettled, withoutSettled } from './settled.ts'
import { areTableEdits } from './tableEdits.ts'
import { withTimes } from './taskTimes.ts'
import { joinTwinSections } from './twinSections.ts'
import { blockIn, type Version, type Versioner } from './version.ts'
import { type Contested, resolve, type Wanted, withOurs } from './wanted.ts'

export type Merged = Report & {
  tree: Tree
  /** What each conflict of rows is about. */
  subjects: ReadonlyMap<Conflict, Contested>
  /** Whether the rows settled something that the words could not. */
  isReplayed: boolean
}

type Cover = { ids: Set<string>; rows: Wanted[] }

type Start = { start: Version; rows: Wanted[] }

const isReplayed = ({ ways }: Dispute): boolean => ways.length > 1

export class RowMerge {
  private readonly versioner: Versioner
  private readonly versions: Versions<Version>
  private readonly models: readonly Version[]
  private readonly all: readonly Wanted[]
  /** What the versions bring to a merge of words. */
  private readonly trees: Versions<Tree>

  /** A total or a column of row numbers is worked out again if it is right in each of the `models`. */
  constructor(versioner: Versioner, versions: Versions<Version>, models = [versions.theirs, versions.ours]) {
    this.versioner = versioner
    this.versions = versions
    this.models = models
    this.all = lineagesOf(versions).map((lineage) => resolve(lineage, isDerived(lineage, models)))
    this.trees = withoutSettled(versions, this.all)
  }

  /** What taking a side's edits of a dispute back covers. That may be a whole table. */
  private coverOf({ ids: own }: Pick<Dispute, 'ids'>, side: Side): Cover {
    const ids = revertedIds(this.versions[side].tree.body, this.versions.base.tree.body, own)
    return { ids, rows: this.all.filter((wanted) => idsOfRow(wanted).some((id) => ids.has(id))) }
  }

  private areTableEdits(cover: Cover, name: Side, exactly = false): boolean {
    const { base, [name]: side } = this.versions
    return areTableEdits(this.versioner, { base, side, name }, this.all, cover, { exactly })
  }

  /** Deleting a row's line again would take along whatever else the other side wrote there, such as a remark. */
  private canReplay(dispute: Pick<Dispute, 'ids'>, name: Side): boolean {
    const cover = this.coverOf(dispute, name)
    const blocks = blockIn(this.versions[name])
    const deletesLine = cover.rows.some(
      ({ base, model, [name]: own }) =>
        base &&
        !model &&
        !own &&
        !blocks.has(base.block) &&
        !cover.rows.some((other) => other.model?.block === base.block),
    )
    return (
      this.areTableEdits(cover, name) &&
      (!deletesLine || this.areTableEdits(this.coverOf(dispute, opposite(name)), opposite(name)))
    )
  }

  /** Drops the ways that would lose a side's words. */
  private dropLossyWays(dispute: Dispute): void {
    const { ways } = dispute
    // Prose is left to the merge of words, unless the writer gives both sides' texts to the letter.
    if (
      dispute.mayBeProse &&
      ways[0] === 'ours' &&
      !SIDES.every((side) => this.areTableEdits(this.coverOf(dispute, side), side, true))
    )
      ways.shift()
    while ((ways[0] === 'ours' || ways[0] === 'theirs') && !this.canReplay(dispute, ways[0])) ways.shift()
    if (ways[0] === 'conflict' && dispute.isAsked?.()) ways[0] = 'words'
  }

  private withDecisions(version: Version): { version: Version; conflicts: Conflict[] } {
    const { verdicts, conflicts } = mergeDecisions(this.versions, this.all, version)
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
      const side = way === 'conflict' ? 'ours' : way
      const { ids, rows } = this.coverOf(dispute, side)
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

  /** A text with our words in a row's lines, and the rows to write again there. */
  private withOurLines(version: Version, wanted: Wanted): Start & { ids: Set<string> } {
    const own = this.coverOf({ ids: new Set(idsOfRow(wanted)) }, 'ours').ids
    const { ids, rows } = this.coverOf(
      { ids: revertedIds(version.tree.body, this.versions.ours.tree.body, own) },
      'ours',
    )
    // The base has the rows that only we deleted, which would otherwise be added somewhere else.
    const lacksRow = wanted.base && rows.some((row) => row !== wanted && row.base && row.model && !row.ours)
    const body = revert(version.tree.body, this.versions[lacksRow ? 'base' : 'ours'].tree.body, ids)
    return { start: this.versioner.withBody(version, body), rows, ids }
  }

  /** The texts in which our version of a contest may be written, the best first. */
  private *startsOf(version: Version, wanted: Wanted, contested: Contested): Generator<Start> {
    const line = { ids: new Set(idsOfRow(wanted)) }
    const ourLines = (): ReturnType<typeof this.withOurLines>[] =>
      this.canReplay(line, 'theirs') ? [this.withOurLines(version, wanted)] : []
    const inPlace = { start: version, rows: [wanted] }
    const { ours } = wanted
    if (!ours || !(contested === 'row' || hasValueInSentence(wanted, contested))) {
      yield inPlace
      // Deleting a row that they gave a label would take the words before that label along.
      yield* ourLines()
      return
    }
    // A row or a value comes back in the words and the place that it has in our text. Among merged cells that would
    // rewrite the whole table, which the next choice there could not follow.
    const own = ourLines()
    const isAddable = own.some(({ ids }) => ids.size > line.ids.size) && hasOnlyFields(ours)
    yield* isAddable ? [inPlace, ...own] : [...own, inPlace]
  }

  /** The text if our version wins one contest; undefined if that cannot be written. */
  private chosen(version: Version, wanted: Wanted, contested: Contested): Version | undefined {
    const flipped = withOurs(wanted, contested)
    const all = this.all.with(this.all.indexOf(wanted), flipped)
    for (const { start, rows } of this.startsOf(version, wanted, contested)) {
      const scope = new Set(rows.map((row) => (row === wanted ? flipped : row)))
      const result = replay(this.versioner, start, all, scope, {
        keepsOrder: start === version && contested !== 'due',
      })
      const known = [...scope, ...findDeviations(this.all, version).map((one) => one.wanted)]
      if (this.isRight(result, all, scope) && !hasOtherFaults(all, result, known)) return result
    }
    return undefined
  }

  /** The writer may word a sentence differently, so only the rows and their values count. */
  private isRight(version: Version, all: readonly Wanted[], scope: ReadonlySet<Wanted>): boolean {
    return (
      !findDeviations(all, version).some(({ wanted, what }) => scope.has(wanted) && what !== 'wording') &&
      keepsProse(this.versions, version, new Set([...scope].flatMap(idsOfRow)))
    )
  }

  /** The conflicts of these rows; undefined if one of them cannot be offered. */
  private contests(version: Version, rows: readonly Wanted[]): [Conflict, Contested][] | undefined {
    const contests: [Conflict, Contested][] = []
    const choices: Version[] = []
    // An item's words may be contested only because a goal among them is, so they come last.
    const open = rows
      .flatMap((wanted) => wanted.contested.map((contested) => ({ wanted, contested })))
      .sort((a, b) => Number(a.contested === 'what') - Number(b.contested === 'what'))
    for (const { wanted, contested } of open) {
      const hasOurWords = (text: Version): boolean => !!wanted.ours && hasSentence(text, wanted.ours)
      if (contested === 'what' && !hasOurWords(version) && choices.some(hasOurWords)) continue
      const row = locate(this.all, version).get(wanted)
      // The writer would add their row anew, outside the paragraph in which they kept it.
      const home = wanted.model && blockIn(wanted.model.version).get(wanted.model.block)
      if (contested === 'row' && home && !home.cell && home.id !== row?.block) return undefined
      const chosen = this.chosen(version, wanted, contested)
      const patch = chosen && patchBetween(version.tree.body, chosen.tree.body)
      if (!patch) return undefined
      const timed = withTimes(patch, version, chosen, () => follow(version, chosen))
      if (contested === 'row') choices.push(chosen)
      contests.push([rowConflict(wanted, contested, row, timed), contested])
    }
    return contests
  }

  private blockConflict(version: Version, dispute: Dispute): Conflict[] {
    const { ids } = this.coverOf(dispute, 'ours')
    const { body } = version.tree
    const patch = patchBetween(body, revert(body, this.versions.ours.tree.body, ids))
    const texts = mapVersions(this.versions, ({ text }) =>
      text.blocks
        .flatMap(({ id, text: words }) => (dispute.ids.has(id) && words !== '' ? words : []))
        .join('\n'),
    )
    const block = version.text.blocks.find(({ id }) => dispute.ids.has(id))?.id
    const shown = block ?? BlockId.safeParse(patch?.after[0]).data ?? null
    return patch ? [createConflict({ kind: 'text', block: shown, patch, ...texts })] : []
  }

  /** The conflicts of the disputes whose rows were written again, and those disputes that did not come out right. */
  private check(
    before: Version,
    version: Version,
    disputes: readonly Dispute[],
  ): { subjects: Map<Conflict, Contested>; failed: Dispute[] } {
    const subjects = new Map<Conflict, Contested>()
    const asked = new Set<Wanted>()
    const failed = disputes.filter(isReplayed).filter((dispute) => {
      const { rows } = this.coverOf(dispute, dispute.ways[0] === 'theirs' ? 'theirs' : 'ours')
      const unasked = rows.filter((row) => !asked.has(row))
      const contests = this.isRight(version, this.all, new Set(rows))
        ? this.contests(version, unasked)
        : undefined
      for (const row of rows) asked.add(row)
      // An item and a goal in its words may be contested by the same edits.
      for (const [conflict, contested] of contests ?? [])
        if (![...subjects.keys()].some(({ patch }) => sameValue(patch, conflict.patch)))
          subjects.set(conflict, contested)
      return contests === undefined
    })
    return {
      subjects,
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
      first.conflicts.length > 0 && (trees.base !== versions.base.tree || trees.ours !== versions.ours.tree)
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
      const { subjects, failed } = this.check(merged, version, disputes)
      for (const { ways } of failed) ways.shift()
      untried = failed
      if (failed.length > 0) continue
      for (const dispute of disputes.filter(({ ways }) => ways[0] === 'conflict'))
        for (const conflict of this.blockConflict(version, dispute))
          subjects.set(conflict, dispute.rows.flatMap(({ contested }) => contested)[0] ?? 'what')
      const conflicts = [
        ...result.conflicts.filter((one) => !isSettled(all, version, one)),
        ...subjects.keys(),
        ...decisions,
      ]
      const written = disputes.filter(
        (one) => isReplayed(one) && one.rows.every((row) => row.contested.length === 0),
      )
      // The words may have merged an edit that is now a conflict.
      const isWithheld =
        conflicts.length > 0 && sameList(version.tree.body, versions.theirs.tree.body, sameNode)
      const count = isWithheld ? 0 : Math.max(first.merged - subjects.size, result.merged + written.length)
      return {
        tree: version.tree,
        conflicts,
        subjects,
        isReplayed: mayBeSettled || disputes.some(isReplayed),
        merged: count,
      }
    }
  }
}
