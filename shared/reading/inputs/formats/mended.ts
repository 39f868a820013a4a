/** Rewrites habits of layout that would make a sum or a task be misread. Only arriving text changes, so drafts keep their rows. */
import type { ImportedCell } from '../docx/cell.ts'
import type { DocumentText } from '../docx/document.ts'
import { withOneHeaderRow } from './stackedHeader.ts'

/** $     240, in a column that is aligned with spaces. In 240 €    300 €, the sign belongs to the figure before it. */
const PADDED_SIGN = /(?<!\d ?)(\p{Sc})[ \u00a0\u3000]{2,40}(?=\d)/gu
const PADDED_UNIT = /(?<=\d)[ \u00a0\u3000]{2,40}(?=[万萬]?元(?!\p{L}))/gu
/** "Hon. Treas. Rpt. to members": the sentence goes on, so none of these points ended it. */
const ABBREVIATIONS = /\b(?:[A-Z][a-z]{1,7}\. ){1,5}[A-Z][a-z]{1,7}\.(?= [a-z])/gu

const withoutPadding = (words: string): string => words.replace(PADDED_SIGN, '$1').replace(PADDED_UNIT, '')

/** A space that does not break keeps a cell's task in one piece, and prints the same. */
const withBoundAbbreviations = (words: string): string =>
  words.replace(ABBREVIATIONS, (run) => run.replaceAll(' ', '\u00a0'))

/** Formats are stored by offset, so formatted words keep their length. */
function mendedCell(cell: ImportedCell): ImportedCell {
  const bound = withBoundAbbreviations(cell.words)
  const words = cell.marks?.length ? bound : withoutPadding(bound)
  return words === cell.words ? cell : { ...cell, words }
}

/** An exported file stays as it was written. */
export function mended<Text extends DocumentText>(document: Text): Text {
  if (document.isExport === true || document.planTag !== undefined) return document
  const lines = document.text.split('\n')
  return {
    ...document,
    text: lines.map((line, at) => (document.marks?.get(at)?.length ? line : withoutPadding(line))).join('\n'),
    tables: document.tables.map((table) => withOneHeaderRow(table).map((row) => row.map(mendedCell))),
  }
}
