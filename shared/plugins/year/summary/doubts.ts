/**
 * The sentences of a summary that a person should read beside the reports. Nothing here judges whether one is true.
 * Work is recognised by the words of its name. A ticked measure is shown if its goal was missed; an unreported one is not.
 */
import type { Doubt } from '#shared/documents/polish/sources.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { isUnreported, type ProgressRow } from '../progress/rows.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import { caveatsOf, subjectOf } from './caveats.ts'
import type { Entered, RowFacts } from './factSheet.ts'
import { sentencesOfText } from './text.ts'
import { unnumberedClauses, factsIn, type LocatedFact, statesFact } from '#shared/documents/polish/facts.ts'
import { keyTerms, nameTerms, termsNameWork, termSet } from '#shared/documents/polish/terms.ts'

/** A row, or a line of the answers. */
type Source = { line: string; terms: string[]; nameLength: number; states: (fact: LocatedFact) => boolean }

/** In a name of at most so many terms, one that no other row has is enough to mention it. */
const SHORT_NAME = 8
/** What a clause counts for: beyond each nearer clause that names work, and on the unusual side of a figure. */
const WEIGHT = { beyond: 0.5, unusual: 0.4 }
/** A figure is misplaced if other work scores at least `min`, and its own less than `share` of that. */
const SUBJECT = { min: 0.5, share: 0.75 }

const isMonth = ({ key }: LocatedFact): boolean => /\d月/u.test(key)
const isCompared = ({ kind, key, isArticle }: LocatedFact): boolean =>
  kind === 'figure' && !isArticle && /\d/u.test(key) && !/\d{4}年/u.test(key)

const sourceOf = (line: string, name: string, notes = '', quote = ''): Source => ({
  line,
  terms: keyTerms(`${name}\n${notes}`),
  nameLength: keyTerms(name).length,
  states: statesFact(`${line}\n${quote}`),
})

function sourcesOf({ rows, lists }: Entered): Source[] {
  return [
    ...rows.map(({ row, line, notes }) => sourceOf(line, row.title, notes, row.quote)),
    ...lists.flatMap(({ lines }) => lines.map((line) => sourceOf(line, line))),
  ]
}

/** Finds the figures of a sentence that were entered for other work than the words around them name. */
function misplacedFinder(entered: Entered): (sentence: string) => { fact: LocatedFact; line: string }[] {
  const sources = sourcesOf(entered)
  const users = Map.groupBy(
    sources.flatMap(({ terms }) => terms),
    (term) => term,
  )
  /** From 0 to 1. A term that several rows share counts for less. */
  const scoreOf = ({ terms, nameLength }: Source, clause: ReadonlySet<string>): number => {
    const weights = terms.map((term) => (clause.has(term) ? 1 / (users.get(term)?.length ?? 1) : 0))
    return Math.min(1, weights.reduce((sum, one) => sum + one, 0) / (nameLength === 1 ? 1 : 2))
  }
  /** The line to show if the figure in the clause `at` is misplaced. */
  const lineFor = (fact: LocatedFact, at: number, clauses: readonly Set<string>[]): string | null => {
    const isNaming = clauses.map((terms) => sources.some((source) => scoreOf(source, terms) >= SUBJECT.min))
    const weightOf = (other: number): number => {
      const nearer = other > at ? isNaming.slice(at, other) : isNaming.slice(other + 1, at + 1)
      // A month usually comes before its work, and any other figure after it.
      const isUsual = other === at || other > at === isMonth(fact)
      return WEIGHT.beyond ** nearer.filter(Boolean).length * (isUsual ? 1 : WEIGHT.unusual)
    }
    const ranked = sources
      .map((source) => ({
        source,
        score: Math.max(...clauses.map((terms, other) => weightOf(other) * scoreOf(source, terms))),
      }))
      .sort((a, b) => b.score - a.score)
    const [subject] = ranked
    const owner = ranked.find(({ source }) => source.states(fact))
    if (!subject || !owner || subject.score < SUBJECT.min) return null
    if (owner.score >= SUBJECT.share * subject.score) return null
    return (isMonth(fact) ? subject : owner).source.line
  }
  return (sentence) => {
    const clauses = unnumberedClauses(sentence)
    const terms = clauses.map(termSet)
    return clauses.flatMap((clause, at) =>
      factsIn(clause, []).flatMap((fact) => {
        const line = isCompared(fact) ? lineFor(fact, at, terms) : null
        return line === null ? [] : { fact, line }
      }),
    )
  }
}

/** Whether a sentence with these terms may be about the row. `taken` has the terms of the other rows' names. */
function mayMention(terms: ReadonlySet<string>, row: ProgressRow, taken: ReadonlySet<string>): boolean {
  const own = nameTerms(row.title)
  const unique = own.filter((term) => terms.has(term) && !taken.has(term)).length
  const names = [row.title, row.originalTitle, ...row.merged.map(({ title }) => title)]
  return unique >= (own.length > SHORT_NAME ? 2 : 1) || names.some((name) => termsNameWork(terms, name))
}

const titleTerms = (rows: readonly RowFacts[]): Set<string> =>
  termSet(rows.map(({ row }) => row.title).join('\n'))

/** Finds the lines of the rows whose status is good but whose note is not, by their name or by the note's subject. */
function caveatFinder({ rows, context }: Entered): (sentence: string) => string[] {
  const noted = rows.flatMap((one) => {
    const caveats = one.isSetback ? [] : caveatsOf(one.row)
    if (caveats.length === 0) return []
    const taken = titleTerms(rows.filter((other) => other !== one))
    // A reworded sentence takes the note's place in the line.
    const hidden = caveats.filter((note) => !one.line.includes(note.replace(/\s+/gu, ' ')))
    const line = [one.line, ...hidden].join(PROGRESS_WORDS[context.lang].semicolon)
    return {
      row: one.row,
      line,
      taken,
      subject: caveats.flatMap(subjectOf).filter((term) => !taken.has(term)),
    }
  })
  return (sentence) => {
    const terms = termSet(sentence)
    return noted.flatMap(({ row, line, taken, subject }) =>
      mayMention(terms, row, taken) || subject.some((term) => terms.has(term)) ? line : [],
    )
  }
}

/** Finds the lines of the rows that a sentence mentions and must not tell as done. */
function setbackFinder({ rows }: Entered): (sentence: string) => string[] {
  // A measure's words are too general to take a sentence for a report on it.
  const watched = rows.filter(
    ({ row, isSetback }) => isSetback || (isUnreported(row) && row.kind !== 'measure'),
  )
  const others = rows.filter((one) => !watched.includes(one))
  const taken = titleTerms(others)
  const mentions = (terms: ReadonlySet<string>, { row, isSetback }: RowFacts): boolean =>
    isSetback
      ? mayMention(terms, row, taken)
      : nameTerms(row.title).some((term) => terms.has(term) && !taken.has(term)) &&
        termsNameWork(terms, row.title)
  /** Work that is reported as done, although its paragraph or section has a goal that was missed. */
  const tickedWith = ({ row: goal, isSetback }: RowFacts): RowFacts[] =>
    others.filter(
      ({ row }) =>
        isSetback &&
        goal.goal &&
        !row.goal &&
        row.status === 'done' &&
        row.block &&
        [goal.block, goal.goal.section].includes(row.block),
    )
  return (sentence) => {
    const terms = termSet(sentence)
    const shown = watched.flatMap((one) => {
      const ticked = tickedWith(one).filter(({ row }) => termsNameWork(terms, row.title))
      return ticked.length > 0 || mentions(terms, one) ? [...ticked, one] : []
    })
    return [...new Set(shown.map(({ line }) => line))]
  }
}

const doubt = (sentence: string, figure: string | null, reported: string[]): Doubt => ({
  key: `doubt.${shortHashOf([sentence, figure, ...reported].join('\n'))}`,
  sentence,
  figure,
  reported,
})

/** Returns a function that finds the doubts of one paragraph. */
export function doubtFinder(entered: Entered): (paragraph: string) => Doubt[] {
  const [setbacksIn, misplacedIn] = [setbackFinder(entered), misplacedFinder(entered)]
  const caveatsIn = caveatFinder(entered)
  return (paragraph) =>
    sentencesOfText(paragraph).flatMap((whole) => {
      const sentence = whole.trim()
      const setbacks = [...new Set([...setbacksIn(sentence), ...caveatsIn(sentence)])]
      return [
        ...(setbacks.length > 0 ? [doubt(sentence, null, setbacks)] : []),
        ...misplacedIn(sentence).map(({ fact, line }) => doubt(sentence, fact.text, [line])),
      ]
    })
}
