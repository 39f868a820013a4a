import type * as Y from 'yjs'
import type { Decision } from '#shared/plan/decisions/decision.ts'
import {
  allAbout,
  type Decisions,
  decisionsOf,
  decisionKey,
  printDecision,
} from '#shared/plan/decisions/decisions.ts'
import { sumDecision } from '#shared/plan/decisions/parts.ts'
import { frontKeyOf } from '#shared/text/decisionKeys.ts'
import { decisionAt, withDecisions, writeDecisions } from '#shared/text/decisions.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { copyValues } from '#shared/text/merge/attributes.ts'
import { type Conflict, describeValue } from '#shared/text/merge/merging/conflict.ts'
import type { Side } from '#shared/text/merge/node.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { applyToPlan, type PlanChange } from './applyToPlan.ts'
import { readDecisionsIn, recordChoice } from './lineDecisions.ts'
import { Versioner } from './version.ts'
import { contestedDecision, isAboutSum, sumChoiceOf } from './sumChoice.ts'

/** `changed`: the words were edited since, which `force` overrides. `missing`: they are gone. Neither writes anything. */
export type ChoiceResult = PlanChange['outcome']

/** The decisions that go with our version, as they apply to its words. */
function decisionsWith(tree: Tree, { patch, decisions = [] }: Conflict): Decisions {
  const [own, versioner] = [decisionsOf(decisions), new Versioner('')]
  if (allAbout('words', own).length === 0) return own
  const words = applyChanges([patch], tree.body, tree.front)
  const body = 'body' in words ? words.body : (words.forced ?? tree.body)
  return { ...readDecisionsIn(tree, own, versioner), ...readDecisionsIn({ ...tree, body }, own, versioner) }
}

const print = (one: Decision | undefined): string => (one ? printDecision(one) : '')

/** The key of `front` that a conflict is about and its versions, as they apply to the text. */
function frontVersions(tree: Tree, field: string, conflict: Conflict): Record<Side | 'key' | 'now', string> {
  const { ours, theirs } = conflict
  const contested = contestedDecision(conflict)
  if (contested === undefined)
    return { key: field, ours, theirs, now: describeValue(tree.front[field] ?? undefined) }
  const versioner = new Versioner('')
  const read = (one: Decision | undefined): Decision | undefined =>
    one && Object.values(readDecisionsIn(tree, decisionsOf([one]), versioner))[0]

  const subject = read(contested) ?? contested
  return {
    key: frontKeyOf(subject),
    ours: print(read(decisionAt(field, ours))),
    theirs: print(read(decisionAt(field, theirs))),
    now: print(versioner.shown(tree).front.decisions?.[decisionKey(subject)]),
  }
}

function applyToFront(doc: Y.Doc, field: string, conflict: Conflict, force: boolean): ChoiceResult {
  const tree = readTree(doc)
  const { key, ours, theirs, now } = frontVersions(tree, field, conflict)
  if (now === ours) return 'unchanged'
  if ((now !== theirs || conflict.patch.isContested) && !force) return 'changed'
  const front = copyValues(tree.front, ours === '' ? {} : { [key]: ours }, [key])
  writeTree(doc, { ...tree, front: withDecisions(front, decisionsWith(tree, conflict)) })
  return 'applied'
}

function applyToSum(doc: Y.Doc, conflict: Conflict): ChoiceResult {
  const choice = sumChoiceOf(readTree(doc), conflict)
  if (choice === null) return 'missing'
  if (choice.ours === choice.theirs) return 'unchanged'
  doc.transact(() => writeDecisions(doc, decisionsOf([sumDecision(choice.sum, choice.ours)])))
  return 'applied'
}

/** What a conflict's patch makes of the text. */
export const applyOurPatch = (tree: Tree, conflict: Conflict): PlanChange =>
  applyToPlan([conflict.patch], tree, {
    decisions: decisionsWith(tree, conflict),
    isPhrase: conflict.before + conflict.after !== '',
  })

function applyOurs(doc: Y.Doc, conflict: Conflict, force: boolean): ChoiceResult {
  if (isAboutSum(conflict)) return applyToSum(doc, conflict)
  if (conflict.kind === 'front' && conflict.field !== null)
    return applyToFront(doc, conflict.field, conflict, force)
  const decisions = decisionsWith(readTree(doc), conflict)
  const result = applyOurPatch(readTree(doc), conflict)
  if (result.outcome === 'unchanged') return result.outcome
  const tree = 'tree' in result ? result.tree : result.forced
  if (tree === null) return 'missing'
  if ('forced' in result && !force) return 'changed'
  writeTree(doc, { ...tree, front: withDecisions(tree.front, decisions) })
  return 'applied'
}

/** Applies one version of a conflict to the current text. `force` overwrites later edits to the same words. */
export function applyChoice(
  doc: Y.Doc,
  conflict: Conflict,
  choice: Side,
  { force = false } = {},
): ChoiceResult {
  if (choice === 'theirs') return 'unchanged'
  const before = readTree(doc)
  const outcome = applyOurs(doc, conflict, force)
  if (outcome === 'applied')
    doc.transact(() => writeDecisions(doc, recordChoice(before, readTree(doc), new Versioner(''))))
  return outcome
}
