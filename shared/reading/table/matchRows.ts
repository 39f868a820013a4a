/**
 * Recognises rows in another version of them: a later reading, one side of a merge, a spreadsheet or a returned annex.
 * An entry has no id in the text, so this is the one place that decides which row is which.
 */
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { bareWords, dice, gramsOf } from '#shared/plan/similarity.ts'
import type { Span } from '../reader/text/clauses.ts'
import type { Cells } from './cells.ts'

/** A cell, `block` or `kind` is compared only if both sides have it. A row from a spreadsheet has only some cells. */
export type Row = {
  cells: Partial<Cells>
  block?: string
  kind?: string
  /** Where its words are in the later text, if the caller knows the edits. An earlier row with these is not guessed. */
  words?: Span
  /** Among its block's entries. It tells apart those that share their `words`. */
  index?: number
}

/**
 * What a match rests on. Only the first two are certain.
 * - `words`: the caller's `words` overlap.
 * - `title`: the same title, apart from case, spaces and punctuation. Its block or cells tell it from any namesake.
 * - `order`: the same title, but only their order tells it from a namesake.
 * - `likeness`: a like title in the same block, or anywhere if only a goal's figure differs.
 * - `cells`: another title in the same block, with the same other cells, of which more than the time is filled.
 * - `elimination`: what is left in the block. One row may as well have been deleted, and another added.
 */
export type Evidence = 'words' | 'title' | 'order' | 'likeness' | 'cells' | 'elimination'
export type RowMatch<Old> = { old: Old; by: Evidence }

/** A reworded title keeps this much of its characters and their pairs. */
const MIN_LIKENESS = 0.5
const VALUES = ['target', 'frequency', 'owners', 'budget'] as const
const COLUMNS = ['title', 'time', ...VALUES] as const

export const hasSameCells = (a: Cells, b: Cells): boolean => COLUMNS.every((name) => a[name] === b[name])

const titleOf = ({ cells: { title = '' } }: Row): string => bareWords(title) || title
const titleGrams = memoizeWeak((row: Row) => gramsOf(titleOf(row)))
const likeness = (a: Row, b: Row): number => dice(titleGrams(a), titleGrams(b))

/** From 0 to 1. The time outweighs all other cells, because a repeated task is known by its month. */
function agreement(a: Row, b: Row): number {
  const agrees = (name: keyof Cells): boolean =>
    a.cells[name] !== undefined && a.cells[name] === b.cells[name]
  return (5 * Number(agrees('time')) + VALUES.filter(agrees).length + Number(a.kind === b.kind)) / 10
}

function sharedWords({ words: a, index = 0 }: Row, { words: b, index: other = 0 }: Row): number {
  if (a === undefined || b === undefined) return 0
  const shared = Math.min(a.end, b.end) - Math.max(a.start, b.start)
  const share = shared / (Math.max(a.end, b.end) - Math.min(a.start, b.start))
  return shared > 0 ? share + 1e-6 / (1 + Math.abs(index - other)) : 0
}

class Matching<Old extends Row, New extends Row> {
  readonly matches = new Map<New, RowMatch<Old>>()
  readonly oldLeft: Set<Old>
  readonly newLeft: Set<New>

  constructor(before: readonly Old[], after: readonly New[]) {
    this.oldLeft = new Set(before)
    this.newLeft = new Set(after)
  }

  private add(old: Old | undefined, row: New, by: Evidence): void {
    if (old === undefined || !this.oldLeft.delete(old)) return
    this.newLeft.delete(row)
    this.matches.set(row, { old, by })
  }

  /** The unmatched rows of both sides that have one key. A row whose key is '' is in no group. */
  private groups(keyOf: (row: Row) => unknown): [Old[], New[]][] {
    const olds = Map.groupBy(this.oldLeft, keyOf)
    olds.delete('')
    return Array.from(Map.groupBy(this.newLeft, keyOf), ([key, rows]) => [olds.get(key) ?? [], rows])
  }

  /** Pairs the rows of each group in order, if both sides have equally many. */
  inOrder(keyOf: (row: Row) => unknown, by: Evidence, most = Infinity): void {
    for (const [olds, rows] of this.groups(keyOf))
      if (olds.length === rows.length && rows.length <= most)
        for (const [at, row] of rows.entries()) this.add(olds[at], row, by)
  }

  /** Pairs the rows of each group from the highest score down, and equal scores in order. A score of 0 is no match. */
  byScore(keyOf: (row: Row) => unknown, by: Evidence, scoreOf: (old: Row, row: Row) => number): void {
    for (const [olds, rows] of this.groups(keyOf)) {
      const pairs = olds
        .flatMap((old, from) =>
          rows.map((row, to) => ({ old, row, score: scoreOf(old, row), shift: Math.abs(from - to) })),
        )
        .filter(({ score }) => score > 0)
        .sort((a, b) => b.score - a.score || a.shift - b.shift)
      const certain = new Set<Row>()
      for (const { old, row, score } of pairs) {
        if (!this.oldLeft.has(old) || !this.newLeft.has(row)) continue
        const isTied =
          by === 'title' &&
          (olds.some((other) => other !== old && !certain.has(other) && scoreOf(other, row) >= score) ||
            rows.some((other) => other !== row && !certain.has(other) && scoreOf(old, other) >= score))
        if (!isTied) certain.add(old).add(row)
        this.add(old, row, isTied ? 'order' : by)
      }
    }
  }
}

/** For each row of `after` that was there before, its row in `before` and the evidence for that. */
export function matchRowsWithEvidence<Old extends Row, New extends Row>(
  before: readonly Old[],
  after: readonly New[],
): Map<New, RowMatch<Old>> {
  const matching = new Matching(before, after)
  const all = [...before, ...after]
  const hasBlocks = all.every(({ block }) => block !== undefined)
  const hasKinds = all.every(({ kind }) => kind !== undefined)
  const columns = COLUMNS.filter((name) => all.every(({ cells }) => cells[name] !== undefined))
  const blockOf = ({ block }: Row): string => `in ${hasBlocks ? block : 'any'}`
  const kindOf = ({ kind }: Row): string => `a ${hasKinds ? kind : 'row'}`
  const cellsOf = ({ cells }: Row): string => columns.map((name) => cells[name]).join('\n')
  const valuesOf = (row: Row): string =>
    `${blockOf(row)} ${kindOf(row)} ${cellsOf({ cells: { ...row.cells, title: '' } })}`
  const isFilled = ({ cells }: Row): boolean => VALUES.some((name) => columns.includes(name) && cells[name])
  const namesakes = (old: Row, row: Row): number => 1 + agreement(old, row)
  const alike = (old: Row, row: Row): number => {
    const score = likeness(old, row)
    return score < MIN_LIKENESS ? 0 : score + agreement(old, row) / 10
  }

  matching.byScore((row) => (row.words ? blockOf(row) : ''), 'words', sharedWords)
  for (const old of before) if (old.words) matching.oldLeft.delete(old)
  // Most rows are untouched, and the reader keeps their cells as the same objects.
  matching.inOrder(({ cells }) => cells, 'title')
  matching.inOrder((row) => titleOf(row) && `${blockOf(row)} ${kindOf(row)} ${cellsOf(row)}`, 'title')
  matching.byScore((row) => titleOf(row) && `${blockOf(row)} ${titleOf(row)}`, 'title', namesakes)
  // The row was moved, or its paragraph was split or joined.
  matching.inOrder((row) => titleOf(row) && cellsOf(row), 'title')
  matching.byScore((row) => titleOf(row) && `${kindOf(row)} ${titleOf(row)}`, 'title', namesakes)
  matching.byScore(blockOf, 'likeness', alike)
  // A goal's title may hold its target: 发展会员20人.
  matching.byScore((row) => (row.cells.target ? titleOf(row).replace(/\d/gu, '') : ''), 'likeness', namesakes)
  matching.inOrder((row) => (isFilled(row) ? valuesOf(row) : ''), 'cells', 1)
  matching.inOrder(valuesOf, 'elimination', 1)
  matching.inOrder(blockOf, 'elimination')
  return matching.matches
}

/** For each row of `after` that was there before, its row in `before`. Guesses are included. */
export const matchRows = <Old extends Row, New extends Row>(
  before: readonly Old[],
  after: readonly New[],
): Map<New, Old> => new Map(Array.from(matchRowsWithEvidence(before, after), ([row, { old }]) => [row, old]))
