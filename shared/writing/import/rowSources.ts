/** Finds the entry, or else the words, that each row of an imported annex was made from. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { bareWords } from '#shared/plan/compare/similarity.ts'
import { overlap, quoteSpan } from '#shared/reading/reader/entries.ts'
import { clausesOf, sentencesIn, withoutStruck } from '#shared/reading/reader/text.ts'
import { uncapitalised } from '#shared/reading/render/annex.ts'
import { matchRows } from '#shared/reading/reader/matchRows.ts'
import type { RowCells } from '#shared/reading/table/rowWords.ts'
import { compactTitle, shortTitle } from '#shared/reading/table/shortTitle.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import type { BlockSpan } from '../operations.ts'
import type { ReadText } from '../change/workingCopy.ts'

export type RowSource = {
  cells: RowCells
  entry?: TaskRow
  /** The row's words, if they are read as no entry, or as one that ends too early. */
  passage?: BlockSpan
  /** The passage of an item is also that of other rows' goals. */
  isShared?: boolean
  /** The title and the text differ. */
  isReworded?: boolean
}

const titleOf = ({ title = '' }: RowCells): string => bareWords(title)

/** Each row with the entry that has its title. */
function withEntries(rows: readonly RowCells[], entries: readonly TaskRow[]): RowSource[] {
  const listed = Map.groupBy(rows, titleOf)
  const printed = entries.map((entry) => {
    const { cells } = entry
    if (listed.has(titleOf(cells))) return { entry, cells }
    // The file does not say which version of the compact annex it has.
    const title = [compactTitle(entry, {})].find((one) => listed.has(bareWords(one))) ?? shortTitle(entry)
    return { entry, cells: { ...cells, title } }
  })
  const read = Map.groupBy(printed, ({ cells }) => titleOf(cells))
  // The text lacks the values that only the annex prints, so cells count only if a namesake is gone.
  const known = (cells: RowCells): RowCells => {
    const title = titleOf(cells)
    return listed.get(title)?.length === read.get(title)?.length ? { title } : cells
  }
  const before = printed.map(({ entry, cells }) => ({ entry, cells: known(cells) }))
  const after = rows.map((own) => ({ own, cells: known(own) }))
  const matches = matchRows(before, after, 'title')
  return after.map((row) => ({ ...matches.get(row), cells: row.own }))
}

/** Every place of a title, whose spaces and line breaks may have changed. */
function placesOf(title: string, blocks: readonly Block[]): BlockSpan[] {
  const words = title.replace(/\s/gu, '')
  return blocks.flatMap(({ id, text }) => {
    if (words === '' || !text.includes(words.charAt(0))) return []
    const offsets = Array.from(text.matchAll(/\S/g), ({ index }) => index)
    const packed = text.replace(/\s/gu, '')
    const places: BlockSpan[] = []
    for (let at = packed.indexOf(words); at >= 0; at = packed.indexOf(words, at + words.length))
      places.push({ block: id, start: offsets[at] ?? 0, end: (offsets[at + words.length - 1] ?? 0) + 1 })
    return places
  })
}

/** Each block, sentence and clause, as a row that a reworded title may have been made from. */
const clauseRows = (blocks: readonly Block[]): { place: BlockSpan; cells: RowCells }[] =>
  blocks.flatMap(({ id, text }) =>
    [{ start: 0, end: text.length }, ...sentencesIn(text), ...clausesOf(text, 'comma')].map(
      ({ start, end }) => ({ place: { block: id, start, end }, cells: { title: text.slice(start, end) } }),
    ),
  )

const meets = (a: BlockSpan | undefined, b: BlockSpan): boolean => a?.block === b.block && overlap(a, b)

/** Words that were added after a title in Word belong to its entry. */
function toEndOfClause(place: BlockSpan, blocks: readonly Block[]): BlockSpan {
  const rest = blocks.find(({ id }) => id === place.block)?.text.slice(place.end) ?? ''
  return { ...place, end: place.end + (/^[\p{L}\p{N} ]*[\p{L}\p{N}]/u.exec(rest)?.[0].length ?? 0) }
}

export function rowSources(text: ReadText, rows: readonly RowCells[]): RowSource[] {
  const blocks = text.blocks.filter(({ level }) => level !== 0)
  const entries = taskTableOf(text.plan, withoutStruck(text.blocks)).rows
  const matches = withEntries(rows, entries)
  const order = new Map(blocks.map(({ id }, index) => [id, index]))
  const wordsOf = ({ entry, passage }: RowSource): BlockSpan | undefined =>
    entry ? { block: entry.block, ...quoteSpan(entry.entry) } : passage
  const freeEntryAt = (place: BlockSpan): TaskRow | undefined =>
    entries.find(
      (entry) => meets(wordsOf({ cells: {}, entry }), place) && matches.every((one) => one.entry !== entry),
    )
  const isFree = (place: BlockSpan): boolean => matches.every((one) => !meets(wordsOf(one), place))
  const isOpen = (place: BlockSpan): boolean => freeEntryAt(place) !== undefined || isFree(place)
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
      const places = (isReworded ? [] : [between, blocks]).flatMap((range) =>
        [title, uncapitalised(title)].flatMap((one) => placesOf(one, range)),
      )
      const clauses = isReworded ? clauseRows(between).filter((one) => isOpen(one.place)) : []
      const [alike] = matchRows(clauses, [{ cells: { title } }], 'likeness').values()
      const place = alike?.place ?? places.find(isOpen)
      const isOfGoals = (words: BlockSpan): boolean =>
        matches.every((one) => !meets(wordsOf(one), words) || one.entry?.kind === 'goal')
      const shared = place || match.cells.target ? undefined : places.find(isOfGoals)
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
