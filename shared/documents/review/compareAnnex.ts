/** Finds a reviewer's edits of the annex. A row is known by its words, so it may have been moved or renumbered. */
import { similarity } from '#shared/plan/compare/similarity.ts'
import type { AnnexColumn } from '#shared/reading/render/annex.ts'
import { matchRowsWithEvidence, type MatchableRow } from '#shared/reading/reader/matchRows.ts'
import { type RowCells, unitIn } from '#shared/reading/table/rowWords.ts'
import { at } from '#shared/text/merge/node.ts'
import { alignTexts } from './align.ts'
import { type BaseAnnex, squeeze } from './base.ts'
import { wordCellText, type WordBlock, type WordCell } from './wordBody.ts'

/** `row` counts the annex's entries from 0. `authors` has the changed cells, each with those who tracked its change. */
export type RowEdit = {
  row: number
  before: RowCells
  after: RowCells
  authors: Map<AnnexColumn, string[]>
}
/** An edit of the table that concerns no field. `row` is the entry that it is nearest to, if any. */
export type TableEdit = { row: number | undefined; before: string; after: string; authors: string[] }
type AuthorsOf = (added: readonly WordBlock[], removed: string) => string[]

const rowText = (cells: readonly string[]): string => cells.filter(Boolean).join(' | ')
/** Spaces do not count, except between two digits: 1 above 2 is not 12. */
const wordsOf = (text: string): string => squeeze(text.replace(/(?<=\d)\s+(?=\d)/gu, '|'))
const isSame = (a = '', b = ''): boolean => wordsOf(a) === wordsOf(b)
const blocksOf = (cells: readonly WordCell[]): WordBlock[] => cells.flatMap(({ blocks }) => blocks)

/** The table whose header is most like the annex's, even if all its rows were edited. */
export function findAnnex({ cells }: BaseAnnex, blocks: readonly WordBlock[]): WordBlock | undefined {
  const header = at(cells, 0).join('')
  const scores = blocks.map(({ rows }) => similarity(rows?.[0]?.map(wordCellText).join('') ?? '', header))
  return blocks[scores.lastIndexOf(Math.max(0.6, ...scores))]
}

/** A cell that was merged with the one above has its words. */
function textsOf(rows: readonly WordCell[][]): string[][] {
  let above: string[] = []
  return rows.map(
    (cells) =>
      (above = cells.map((cell, column) => (cell.continues ? (above[column] ?? '') : wordCellText(cell)))),
  )
}

function rowsOf(
  texts: readonly string[][],
  columns: readonly AnnexColumn[],
): (MatchableRow & { place: number })[] {
  return texts.map((row, place) => {
    const { number = '', ...cells }: RowCells = Object.fromEntries(
      columns.map((name, column) => [name, squeeze(row[column] ?? '')]),
    )
    // A total has a name in place of a number, and the costs' working spans its row.
    const isNamed = row.length === 1 || (/\p{L}/u.test(number) && !/\d/u.test(number))
    return { place, number, cells: isNamed ? { title: number } : cells }
  })
}

export class AnnexComparison {
  readonly edits: RowEdit[] = []
  readonly manual: TableEdit[] = []
  /** For each paragraph in the row of an entry, that row. */
  readonly rows = new Map<WordBlock, number>()
  /** The currency of the bare figures that the reviewer typed. */
  readonly unit: string
  private readonly authorsOf: AuthorsOf

  constructor(annex: BaseAnnex, table: readonly WordCell[][], authorsOf: AuthorsOf) {
    this.authorsOf = authorsOf
    const [oldHeader = [], ...before] = annex.cells
    const [header = [], ...texts] = textsOf(table)
    const places = new Map(alignTexts(oldHeader, header))
    const placeOf = (column: number): number => places.get(column) ?? -1
    this.unit = unitIn(header[placeOf(annex.columns.indexOf('budget'))] ?? '')
    this.report(undefined, oldHeader, header, at(table, 0))
    // A deleted column clears nothing, and is reported with the header.
    const after = texts.map((cells) =>
      cells.length === header.length ? oldHeader.map((_, column) => cells[placeOf(column)] ?? '') : cells,
    )
    const rows = rowsOf(after, annex.columns)
    const matches = matchRowsWithEvidence(rowsOf(before, annex.columns), rows)
    const pairs = rows.map((row) => {
      const match = matches.get(row)
      // A row that is left over was retyped only if it kept its number.
      return match && (match.by !== 'elimination' || match.old.number === row.number) ? match.old.place : -1
    })
    const isInOrder = pairs.length === before.length && pairs.every((old, row) => old === row)
    for (const [index, old] of pairs.entries()) {
      const [cells, now] = [at(table, index + 1), at(texts, index)]
      const row = old >= 0 && old < annex.rows.length ? old : undefined
      if (row !== undefined) for (const block of blocksOf(cells)) this.rows.set(block, row)
      if (row === undefined || now.length !== header.length) {
        this.report(row, before[old] ?? [], now, cells)
        continue
      }
      const edit: RowEdit = { row, before: {}, after: {}, authors: new Map() }
      for (const [column, name] of annex.columns.entries()) {
        const [was = '', cell] = [at(before, row)[column], cells[placeOf(column)]]
        const text = now[placeOf(column)] ?? was
        ;[edit.before[name], edit.after[name]] = [was, text]
        if (cell === undefined || isSame(was, text)) continue
        if (name !== 'number') edit.authors.set(name, authorsOf(cell.blocks, was))
        else if (isInOrder) this.report(row, [was], [text], [cell])
      }
      if (edit.authors.size > 0) this.edits.push(edit)
      for (const [column, heading] of header.entries())
        if (![...places.values()].includes(column) && now[column])
          this.report(row, [], [heading, at(now, column)], [at(cells, column)])
    }
    for (const [old, cells] of before.entries())
      if (!pairs.includes(old)) this.report(old < annex.rows.length ? old : undefined, cells, [], [])
    const kept = pairs.filter((old) => old >= 0)
    const numbers = (rows: number[]): string[] => rows.map((old) => at(at(before, old), 0))
    this.report(undefined, numbers(kept.toSorted((a, b) => a - b)), numbers(kept), [])
  }

  private report(
    row: number | undefined,
    old: readonly string[],
    now: readonly string[],
    cells: readonly WordCell[],
  ): void {
    const [before, after] = [rowText(old), rowText(now)]
    if (!isSame(before, after))
      this.manual.push({ row, before, after, authors: this.authorsOf(blocksOf(cells), before) })
  }
}
