/** Makes the conflicts of rows. Each stores the change that gives our version, which is written and checked here. */
import { BlockId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { setDecision, type Decisions, decisionsOf, hasDecisions } from '#shared/plan/decisions/decisions.ts'
import { decidedRole, rowDecision, rowState, sumDecision } from '#shared/plan/decisions/parts.ts'
import { renameDecision } from '#shared/plan/decisions/renames.ts'
import { quoteSpan, sentenceAround } from '#shared/reading/reader/entries.ts'
import { matchRows } from '#shared/reading/reader/matchRows.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { type Conflict, createConflict } from '#shared/text/merge/merging/conflict.ts'
import { mapVersions } from '#shared/text/merge/node.ts'
import { type PlacedSum, sumsOfBlock, sumsOfPlan } from '../costs/sums.ts'
import { mergeDecisions } from './decisions.ts'
import { withDerived } from './derived.ts'
import { type Cover, coverOf, type Dispute } from './disputes.ts'
import { matchingRowsIn, notedTitle } from './follow.ts'
import { locateRows } from './locate.ts'
import { listsWith } from './order.ts'
import { patchBetween } from './patchBetween.ts'
import { replayRows } from './replay.ts'
import { isFaithful } from './replayChecks.ts'
import { blockIdsOf, revert } from './revert.ts'
import { hasValueInSentence, isDropped } from './rowEdits.ts'
import {
  describeRow,
  versionLineOf,
  type VersionedRow,
  rowsOfBlock,
  sentenceIn,
  sumsInVersion,
  fieldWordsIn,
  wordsOfLine,
} from './rows.ts'
import { withTasks } from './tasksInCells.ts'
import { withTimes } from './taskTimes.ts'
import { blocksByIdIn, shownText, type Version } from './version.ts'
import { type Contested, idsOfRow, type Merge, rowsOfLineage, type WantedRow, withOurs } from './wanted.ts'
import { isProseDispute } from './ways.ts'

export type ContestedChoice = { conflict: Conflict; contested: Contested }

const withOurBlocks = ({ versioner, versions }: Merge, version: Version, { ids }: Cover): Version =>
  versioner.withBody(version, revert(version.tree.body, versions.ours.tree.body, ids))

/** Replays a cover's rows on `start`; undefined if the result is not faithful. Its 合计 is left for Use mine to work out. */
function rewritten(
  merge: Merge,
  before: Version,
  start: Version,
  cover: Cover,
  words: string,
): Version | undefined {
  const result = replayRows(merge, start, cover.rows)
  return isFaithful(merge, withDerived(merge, result).version, cover, { before, words }) ? result : undefined
}

/**
 * The decisions of a choice. Use mine takes no others for ours, so they repeat what we decided about its rows: a note
 * that we deleted 踏青, or our dropping 歌会. Without the note, our new task in that place would pass for 踏青.
 */
function decisionsFor(won: Merge, chosen: Version, rows: readonly WantedRow[]): Pick<Conflict, 'decisions'> {
  const { decisions } = mergeDecisions(won, chosen)
  for (const wanted of rows) {
    const { ours, theirs, model, isDeleted, contested } = wanted
    if (theirs && isDeleted && !model) setDecision(decisions, renameDecision(notedTitle(theirs), ''))
    const row = contested.includes('row') && isDropped(ours) && locateRows(won.all, chosen).get(wanted)
    if (row && row.entry && isDropped(row) && !rowState(row.entry, decisions))
      setDecision(decisions, rowDecision(row.entry, 'dropped'))
  }
  return hasDecisions(decisions) ? { decisions: Object.values(decisions) } : {}
}

function describe(row: VersionedRow | undefined, contested: Contested): string {
  if (row === undefined) return ''
  if (contested === 'row') return describeRow(row)
  return contested === 'what' ? sentenceIn(row).words : fieldWordsIn(row, contested)
}

/** A row's line, without the other sentences of a paragraph. */
function ownWords(row: VersionedRow): string {
  const { version, block, entry } = row
  const [own, other] = versionLineOf(version, block)
  if (!entry || !own || other) return wordsOfLine(row)
  const { start, end } = sentenceAround(own.text, quoteSpan(entry))
  return rowsOfBlock(version, block).length > 1 ? own.text.slice(start, end) : wordsOfLine(row)
}

/** The text if we win one contest. A deleted row, or a sum that we typed in its sentence, returns in our own words if it can. */
function chosenText(
  won: Merge,
  version: Version,
  wanted: WantedRow,
  contested: Contested,
): Version | undefined {
  const ids = new Set(idsOfRow(wanted))
  const cover = coverOf(won, coverOf(won, ids).ids, version)
  // A choice may remove only the words that its card shows, and bring back only the row's own sentence.
  const wholeRow = (row: VersionedRow): string => (row === wanted.theirs ? describeRow(row) : ownWords(row))
  const words = rowsOfLineage(wanted)
    .map((row) => sentenceIn(row).words + (contested === 'row' ? wholeRow(row) : ''))
    .join()
  const inTheirWords = (): Version | undefined => rewritten(won, version, version, cover, words)
  const inOurWords = (): Version | undefined =>
    rewritten(won, version, withOurBlocks(won, version, cover), cover, words)
  const prefersOurs = contested === 'row' ? !!wanted.ours : hasValueInSentence(wanted, contested)
  return prefersOurs ? (inOurWords() ?? inTheirWords()) : (inTheirWords() ?? inOurWords())
}

function contestChoice(
  merge: Merge,
  version: Version,
  wanted: WantedRow,
  contested: Contested,
): ContestedChoice | undefined {
  const {
    rows: [own = wanted],
    ...won
  } = withOurs(merge, [wanted], contested)
  const chosen = chosenText(won, version, own, contested)
  const change = chosen && patchBetween(version.tree.body, chosen.tree.body)
  if (!change) return undefined
  const [row, { ours }] = [locateRows(merge.all, version).get(wanted), wanted]
  const timed = withTimes(change, version, chosen, () => matchingRowsIn(version, chosen))
  const renamed = new Map(row && ours && contested === 'what' ? [[row, ours]] : [])
  const conflict = createConflict({
    kind: 'text',
    block: (row ?? ours)?.block ?? null,
    patch: row ? withTasks(timed, version, renamed) : timed,
    ...mapVersions(wanted, (one) => describe(one, contested)),
    ...(contested === 'row' && ours && decisionsFor(won, chosen, [own])),
  })
  return { conflict, contested }
}

/** One conflict for each contest of these rows, such as 500元 or 800元. Undefined if one of them cannot be written. */
export function contestChoices(
  merge: Merge,
  version: Version,
  { rows }: Cover,
): ContestedChoice[] | undefined {
  const choices = rows.flatMap((wanted) =>
    wanted.contested.map((one) => contestChoice(merge, version, wanted, one)),
  )
  return choices.every((choice) => choice !== undefined) ? choices : undefined
}

/**
 * One conflict for a dispute's blocks, or none if both versions are the same. Our version also gets the values that only
 * they changed, where those can be written. The card shows both texts whole, and so whatever a choice loses.
 */
export function blockChoice(merge: Merge, version: Version, dispute: Dispute): ContestedChoice[] {
  const { ids, cover, deviations } = dispute
  const { rows, ...won } = withOurs(merge, cover.rows)
  const own = withOurBlocks(merge, version, cover)
  // Here it is our words that a replay must keep, so the sides change places.
  const { base, ours, theirs } = merge.versions
  const swapped = { ...won, versions: { base, ours: theirs, theirs: ours } }
  const chosen =
    (!isProseDispute(dispute, merge) && rewritten(swapped, own, own, { ...cover, rows }, '')) || own
  const patch = patchBetween(version.tree.body, chosen.tree.body)
  if (patch === null) return []
  // Two orders of a list can only be compared with all of its rows in view.
  const misplaced = deviations.flatMap(({ wanted, what }) => (what === 'order' ? wanted : []))
  const shown = new Set([...ids, ...listsWith(merge.all, misplaced).flatMap(idsOfRow)])
  const isShown = (id: string): boolean =>
    shown.has(id) || blocksByIdIn(version).get(id)?.text !== blocksByIdIn(chosen).get(id)?.text
  const texts = mapVersions({ base, ours: chosen, theirs: version }, ({ text }) =>
    text.blocks.flatMap(({ id, text: words }) => (isShown(id) && words !== '' ? words : [])).join('\n'),
  )
  const block =
    version.text.blocks.find(({ id }) => ids.has(id))?.id ?? BlockId.safeParse(patch.after[0]).data
  const conflict = createConflict({
    kind: 'text',
    block: block ?? null,
    patch,
    ...texts,
    ...decisionsFor(won, chosen, rows),
  })
  const [contested = 'what'] = rows.flatMap((wanted) => wanted.contested)
  return [{ conflict, contested }]
}

const namesakeIn = (version: Version, { block, title }: Sum): PlacedSum | undefined =>
  sumsOfBlock(shownText(version), block).find(({ sum }) => sum.title === title)

/**
 * Gives each sum that a choice brings back the role that it had for us, where the reader would not. It counts
 * 奖杯：4人×12元=48元 beside a second sum only while the total agrees, and the total adds up only what counts.
 */
export function withOurRoles({ versioner, versions }: Merge, version: Version, conflict: Conflict): Conflict {
  const [{ patch }, decisions] = [conflict, decisionsOf(conflict.decisions ?? [])]
  const blocks = patch.to.flatMap(blockIdsOf)
  const isDismissed = (sum: Sum): boolean => decidedRole(sum, versions.ours.decisions) === 'leftOut'
  const sums = sumsOfPlan(shownText(versions.ours)).filter(
    ({ sum, role }) =>
      blocks.includes(sum.block) && (role === 'cost' || isDismissed(sum)) && !namesakeIn(version, sum),
  )
  const result = sums.length > 0 && applyChanges([patch], version.tree.body)
  if (!result || !('body' in result)) return conflict
  const chosen = versioner.apply(versioner.withBody(version, result.body), { steps: [], decisions })
  // A sum whose title only changes with the choice keeps today's role.
  const kept = [...matchRows(sumsInVersion(version), sumsInVersion(chosen))].flatMap(([now, old]) =>
    now.block === old.block ? now.sum.sum : [],
  )
  const roles: Decisions = {}
  for (const { sum, role } of sums) {
    if (kept.some(({ block, title }) => block === sum.block && title === sum.title)) continue
    const isUncounted = role === 'cost' && namesakeIn(chosen, sum)?.role === 'leftOut'
    if (isUncounted && !decidedRole(sum, chosen.decisions)) setDecision(roles, sumDecision(sum, 'counted'))
    if (isDismissed(sum)) setDecision(roles, sumDecision(sum, 'leftOut'))
  }
  return hasDecisions(roles)
    ? { ...conflict, decisions: Object.values({ ...decisions, ...roles }) }
    : conflict
}
