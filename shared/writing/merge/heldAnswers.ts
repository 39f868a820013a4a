/**
 * The merge follows verdicts and marks from row to row by their words. So the lines' answers become those before it, and
 * are tied to the merged lines after it.
 */
import { answersByBlock, hasAnswer, isHeldKey, lineKey } from '#shared/plan/decisions/answers.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { blockOfKey, isAskedKey, type Verdicts } from '#shared/plan/decisions/verdicts.ts'
import { entryMarksOf } from '#shared/reading/reader/answers.ts'
import { sentencesIn } from '#shared/reading/reader/text.ts'
import { idsOf, mapVersions, opposite, SIDES, type Versions } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { isVerdictKey, verdictsIn, withVerdicts } from '#shared/text/verdicts.ts'
import { holdAnswers, pickVerdicts, wordVerdicts } from '../answers/hold.ts'
import type { Step } from '../change/change.ts'
import { lineMark } from '../fields/blockText.ts'
import type { ReadText } from '../change/workingCopy.ts'
import { locate } from './locate.ts'
import { idsOfLine } from './rows.ts'
import type { Versioner } from './version.ts'
import { idsOfRow, type Merge } from './wanted.ts'

const verdictsOf = ({ front }: Tree): Verdicts => verdictsIn(Object.entries(front)) ?? {}

function withOnly(tree: Tree, verdicts: Verdicts): Tree {
  const others = Object.entries(tree.front).filter(
    ([key]) => !isVerdictKey(key) || !verdictsIn([[key, tree.front[key]]]),
  )
  return { ...tree, front: withVerdicts(Object.fromEntries(others), verdicts) }
}

const hasHeldAnswers = (tree: Tree): boolean => Object.keys(tree.front).some(isHeldKey)

/** A section's answer needs no following, so it stays in the text throughout. */
const isOfLine = (key: string): boolean => isHeldKey(key) && !key.endsWith(lineKey('', 'costs'))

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

/** The answers that made a row of a line which the other side has reworded. That line was no row, so the merge could not follow it. */
function newRows(texts: Versions<ReadText>): Verdicts {
  const keys = SIDES.flatMap((side) => {
    const [{ verdicts = {} }, other] = [texts[side].front, texts[opposite(side)]]
    const answered = answersByBlock(other.front.verdicts)
    return [...answersByBlock(verdicts).keys()].flatMap((block) => {
      const kind = (['goal', 'item'] as const).find((one) => hasAnswer(verdicts, block, one))
      if (kind === undefined || answered.has(block) || hasRows(texts.base, block)) return []
      const [old, now] = [wordsIn(texts.base, block), wordsIn(other, block)]
      return now !== old && sentencesIn(now).length === sentencesIn(old).length ? lineKey(block, kind) : []
    })
  })
  return Object.fromEntries(keys.map((key) => [key, 'right']))
}

type Opened = Versions<Tree> & {
  /**
   * Ties the answers to the lines of the merged text. With the `merge`, they also follow a row to another line.
   * `keepsLines` is for a change that knows no answers, such as a suggestion: each line stays what it was.
   */
  close: (merged: Tree, options?: { merge?: Merge; keepsLines?: boolean }) => Tree
}

/** The three texts with verdicts and marks in place of their lines' answers. */
export function openAnswers(trees: Versions<Tree>, versioner: Versioner): Opened {
  if (!Object.values(trees).some(hasHeldAnswers)) return { ...trees, close: (merged) => merged }
  const { base, ours, theirs } = mapVersions(trees, verdictsOf)
  const texts = mapVersions(trees, versioner.shown)
  const shared = newRows(texts)
  // No verdict is ever deleted, so a side keeps those that the base's words had.
  const inherited = pickVerdicts(texts.base.front.verdicts, (key) => !(key in base))
  const opened = mapVersions(trees, (tree): Tree => {
    const text = versioner.shown({ ...tree, front: withVerdicts(tree.front, shared) })
    const verdicts = pickVerdicts({ ...inherited, ...text.front.verdicts }, (key) => !isOfLine(key))
    return { ...withOnly(tree, verdicts), body: versioner.edited(tree.body, lineMarks(text)) }
  })
  const held = pickVerdicts(
    { ...theirs, ...pickVerdicts(ours, (key) => ours[key] !== base[key]) },
    // An undo is a merge in which our side lacks a verdict.
    (key) => isOfLine(key) && (key in ours || !(key in base)),
  )
  /** A line that only they deleted may come back by a choice. It then has our answers, and none that they gave it first. */
  const asOursHadThem = ({ blocks }: ReadText): Verdicts => {
    const gone = new Set<string>(trees.ours.body.flatMap(idsOf))
    for (const { id } of blocks) gone.delete(id)
    const keys = Object.keys(held).filter((key) => gone.has(blockOfKey(key)))
    return Object.fromEntries(keys.map((key) => [key, ours[key] ?? 'wrong']))
  }
  const close: Opened['close'] = (merged, { merge, keepsLines = false } = {}) => {
    const [verdicts, text] = [verdictsOf(merged), versioner.shown(merged)]
    const stored = { ...pickVerdicts(verdicts, (key) => !isAskedKey(key)), ...held, ...asOursHadThem(text) }
    // A restored line was in none of the texts, so its answers stay as they are stored.
    const known = new Set<string>([trees.ours, trees.theirs].flatMap(({ body }) => body.flatMap(idsOf)))
    const blocks = new Set([...answersByBlock(stored).keys()].filter((id) => known.has(id)))
    // A plain line without a row has no verdict that the merge could have followed.
    const isBare = (block: string): boolean =>
      SIDES.some((side) => hasAnswer({ ours, theirs }[side], block, 'plain') && !hasRows(texts[side], block))
    const plain = new Set(
      [...blocks].filter((id) => hasAnswer(stored, id, 'plain') && (keepsLines || isBare(id))),
    )
    const answered = new Set([...blocks, ...[ours, theirs].flatMap((one) => [...answersByBlock(one).keys()])])
    for (const [wanted, row] of merge ? locate(merge.all, versioner.read(merged)) : [])
      if (idsOfRow(wanted).some((id) => answered.has(id))) for (const id of idsOfLine(row)) blocks.add(id)
    const changes = holdAnswers({ text, stored, verdicts, blocks, plain, hadMark: () => !keepsLines })
    return withOnly(merged, { ...stored, ...changes })
  }
  return { ...opened, close }
}

/** Ties to their lines the verdicts that a conflict's choice has changed, where those lines have answers. */
export function heldByChoice(before: Tree, after: Tree, versioner: Versioner): Verdicts {
  const [old, stored] = [verdictsOf(before), verdictsOf(after)]
  const held = answersByBlock(stored)
  const chosen = pickVerdicts(stored, (key) => stored[key] !== old[key] && held.has(blockOfKey(key)))
  const blocks = new Set(Object.keys(chosen).map(blockOfKey))
  if (blocks.size === 0) return {}
  const text = versioner.shown(after)
  return holdAnswers({ text, stored, verdicts: { ...wordVerdicts(text.front.verdicts), ...chosen }, blocks })
}
