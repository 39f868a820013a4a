/** Finds the entry, or else the words, that each row of an imported annex was made from. */
import type { Block } from '#shared/plan/block.ts'
import { pairBy } from '#shared/plan/pairBy.ts'
import { bareWords, similarity } from '#shared/plan/similarity.ts'
import { overlap, quoteSpan } from '#shared/reading/reader/fields/spans.ts'
import { clausesOf, sentencesIn } from '#shared/reading/reader/text/clauses.ts'
import { withoutStruck } from '#shared/reading/reader/text/struck.ts'
import { uncapitalised } from '#shared/reading/render/annex.ts'
import type { RowCells } from '#shared/reading/table/rowWords.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import type { Passage } from '../operations.ts'
import type { ReadText } from '../workingCopy.ts'

export type Match = {
  cells: RowCells
  entry?: TaskRow
  /** The row's words, if they are read as no entry, or as one that ends too early. */
  passage?: Passage
  /** The passage of an item is also that of other rows' goals. */
  isShared?: boolean
  /** The title and the text differ. */
  isReworded?: boolean
}

/** A sentence or a title that was edited in Word is still this much like the other. */
const SAME_WORDS = 0.55

const titleOf = ({ title = '' }: RowCells): string => bareWords(title)

/** Rows with the same title pair in order. If some of them are gone, their times tell them apart. */
function pairByTitle(entries: readonly RowCells[], rows: readonly RowCells[]): number[] {
  const [listed, read] = [Map.groupBy(rows, titleOf), Map.groupBy(entries, titleOf)]
  const isComplete = (title: string): boolean => listed.get(title)?.length === read.get(title)?.length
  return pairBy(entries, rows, [
    (cells) => (isComplete(titleOf(cells)) ? [titleOf(cells)] : []),
    (cells) => [`${titleOf(cells)} ${bareWords(cells.time ?? '')}`],
    (cells) => (cells.target ? [titleOf(cells)] : []),
    (cells) => [titleOf(cells)],
  ])
}

/** Every place of a title, whose spaces and line breaks may have changed. */
function placesOf(title: string, blocks: readonly Block[]): Passage[] {
  const words = title.replace(/\s/gu, '')
  return blocks.flatMap(({ id, text }) => {
    if (words === '' || !text.includes(words.charAt(0))) return []
    const offsets = Array.from(text.matchAll(/\S/g), ({ index }) => index)
    const packed = text.replace(/\s/gu, '')
    const places: Passage[] = []
    for (let at = packed.indexOf(words); at >= 0; at = packed.indexOf(words, at + words.length))
      places.push({ block: id, start: offsets[at] ?? 0, end: (offsets[at + words.length - 1] ?? 0) + 1 })
    return places
  })
}

/** The sentences and clauses that are much like a title, the most alike first. */
function placesLike(title: string, blocks: readonly Block[]): Passage[] {
  const scored = blocks.flatMap(({ id, text }) =>
    [{ start: 0, end: text.length }, ...sentencesIn(text), ...clausesOf(text, 'comma')].map(
      ({ start, end }) => ({
        passage: { block: id, start, end },
        score: similarity(bareWords(title), bareWords(text.slice(start, end))),
      }),
    ),
  )
  return scored
    .filter(({ score }) => score >= SAME_WORDS)
    .sort((a, b) => b.score - a.score)
    .map(({ passage }) => passage)
}

const meets = (a: Passage | undefined, b: Passage): boolean => a?.block === b.block && overlap(a, b)

/** Words that were added after a title in Word belong to its entry. */
function toEndOfClause(place: Passage, blocks: readonly Block[]): Passage {
  const rest = blocks.find(({ id }) => id === place.block)?.text.slice(place.end) ?? ''
  return { ...place, end: place.end + (/^[\p{L}\p{N} ]*[\p{L}\p{N}]/u.exec(rest)?.[0].length ?? 0) }
}

export function matchRows(text: ReadText, rows: readonly RowCells[]): Match[] {
  const blocks = text.blocks.filter(({ level }) => level !== 0)
  const entries = taskTableOf(text.plan, withoutStruck(text.blocks)).rows
  const pairs = pairByTitle(
    entries.map(({ cells }) => cells),
    rows,
  )
  const matches = rows.map((cells, row): Match => {
    const entry = entries[pairs[row] ?? -1]
    return entry ? { cells, entry } : { cells }
  })
  const order = new Map(blocks.map(({ id }, index) => [id, index]))
  const wordsOf = ({ entry, passage }: Match): Passage | undefined =>
    entry ? { block: entry.block, ...quoteSpan(entry.entry) } : passage
  const freeEntryAt = (place: Passage): TaskRow | undefined =>
    entries.find(
      (entry) => meets(wordsOf({ cells: {}, entry }), place) && matches.every((one) => one.entry !== entry),
    )
  for (const isReworded of [false, true])
    for (const [row, match] of matches.entries()) {
      if (wordsOf(match) !== undefined) continue
      // The annex is in the text's order, so a title is looked for between those of its neighbours first.
      const [from = 0, to = Infinity] = [matches.slice(0, row).reverse(), matches.slice(row + 1)].map(
        (others) => {
          const neighbour = others.find(wordsOf)
          const words = neighbour && wordsOf(neighbour)
          return words && order.get(words.block)
        },
      )
      const title = match.cells.title ?? ''
      const between = blocks.slice(from, to + 1)
      const places = isReworded
        ? placesLike(title, between)
        : [between, blocks].flatMap((range) =>
            [title, uncapitalised(title)].flatMap((one) => placesOf(one, range)),
          )
      const isFree = (place: Passage): boolean => matches.every((one) => !meets(wordsOf(one), place))
      const place = places.find((one) => freeEntryAt(one) ?? isFree(one))
      const isOfGoals = (words: Passage): boolean =>
        matches.every((one) => !meets(wordsOf(one), words) || one.entry?.kind === 'goal')
      const shared = place || isReworded || match.cells.target ? undefined : places.find(isOfGoals)
      if (shared) Object.assign(match, { passage: shared, isShared: true })
      if (place === undefined) continue
      const entry = freeEntryAt(place)
      const passage = [toEndOfClause(place, blocks)].find(isFree) ?? place
      const isWhole =
        entry && (entry.kind === 'goal' || isReworded || quoteSpan(entry.entry).end >= place.end)
      Object.assign(match, { isReworded }, entry && { entry }, !isWhole && { passage })
    }
  return matches
}
