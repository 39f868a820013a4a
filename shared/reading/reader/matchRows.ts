/**
 * Recognises rows in another version of them: a later reading, one side of a merge, a spreadsheet or a returned annex.
 * An entry has no id in the text, so this is the one place that decides which row is which.
 */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { bareWords, dice, gramsOf } from '#shared/plan/compare/similarity.ts'
import { at } from '#shared/text/merge/node.ts'
import { quoteSpan, type Reading } from './fields/spans.ts'
import type { Span } from './text/clauses.ts'
import { overlapping } from './text/spanSearch.ts'

/** A row's cells. Each is '' where the text gives nothing. */
export type Cells = Record<'title' | 'target' | 'time' | 'frequency' | 'owners' | 'budget', string>

/** A cell, `block` or `kind` is compared only if both sides have it. A row from a spreadsheet has only some cells. */
export type MatchableRow = {
  cells: Partial<Cells>
  block?: string
  kind?: string
  /** Where its words are in the later text, if the caller knows the edits. An earlier row with these is not guessed. */
  words?: Span
  /** Among its block's entries. It tells apart those that share their `words`. */
  index?: number
  /** 序号. It counts least, because rows may have been renumbered. */
  number?: string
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
export type MatchEvidence = 'words' | 'title' | 'order' | 'likeness' | 'cells' | 'elimination'
export type RowMatch<Old> = { old: Old; by: MatchEvidence }

/** A reworded title keeps this much of its characters and their pairs. */
const MIN_LIKENESS = 0.55
const VALUES = ['target', 'frequency', 'owners', 'budget'] as const
const COLUMNS = ['title', 'time', ...VALUES] as const

export const hasSameCells = (a: Cells, b: Cells): boolean => COLUMNS.every((name) => a[name] === b[name])

/** Only rows with the same one can match by `title`. */
export const bareTitle = ({ cells: { title = '' } }: MatchableRow): string => bareWords(title) || title
const titleGrams = memoizeWeak((row: MatchableRow) => gramsOf(bareTitle(row)))
const bareCells = memoizeWeak(({ cells }: MatchableRow) =>
  COLUMNS.map((name) => cells[name] && bareWords(cells[name])),
)

/** From 1 to 2. The time outweighs all other cells, because a repeated task is known by its month. */
function agreement(a: MatchableRow, b: MatchableRow): number {
  const [, time, ...values] = bareCells(a).map((own, at) => own !== undefined && own === bareCells(b)[at])
  const isSameNumber = a.number !== undefined && a.number === b.number
  return 1 + (10 * Number(time) + 2 * values.filter(Boolean).length + Number(isSameNumber)) / 20
}

function likeness(a: MatchableRow, b: MatchableRow): number {
  const score = dice(titleGrams(a), titleGrams(b))
  return score < MIN_LIKENESS ? 0 : score + agreement(a, b) / 10
}

function sharedWords(
  { words: a, index = 0 }: MatchableRow,
  { words: b, index: other = 0 }: MatchableRow,
): number {
  if (a === undefined || b === undefined) return 0
  const shared = Math.min(a.end, b.end) - Math.max(a.start, b.start)
  const share = shared / (Math.max(a.end, b.end) - Math.min(a.start, b.start))
  return shared > 0 ? share + 1e-6 / (1 + Math.abs(index - other)) : 0
}

/** A pass pairs the rows that have one key, other than '', by the positions that its `pair` gives. */
type Pass = [by: Exclude<MatchEvidence, 'order'>, keyOf: (row: MatchableRow) => unknown, pair: Pairing]
type Pairing = (
  olds: MatchableRow[],
  rows: MatchableRow[],
) => { from: number; to: number; isTied?: boolean }[]

const inOrder: Pairing = (olds, rows) =>
  olds.length === rows.length ? rows.map((_, to) => ({ from: to, to })) : []
const ifAlone: Pairing = (olds, rows) => (rows.length === 1 ? inOrder(olds, rows) : [])

/** From the highest score down, and equal scores in order. A score of 0 is no match. */
function byScore(scoreOf: (old: MatchableRow, row: MatchableRow) => number): Pairing {
  return (olds, rows) => {
    const candidates = olds
      .flatMap((old, from) => rows.map((row, to) => ({ old, row, from, to, score: scoreOf(old, row) })))
      .filter(({ score }) => score > 0)
      .sort((a, b) => b.score - a.score || Math.abs(a.from - a.to) - Math.abs(b.from - b.to))
    const [taken, certain] = [new Set<MatchableRow>(), new Set<MatchableRow>()]
    return candidates.flatMap(({ old, row, from, to, score }) => {
      if (taken.has(old) || taken.has(row)) return []
      const isTied =
        olds.some((other) => other !== old && !certain.has(other) && scoreOf(other, row) >= score) ||
        rows.some((other) => other !== row && !certain.has(other) && scoreOf(old, other) >= score)
      taken.add(old).add(row)
      if (!isTied) certain.add(old).add(row)
      return { from, to, isTied }
    })
  }
}

/** From the surest evidence to the weakest. */
function passesFor(sides: (readonly MatchableRow[])[]): Pass[] {
  const hasBlocks = sides.every((rows) => rows.every(({ block }) => block))
  const hasKinds = sides.every((rows) => rows.every(({ kind }) => kind))
  const columns = COLUMNS.filter((name) => sides.every((rows) => rows.some(({ cells }) => name in cells)))
  const blockOf = ({ block }: MatchableRow): string => `in ${hasBlocks && block}`
  const kindOf = ({ kind }: MatchableRow): string => `a ${hasKinds && kind}`
  const valuesOf = ({ cells }: MatchableRow): string =>
    columns.map((name) => name !== 'title' && cells[name]).join('\n')
  const allOf = (row: MatchableRow): string => `${blockOf(row)} ${kindOf(row)} ${valuesOf(row)}`
  const titleAnd = (keyOf: (row: MatchableRow) => string) => (row: MatchableRow) =>
    bareTitle(row) && `${bareTitle(row)} ${keyOf(row)}`
  const ifFilled = (names: readonly (keyof Cells)[]) => (row: MatchableRow) =>
    names.some((name) => columns.includes(name) && row.cells[name]) ? allOf(row) : ''
  return [
    ['words', (row) => (row.words ? blockOf(row) : ''), byScore(sharedWords)],
    // Most rows are untouched, and the reader keeps their cells as the same objects.
    ['title', ({ cells }) => cells, inOrder],
    ['title', titleAnd(allOf), inOrder],
    ['title', titleAnd(blockOf), byScore((a, b) => Number(a.kind === b.kind) + agreement(a, b))],
    // The row was moved, or its paragraph was split or joined.
    ['title', titleAnd(valuesOf), inOrder],
    ['title', titleAnd(kindOf), byScore(agreement)],
    ['likeness', blockOf, byScore(likeness)],
    // A goal's title may hold its target: 发展会员20人.
    ['likeness', (row) => (row.cells.target ? bareTitle(row).replace(/\d/gu, '') : ''), byScore(agreement)],
    ['cells', ifFilled(VALUES), ifAlone],
    ['elimination', ifFilled(['time']), ifAlone],
    ['elimination', blockOf, inOrder],
  ]
}

/** For each row of `after` that was there before, its row in `before`. No evidence beyond `weakest` is looked for. */
export function matchRowsWithEvidence<Old extends MatchableRow, New extends MatchableRow>(
  before: readonly Old[],
  after: readonly New[],
  weakest: Pass[0] = 'elimination',
): Map<New, RowMatch<Old>> {
  const matches = new Map<New, RowMatch<Old>>()
  const [oldLeft, newLeft] = [new Set(before), new Set(after)]
  const passes = passesFor([before, after])
  for (const [by, keyOf, pair] of passes.slice(0, passes.findLastIndex(([one]) => one === weakest) + 1)) {
    if (oldLeft.size === 0 || newLeft.size === 0) break
    if (by === 'words' && !before.some(({ words }) => words)) continue
    const groups = Map.groupBy(oldLeft, keyOf)
    for (const [key, rows] of Map.groupBy(newLeft, keyOf)) {
      const olds = (key !== '' && groups.get(key)) || []
      for (const { from, to, isTied } of pair(olds, rows)) {
        const [old, row] = [at(olds, from), at(rows, to)]
        matches.set(row, { old, by: isTied && by === 'title' ? 'order' : by })
        oldLeft.delete(old)
        newLeft.delete(row)
      }
    }
    if (by === 'words') for (const old of before) if (old.words) oldLeft.delete(old)
  }
  return matches
}

/** The same without the evidence. */
export const matchRows = <Old extends MatchableRow, New extends MatchableRow>(
  before: readonly Old[],
  after: readonly New[],
  weakest?: Pass[0],
): Map<New, Old> =>
  new Map(Array.from(matchRowsWithEvidence(before, after, weakest), ([row, { old }]) => [row, old]))

const indexedSpans = memoizeWeak((readings: readonly Reading[]) =>
  readings.map((reading, index) => ({ ...quoteSpan(reading), index })),
)

/** The index of the reading that has an entry's `words`, or -1. `index` is the one that the entry had. */
export function indexAtWords(readings: readonly Reading[], words: Span, index: number): number {
  const rows = overlapping(indexedSpans(readings), words).map((span) => ({
    cells: {},
    words: span,
    index: span.index,
  }))
  const [row] = matchRows([{ cells: {}, words, index }], rows).keys()
  return row?.index ?? -1
}
