/**
 * The merge follows rows by their words and marks. So before it, each version's decisions are pinned to that version's
 * words, and after it the merged lines are recorded.
 */
import type { Decision } from '#shared/plan/decisions/decision.ts'
import {
  allAbout,
  changedSince,
  decidedBlocks,
  type Decisions,
  decisionsOf,
  filterDecisions,
  isSameDecision,
} from '#shared/plan/decisions/decisions.ts'
import { followedLines, isOfLine, lineKind, pinned } from '#shared/plan/decisions/lines.ts'
import { decisionAt, decisionsIn, withDecisions } from '#shared/text/decisions.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { entryMarksOf } from '#shared/reading/reader/decisions.ts'
import { sentencesIn } from '#shared/reading/reader/text.ts'
import { idsOf, mapVersions, opposite, sameValue, SIDES, type Versions } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { recordLines } from '../decisions/recordLines.ts'
import type { Step } from '../change/change.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { lineMark } from '../fields/blockText.ts'
import { locateRows } from './locate.ts'
import { idsOfLine } from './rows.ts'
import type { Versioner } from './version.ts'
import { idsOfRow, type Merge } from './wanted.ts'

const storedIn = ({ front }: Tree): Decisions => decisionsIn(front) ?? {}

function withOnly(tree: Tree, decisions: Decisions): Tree {
  const others = Object.entries(tree.front).filter(([key, value]) => !decisionAt(key, value))
  return { ...tree, front: withDecisions(Object.fromEntries(others), decisions) }
}

/** The row or sum that these are about is known only once the text is read. */
const needsText = (one: Decision): boolean => isOfLine(one) || one.about === 'words'

/** These decisions alone, as the reader applies them to a text. */
export const readDecisionsIn = (tree: Tree, decisions: Decisions, versioner: Versioner): Decisions =>
  Object.values(decisions).some(({ about }) => about === 'words')
    ? (versioner.shown(withOnly(tree, decisions)).front.decisions ?? {})
    : decisions

function hasRows({ sourceOf }: ReadText, block: string): boolean {
  const { goals = [], monthly = [] } = sourceOf(BlockId.parse(block))?.reading ?? {}
  return goals.length + monthly.length > 0
}

/** The marks that the reader extends over a retyped line. */
function lineMarks({ blocks, text }: ReadText): Step[] {
  return text.blocks.flatMap((block, at): Step[] => {
    const [mark] = block === blocks[at] || 'offsets' in block ? [] : entryMarksOf(block)
    if (mark?.key !== -1) return []
    const [kind, months] = [
      mark.as === 'goal' ? 'goal' : 'monthlyItem',
      mark.months.split(',').filter(Boolean),
    ] as const
    const span = { start: mark.from, end: mark.to }
    return [{ type: 'mark', block: block.id, ...lineMark(block.id, span, kind, months.map(Number)) }]
  })
}

const wordsIn = ({ blocks }: ReadText, block: string): string =>
  blocks.find(({ id }) => id === block)?.text ?? ''

/** The decisions that made a row of a line which the other side has reworded. That line was no row, so the merge could not follow it. */
function newRows(texts: Versions<ReadText>): Decisions {
  const lines = SIDES.flatMap((side) => {
    const other = texts[opposite(side)]
    const decided = followedLines(other.front.decisions)
    return allAbout('line', texts[side].front.decisions).filter(({ block, is }) => {
      if ((is !== 'goal' && is !== 'item') || decided.has(block) || hasRows(texts.base, block)) return false
      const [old, now] = [wordsIn(texts.base, block), wordsIn(other, block)]
      return now !== old && sentencesIn(now).length === sentencesIn(old).length
    })
  })
  return decisionsOf(lines)
}

/** If both sides recorded a line, it has the parts that either added. It is plain if either said so, until its rows show otherwise. */
function mergeRecord({ base, ours, theirs }: Versions<Decision | undefined>): Decision | undefined {
  if (isSameDecision(ours, base)) return theirs
  if (isSameDecision(theirs, base) || theirs === undefined) return ours
  if (ours?.about === 'line') return ours.is === 'plain' || !isInUse(theirs) ? ours : theirs
  if (ours?.about !== 'parts' || theirs.about !== 'parts') return theirs
  const old = base?.about === 'parts' ? base.parts : []
  const has = (list: typeof old, one: object): boolean => list.some((each) => sameValue(each, one))
  const kept = theirs.parts.filter((one) => has(ours.parts, one) || !has(old, one))
  return { ...theirs, parts: [...kept, ...ours.parts.filter((one) => !has(kept, one) && !has(old, one))] }
}

const isInUse = (one: Decision): boolean => one.about !== 'line' || one.is !== null

/** What is recorded of the lines. One that only they deleted may come back by a choice, and is then as we had it. */
function mergeRecords(stored: Versions<Decisions>, isDeletedByThem: (block: string) => boolean): Decisions {
  const all = Object.entries({ ...stored.theirs, ...stored.ours }).filter(([, one]) => isOfLine(one))
  return decisionsOf(
    all.flatMap(([key, one]) => {
      const versions = mapVersions(stored, (decisions) => decisions[key])
      return ('block' in one && isDeletedByThem(one.block) ? versions.ours : mergeRecord(versions)) ?? []
    }),
  )
}

type Pinned = Versions<Tree> & {
  /**
   * Records the lines of the merged text. With the `merge`, a line's decisions also follow a row to another line.
   * `keepsLines` is for a change without decisions, such as a suggestion: each line stays what it was.
   */
  record: (merged: Tree, options?: { merge?: Merge; keepsLines?: boolean }) => Tree
}

/** The three texts, with each line's decisions on its present words, and its kind as a mark. */
export function pinDecisions(trees: Versions<Tree>, versioner: Versioner): Pinned {
  const stored = mapVersions(trees, storedIn)
  if (!Object.values(stored).some((one) => Object.values(one).some(needsText)))
    return { ...trees, record: (merged) => merged }
  const texts = mapVersions(trees, versioner.shown)
  const shared = newRows(texts)
  // A decision is replaced but not deleted, so a side keeps those that the base's words had.
  const inherited = filterDecisions(texts.base.front.decisions, (_, key) => !(key in stored.base))
  const pin = (tree: Tree): Tree => {
    const text = versioner.shown({ ...tree, front: withDecisions(tree.front, shared) })
    // She may have decided about the base's words, and then retyped them.
    const stray = filterDecisions(changedSince(stored.base, text.front.decisions), needsText)
    const earlier = readDecisionsIn(
      trees.base,
      filterDecisions(stray, (one) => !isOfLine(one)),
      versioner,
    )
    const all = { ...inherited, ...earlier, ...text.front.decisions }
    const decisions = filterDecisions(all, (one) => !isOfLine(one))
    return { ...withOnly(tree, decisions), body: versioner.edited(tree.body, lineMarks(text)) }
  }
  const record: Pinned['record'] = (merged, { merge, keepsLines = false } = {}) => {
    const [decisions, text] = [storedIn(merged), versioner.shown(merged)]
    const gone = new Set<string>(trees.ours.body.flatMap(idsOf))
    for (const { id } of text.blocks) gone.delete(id)
    const before = {
      ...filterDecisions(decisions, ({ about }) => about !== 'question'),
      ...mergeRecords(stored, (block) => gone.has(block)),
    }
    // A restored line was in none of the texts, so its record stays as it is.
    const known = new Set<string>([trees.ours, trees.theirs].flatMap(({ body }) => body.flatMap(idsOf)))
    const blocks = new Set([...followedLines(before)].filter((id) => known.has(id)))
    // A plain line without a row has no decision that the merge could have followed.
    const isBare = (block: string): boolean =>
      SIDES.some((side) => lineKind(block, stored[side]) === 'plain' && !hasRows(texts[side], block))
    const plain = new Set(
      [...blocks].filter((id) => lineKind(id, before) === 'plain' && (keepsLines || isBare(id))),
    )
    const followed = new Set([...blocks, ...SIDES.flatMap((side) => [...followedLines(stored[side])])])
    for (const [wanted, row] of merge ? locateRows(merge.all, versioner.read(merged)) : [])
      if (idsOfRow(wanted).some((id) => followed.has(id))) for (const id of idsOfLine(row)) blocks.add(id)
    const changes = recordLines({
      text,
      stored: before,
      decisions,
      blocks,
      plain,
      hadMark: () => !keepsLines,
    })
    return withOnly(merged, { ...before, ...changes })
  }
  return { ...mapVersions(trees, pin), record }
}

/** Records the lines in which a conflict's choice has decided a sum or a row. */
export function recordChoice(before: Tree, after: Tree, versioner: Versioner): Decisions {
  const stored = storedIn(after)
  const chosen = filterDecisions(
    changedSince(storedIn(before), stored),
    ({ about }) => about === 'sum' || about === 'row',
  )
  const blocks = decidedBlocks(chosen)
  if (blocks.size === 0) return {}
  const text = versioner.shown(after)
  return recordLines({ text, stored, decisions: { ...pinned(text.front.decisions), ...chosen }, blocks })
}
