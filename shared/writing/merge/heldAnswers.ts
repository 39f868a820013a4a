/**
 * The merge follows verdicts from row to row by their words. So the lines' answers become such verdicts before it, and
 * are tied to the merged lines after it.
 */
import { answersByBlock, isHeldKey, isResolvedKey } from '#shared/plan/answers.ts'
import { blockOfKey, isAskedKey, type Verdicts } from '#shared/plan/verdicts.ts'
import { idsOf, type Versions } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { isVerdictKey, verdictsIn, withVerdicts } from '#shared/text/verdicts.ts'
import { holdAnswers, pickVerdicts, wordVerdicts } from '../answers/hold.ts'
import type { ReadText } from '../workingCopy.ts'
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

/** The verdicts that a text's answers give to its present words. */
function givenBy(tree: Tree, versioner: Versioner): Verdicts {
  const stored = verdictsOf(tree)
  const all = versioner.shown(tree).front.verdicts ?? {}
  return pickVerdicts(all, (key) => all[key] !== stored[key])
}

type Opened = Versions<Tree> & {
  /** Ties the answers to the lines of the merged text. With the `merge`, they also follow a row to another line. */
  close: (merged: Tree, merge?: Merge) => Tree
}

/** The three texts with verdicts in place of their lines' answers. */
export function openAnswers(trees: Versions<Tree>, versioner: Versioner): Opened {
  if (!Object.values(trees).some(hasHeldAnswers)) return { ...trees, close: (merged) => merged }
  const [base, ours, theirs] = [verdictsOf(trees.base), verdictsOf(trees.ours), verdictsOf(trees.theirs)]
  const given = new Map(Object.values(trees).map((tree) => [tree, givenBy(tree, versioner)]))
  // No verdict is ever deleted, so a side keeps those that the base's words had.
  const open = (tree: Tree): Tree =>
    withOnly(tree, { ...given.get(trees.base), ...wordVerdicts(verdictsOf(tree)), ...given.get(tree) })
  const held = pickVerdicts(
    { ...theirs, ...pickVerdicts(ours, (key) => ours[key] !== base[key]) },
    // An undo is a merge in which our side lacks a verdict.
    (key) => isResolvedKey(key) && (key in ours || !(key in base)),
  )
  /** A line that only they deleted may come back by a choice. It then has our answers, and none that they gave it first. */
  const asOursHadThem = ({ blocks }: ReadText): Verdicts => {
    const gone = new Set<string>(trees.ours.body.flatMap(idsOf))
    for (const { id } of blocks) gone.delete(id)
    const keys = Object.keys(held).filter((key) => gone.has(blockOfKey(key)))
    return Object.fromEntries(keys.map((key) => [key, ours[key] ?? 'wrong']))
  }
  const close: Opened['close'] = (merged, merge) => {
    const verdicts = pickVerdicts(verdictsOf(merged), (key) => !isAskedKey(key))
    const text = versioner.shown(merged)
    const stored = { ...verdicts, ...held, ...asOursHadThem(text) }
    const blocks = new Set(answersByBlock(stored).keys())
    const answered = new Set([...blocks, ...[ours, theirs].flatMap((one) => [...answersByBlock(one).keys()])])
    for (const [wanted, row] of merge ? locate(merge.all, versioner.read(merged)) : [])
      if (idsOfRow(wanted).some((id) => answered.has(id))) for (const id of idsOfLine(row)) blocks.add(id)
    const changes = holdAnswers({ text, stored, verdicts, blocks })
    const isGiven = (key: string): boolean =>
      !(key in ours || key in theirs) &&
      blocks.has(blockOfKey(key)) &&
      [...given.values()].some((one) => one[key] === verdicts[key])
    return withOnly(merged, { ...pickVerdicts(stored, (key) => isHeldKey(key) || !isGiven(key)), ...changes })
  }
  return { base: open(trees.base), ours: open(trees.ours), theirs: open(trees.theirs), close }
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
