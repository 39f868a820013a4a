/** Finds the columns of a row that has fewer cells than its table, as one below a merged cell has after copying. */
import { isDateCell, isOwner, soundsLikeWork } from '../../reader/entries.ts'
import { leadingWhen } from '../../reader/values.ts'
import type { ImportGridCell } from './builder.ts'

type Row = readonly ImportGridCell[]
type Kind = 'date' | 'number' | 'schedule' | 'owner' | 'text'
/** What a column holds in the complete rows. */
type Profile = { shares: ReadonlyMap<Kind, number>; length: number }

const SAMPLE_ROWS = 40
/** Lengths only decide between columns of one kind. */
const LENGTH_WEIGHT = 0.1

function kindOf(text: string): Kind {
  if (leadingWhen(text) !== null && (text.includes('\n') || !isDateCell(text))) return 'schedule'
  if (isDateCell(text) || /^\d\d?\.\d\d?$/u.test(text)) return 'date'
  if (/^[\d,.\s]+[万萬]?元?$/u.test(text)) return 'number'
  return isOwner(text) && !soundsLikeWork(text) ? 'owner' : 'text'
}

function profileOf(rows: readonly Row[], column: number): Profile {
  const texts = rows.flatMap((row) => row[column]?.text || [])
  const kinds = [...Map.groupBy(texts, kindOf)]
  return {
    shares: new Map(kinds.map(([kind, own]) => [kind, own.length / texts.length])),
    length: texts.join('').length / Math.max(1, texts.length),
  }
}

const blanks = (count: number): ImportGridCell[] => Array.from({ length: count }, () => ({ text: '' }))

/** Fills each short row with empty cells, where its own cells then look most like those of their columns. */
export function completeRows(rows: readonly Row[], width: number): Row[] {
  const complete = rows.filter(({ length }) => length === width).slice(0, SAMPLE_ROWS)
  const sample = complete.length > 1 && complete[0] === rows[0] ? complete.slice(1) : complete
  const profiles = Array.from({ length: width }, (_, column) => profileOf(sample, column))
  const time = profiles.findIndex(({ shares }) => (shares.get('date') ?? 0) >= 0.5)
  const gapStarts = [...new Set([Math.max(0, time), 0, 1])]
  return rows.map((row, index) => {
    const missing = width - row.length
    if (missing === 0 || index === 0) return [...row, ...blanks(missing)]
    const kinds = row.map(({ text }) => (text === '' ? null : kindOf(text)))
    const fit = (start: number, size: number): number =>
      row.reduce((sum, { text }, at) => {
        const [kind, column] = [kinds[at], profiles[at < start ? at : at + size]]
        if (!kind || column === undefined) return sum
        const distance = Math.abs(Math.log((text.length + 1) / (column.length + 1)))
        const misfit = kind !== 'date' && kind !== 'number' ? (column.shares.get('date') ?? 0) : 0
        return sum + (column.shares.get(kind) ?? 0) - misfit - LENGTH_WEIGHT * distance
      }, 0)
    let best = { start: 0, size: 0, fit: fit(0, 0) }
    for (const start of gapStarts)
      for (let size = 1; size <= missing; size++)
        if (fit(start, size) > best.fit) best = { start, size, fit: fit(start, size) }
    return [...row.toSpliced(best.start, 0, ...blanks(best.size)), ...blanks(missing - best.size)]
  })
}
