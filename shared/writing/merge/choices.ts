/** Writes, for each contested row or field, the text that choosing our version is to give. */
import { BlockId } from '#shared/plan/ids.ts'
import type { Verdicts } from '#shared/plan/verdicts.ts'
import { type Conflict, createConflict } from '#shared/text/merge/merging/conflict.ts'
import { mapVersions } from '#shared/text/merge/node.ts'
import { canReplay, coverOf, isRight, keepsRemarks, type Merge } from './covers.ts'
import { mergeDecisions } from './decisions.ts'
import { findDeviations, hasOtherFaults } from './deviations.ts'
import { type Dispute, idsOfRow } from './disputes.ts'
import { follow } from './follow.ts'
import { locate } from './locate.ts'
import { replay } from './replay.ts'
import { revert, revertedIds } from './revert.ts'
import { patchBetween, rowConflict } from './rowConflicts.ts'
import { hasValueInSentence } from './rowEdits.ts'
import { hasOnlyFields, hasSentence } from './rows.ts'
import { withTimes } from './taskTimes.ts'
import { blockIn, type Version } from './version.ts'
import { type Contested, type Wanted, withOurs } from './wanted.ts'

type Start = { start: Version; rows: Wanted[] }

/** A text with our words in a row's lines, and the rows to write again there. */
function withOurLines(merge: Merge, version: Version, wanted: Wanted): Start & { ids: Set<string> } {
  const own = coverOf(merge, { ids: new Set(idsOfRow(wanted)) }, 'ours').ids
  const { ids, rows } = coverOf(
    merge,
    { ids: revertedIds(version.tree.body, merge.versions.ours.tree.body, own) },
    'ours',
  )
  // The base has the rows that only we deleted, which would otherwise be added somewhere else.
  const lacksRow = wanted.base && rows.some((row) => row !== wanted && row.base && row.model && !row.ours)
  const body = revert(version.tree.body, merge.versions[lacksRow ? 'base' : 'ours'].tree.body, ids)
  return { start: merge.versioner.withBody(version, body), rows, ids }
}

/** The texts in which our version of a contest may be written, the best first. */
function* startsOf(merge: Merge, version: Version, wanted: Wanted, contested: Contested): Generator<Start> {
  const line = { ids: new Set(idsOfRow(wanted)) }
  const ourLines = (): ReturnType<typeof withOurLines>[] =>
    canReplay(merge, line, 'theirs') ? [withOurLines(merge, version, wanted)] : []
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
function chosenText(
  merge: Merge,
  version: Version,
  wanted: Wanted,
  contested: Contested,
): { text: Version; all: Wanted[] } | undefined {
  const flipped = withOurs(wanted, contested)
  const all = merge.all.with(merge.all.indexOf(wanted), flipped)
  for (const { start, rows } of startsOf(merge, version, wanted, contested)) {
    const scope = new Set(rows.map((row) => (row === wanted ? flipped : row)))
    const result = replay(merge.versioner, start, all, scope, {
      keepsOrder: start === version && contested !== 'due',
    })
    const known = [...scope, ...findDeviations(merge.all, version).map((one) => one.wanted)]
    if (isRight(merge, result, all, scope) && !hasOtherFaults(all, result, known))
      return { text: result, all }
  }
  return undefined
}

/** `verdicts` are for words that only choosing our version gives, so that a dropped row comes back dropped. */
export type Contest = { conflict: Conflict; contested: Contested; verdicts: Verdicts }

/** The conflicts of these rows; undefined if one of them cannot be offered. */
export function contestsOf(merge: Merge, version: Version, rows: readonly Wanted[]): Contest[] | undefined {
  const contests: Contest[] = []
  const choices: Version[] = []
  // An item's words may be contested only because a goal among them is, so they come last.
  const open = rows
    .flatMap((wanted) => wanted.contested.map((contested) => ({ wanted, contested })))
    .sort((a, b) => Number(a.contested === 'what') - Number(b.contested === 'what'))
  for (const { wanted, contested } of open) {
    const hasOurWords = (text: Version): boolean => !!wanted.ours && hasSentence(text, wanted.ours)
    if (contested === 'what' && !hasOurWords(version) && choices.some(hasOurWords)) continue
    const row = locate(merge.all, version).get(wanted)
    // The writer would add their row anew, outside the paragraph in which they kept it.
    const home = wanted.model && blockIn(wanted.model.version).get(wanted.model.block)
    if (contested === 'row' && home && !home.cell && home.id !== row?.block) return undefined
    const { text: chosen, all = [] } = chosenText(merge, version, wanted, contested) ?? {}
    const patch = chosen && patchBetween(version.tree.body, chosen.tree.body)
    if (!patch) return undefined
    const timed = withTimes(patch, version, chosen, () => follow(version, chosen))
    if (contested === 'row') choices.push(chosen)
    const { verdicts = {} } = contested === 'row' && !row ? mergeDecisions({ ...merge, all }, chosen) : {}
    const added = Object.entries(verdicts).filter(([key]) => !(key in version.verdicts))
    const conflict = rowConflict(wanted, contested, row, timed)
    contests.push({ conflict, contested, verdicts: Object.fromEntries(added) })
  }
  return contests
}

/** The text with our words in a dispute's blocks, and with their uncontested values if those can be written there. */
function withOurBlocks(merge: Merge, version: Version, dispute: Dispute): Version {
  const { ids, rows } = coverOf(merge, dispute, 'ours')
  const ours = merge.versioner.withBody(
    version,
    revert(version.tree.body, merge.versions.ours.tree.body, ids),
  )
  if (dispute.mayBeProse || !keepsRemarks(merge, dispute, 'theirs')) return ours
  const all = merge.all.map((one) => (rows.includes(one) ? one.contested.reduce(withOurs, one) : one))
  const scope = new Set(all.filter((_, at) => rows.some((row) => row === merge.all[at])))
  const result = replay(merge.versioner, ours, all, scope)
  const known = [...scope, ...findDeviations(all, ours).map(({ wanted }) => wanted)]
  return isRight(merge, result, all, scope, { inAnyOrder: true }) && !hasOtherFaults(all, result, known)
    ? result
    : ours
}

/** One conflict for a dispute's blocks, whose card shows what each choice gives. None if both give the same. */
export function blockConflict(merge: Merge, version: Version, dispute: Dispute): Conflict[] {
  const chosen = withOurBlocks(merge, version, dispute)
  const patch = patchBetween(version.tree.body, chosen.tree.body)
  const isShown = (id: string): boolean =>
    dispute.ids.has(id) || blockIn(version).has(id) !== blockIn(chosen).has(id)
  const texts = mapVersions({ base: merge.versions.base, ours: chosen, theirs: version }, ({ text }) =>
    text.blocks.flatMap(({ id, text: words }) => (isShown(id) && words !== '' ? words : [])).join('\n'),
  )
  const block = version.text.blocks.find(({ id }) => dispute.ids.has(id))?.id
  const shown = block ?? BlockId.safeParse(patch?.after[0]).data ?? null
  return patch ? [createConflict({ kind: 'text', block: shown, patch, ...texts })] : []
}
