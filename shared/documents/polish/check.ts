/** Compares the facts of two whole texts, so that it does not matter where a sentence is. */
import type * as Y from 'yjs'
import type { Entered } from '#shared/record/progress/factSheet.ts'
import { type Fact, type FactWarning, readWarnings, warningId } from '#shared/text/factWarnings.ts'
import { at, type Node, textOf } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import { similarity } from '../review/align.ts'
import { splitNumber } from '../review/lineUnits.ts'
import { bare, factsIn, type Found, states } from './facts.ts'

/** Clauses this alike tell of the same thing. */
const SAME_CLAUSE = 0.3
const MISPLACED = 0.6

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

const workOf = (text: string): Fact => ({ kind: 'work', text, key: text, clause: text })

/** The facts of `all` that `others` does not have in the same words, counting repeats. */
function without(all: readonly Found[], others: readonly Found[]): Found[] {
  const left = Map.groupBy(others, ({ slot, key }) => slot + key)
  return all.filter(({ slot, key }) => !left.get(slot + key)?.pop())
}

// A fact that is alone in its clause, as in 3月，…, has no words to be known by.
const hasWords = ({ slot }: Found): boolean => !/^\w+ \d+ □$/u.test(slot)
const alike = (a: Found, b: Found): number =>
  similarity(a.clause.replace(a.text, ''), b.clause.replace(b.text, ''))

/** `entered` is null for a plan, whose own text is all that was entered. A changed fact gives one warning, not two. */
export function checkFacts(
  before: string,
  after: string,
  people: readonly string[],
  entered: Entered | null,
): FactWarning[] {
  const [old, now] = [factsIn(before, people), factsIn(after, people)]
  const { sheet = [], plan = '', claims = '', titles = [] } = entered ?? {}
  const isKnown = states([before, plan, claims, ...sheet].join('\n'))
  const isStill = states(after)
  // The plan may aim at an honour, which is not winning it.
  const honours = bare(
    [claims, ...old.flatMap(({ kind, text }) => (kind === 'honour' ? text : []))].join('|'),
  )
  const isNew = (fact: Found): boolean =>
    !fact.isArticle && !(fact.kind === 'honour' ? honours.includes(fact.key) : isKnown(fact))
  const isLost = (fact: Found): boolean =>
    !fact.isArticle && !isStill({ ...fact, key: fact.key.replace(/[≤≥]$/u, '') })

  const gone = new Set(without(old, now))
  const come = new Set(without(now, old))
  const warnings: FactWarning[] = []
  const pairUp = (score: (a: Found, b: Found) => number): void => {
    for (const fact of come) {
      const [best] = [...gone]
        .filter((one) => score(one, fact) >= SAME_CLAUSE)
        .sort((a, b) => score(b, fact) - score(a, fact))
      if (best === undefined) continue
      warnings.push({ before: best, after: fact })
      gone.delete(best)
      come.delete(fact)
    }
  }
  pairUp((a, b) => Number(a.slot === b.slot && (hasWords(a) || isNew(b) || now.length === old.length)))
  // A known figure is misplaced if its clause is much more like another figure's than like its own.
  const sameKey = Map.groupBy(old, ({ key }) => key)
  pairUp((a, b) => {
    const own = sameKey.get(b.key) ?? []
    if (own.length === 0 || a.key === b.key || a.kind !== b.kind || alike(a, b) < MISPLACED) return 0
    return alike(a, b) - Math.max(...own.map((one) => alike(one, b)))
  })
  for (const fact of come) if (!isNew(fact)) come.delete(fact)
  for (const fact of gone) if (!isLost(fact)) gone.delete(fact)
  pairUp((a, b) => (a.kind === b.kind ? similarity(a.clause, b.clause) : 0))
  // Every report has a date, but only one that somebody wrote out must be mentioned.
  const [isWritten, isReported] = [states(claims), states(sheet.join('\n'))]
  const mustStay = (fact: Fact): boolean =>
    fact.kind === 'honour' || isWritten(fact) || (!fact.key.includes('月') && isReported(fact))
  const leftOut = [...gone].filter((fact) => entered === null || mustStay(fact))
  const wasTold = states(before)
  const untold = titles.map(workOf).filter((work) => wasTold(work) && !isStill(work))
  for (const fact of come) warnings.push({ after: fact })
  for (const fact of [...untold, ...leftOut]) warnings.push({ before: fact })
  return [...new Map(warnings.map((one) => [warningId(one), one])).values()]
}

/** The warnings that a text still deserves: correcting it settles them too. */
export function stillOpen(warnings: readonly FactWarning[], text: string): FactWarning[] {
  const has = states(text)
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

/** The part of the fact sheet that is about a section. */
export function sheetFor(section: string, { sheet, titles }: Entered): string[] {
  const tells = states(section)
  return sheet.filter((_, index) => index in titles && tells(workOf(at(titles, index))))
}
