/** Compares the facts of two whole texts, so that it does not matter where a sentence is. */
import type * as Y from 'yjs'
import { similarity } from '#shared/plan/compare/similarity.ts'
import { type Fact, type FactWarning, readWarnings, warningId } from '#shared/text/factWarnings.ts'
import { type Node, textOf } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import { splitNumber } from '../review/newBlocks.ts'
import { factsIn, type LocatedFact, hasHonour, isSameCount, statesFact } from './facts.ts'
import type { Sources } from './sources.ts'

/** Clauses this alike tell of the same thing. */
const SAME_CLAUSE = 0.3
const MISPLACED = 0.6
/** A clause with so many other characters names its work, unlike 42人参加. */
const NAMING_LENGTH = 8

/** A monthly item states its month, and a table's row is one clause. Images state nothing. */
function wordsOf(node: Node): string {
  const { months } = node.attrs
  if (node.children.length > 0)
    return node.children.map(wordsOf).join(node.type === NODES.tableRow ? '｜' : '\n')
  if (node.runs.length === 0) return ''
  return typeof months === 'string'
    ? months.replace(/(\d+),?/gu, '$1月 ') + splitNumber(textOf(node))[1]
    : textOf(node)
}
export const textOfNodes = (nodes: readonly Node[]): string => nodes.map(wordsOf).join('\n')

/** The facts of `all` that `others` does not have in the same words, counting repeats. */
function without(all: readonly LocatedFact[], others: readonly LocatedFact[]): LocatedFact[] {
  const left = Map.groupBy(others, ({ slot, key }) => slot + key)
  return all.filter(({ slot, key }) => !left.get(slot + key)?.pop())
}

// A fact that is alone in its clause, as in 3月，…, has no words to be known by.
const hasWords = ({ slot }: LocatedFact): boolean => !/^\w+ \d+ □$/u.test(slot)
const isNaming = ({ clause, text }: LocatedFact): boolean => clause.length - text.length >= NAMING_LENGTH
const alike = (a: LocatedFact, b: LocatedFact): number =>
  similarity(a.clause.replace(a.text, ''), b.clause.replace(b.text, ''))

/** Takes the best pairs out of both sets, so that a changed fact gives one warning, not two. */
function pairUp(
  gone: Set<LocatedFact>,
  come: Set<LocatedFact>,
  score: (a: LocatedFact, b: LocatedFact) => number,
): FactWarning[] {
  return [...come].flatMap((after) => {
    const [before] = [...gone]
      .filter((one) => score(one, after) >= SAME_CLAUSE)
      .sort((a, b) => score(b, after) - score(a, after))
    if (before === undefined) return []
    gone.delete(before)
    come.delete(after)
    return isSameCount(before, after) ? [] : { before, after }
  })
}

/** A plan has no reports to tell whose a figure is, so its own clauses do. */
function changedInPlace(
  old: LocatedFact[],
  gone: Set<LocatedFact>,
  come: Set<LocatedFact>,
  isSure: (fact: LocatedFact) => boolean,
): FactWarning[] {
  const sameKey = Map.groupBy(old, ({ key }) => key)
  return [
    ...pairUp(gone, come, (a, b) => Number(a.slot === b.slot && (hasWords(a) || isSure(b)))),
    // A known figure is misplaced if its clause is much more like another figure's than like its own.
    ...pairUp(gone, come, (a, b) => {
      const own = sameKey.get(b.key) ?? []
      if (own.length === 0 || a.key === b.key || a.kind !== b.kind || alike(a, b) < MISPLACED) return 0
      return alike(a, b) - Math.max(...own.map((one) => alike(one, b)))
    }),
  ]
}

const unitOf = ({ key }: LocatedFact): string => key.replace(/[\d.≤≥]/gu, '')
const mayReplace = (a: LocatedFact, b: LocatedFact): boolean =>
  a.kind === b.kind && (a.kind !== 'figure' || unitOf(a) === unitOf(b) || !unitOf(a) || !unitOf(b))

/**
 * Without `sources`, the text's own words are all that is known. With them, a misplaced figure is a doubt and
 * a new name is shaded, so neither is a warning.
 */
export function checkFacts(
  before: string,
  after: string,
  people: readonly string[],
  sources: Sources | null,
): FactWarning[] {
  const [old, now] = [factsIn(before, people), factsIn(after, people)]
  const [isKnown, isStill] = [statesFact(sources ? `${before}\n${sources.known}` : before), statesFact(after)]
  // The plan may aim at an honour, which is not winning it.
  const isWon = hasHonour(
    [sources?.claims, ...old.flatMap(({ kind, text }) => (kind === 'honour' ? text : []))].join('\n'),
  )
  const isNew = (fact: LocatedFact): boolean => {
    if (fact.isArticle || (sources && fact.kind === 'name')) return false
    return !(fact.kind === 'honour' ? isWon(fact.key) : isKnown(fact))
  }
  const isLost = (fact: LocatedFact): boolean =>
    !fact.isArticle && !isStill({ ...fact, key: fact.key.replace(/[≤≥]$/u, '') })

  const gone = new Set(without(old, now))
  const come = new Set(without(now, old))
  const isReplaced = (a: LocatedFact, b: LocatedFact): boolean =>
    a.slot === b.slot &&
    mayReplace(a, b) &&
    (hasWords(a) ? isNaming(a) || isLost(a) || isNew(b) : isLost(a) && isNew(b))
  const inPlace = sources
    ? pairUp(gone, come, (a, b) => Number(isReplaced(a, b)))
    : changedInPlace(old, gone, come, (fact) => isNew(fact) || now.length === old.length)
  for (const fact of come) if (!isNew(fact)) come.delete(fact)
  for (const fact of gone) if (!isLost(fact)) gone.delete(fact)
  const changed = pairUp(gone, come, (a, b) => (mayReplace(a, b) ? similarity(a.clause, b.clause) : 0))
  const leftOut = sources?.leftOut(before, after, [...gone]) ?? [...gone]
  const warnings = [
    ...inPlace,
    ...changed,
    ...[...come].map((fact) => ({ after: fact })),
    ...leftOut.map((fact) => ({ before: fact })),
  ]
  return [...new Map(warnings.map((one) => [warningId(one), one])).values()]
}

/** The warnings that a text still deserves: correcting it settles them too. */
export function stillOpen(warnings: readonly FactWarning[], text: string): FactWarning[] {
  const has = statesFact(text)
  const isBack = (fact: Fact | undefined, other: Fact): boolean =>
    fact !== undefined && text.includes(fact.clause) && !text.includes(other.clause)
  return warnings.filter(({ before, after }) =>
    after ? has(after) && !isBack(before, after) : before && !has(before),
  )
}

export function openWarnings(doc: Y.Doc): FactWarning[] {
  const stored = readWarnings(doc)
  return stored.length === 0 ? [] : stillOpen(stored, textOfNodes(readTree(doc).body))
}
