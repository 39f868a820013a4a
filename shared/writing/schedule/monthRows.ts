/** A schedule that is a table with a row for each month. An item's words stand in the row of its month. */
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import {
  kindOf,
  NO_TASK,
  overlap,
  parseField,
  type Reading,
  timeOfCell,
} from '#shared/reading/reader/entries.ts'
import { EMPTY_CELL } from '#shared/reading/reader/values.ts'
import { editEntry, rewriteCell, writtenSpan } from '../entries/editEntry.ts'
import { entriesInText, type Entry, placedOf } from '../fields/entry.ts'
import type { ChangedWords } from '../fields/rewrite.ts'
import type { RewriteOptions } from '../fields/writeField.ts'
import { differingFields, wordsOfValue } from '../fields/fieldWords.ts'
import { type ItemList, joints, entryRemovalEdits, wordsOfEntry } from '../entries/lists.ts'
import { addRow, type TaskCell, taskCellsOf } from './tableRows.ts'
import { cellBlocksOfTable } from '../change/tableCells.ts'
import { type FoundEntry, foundAt, type WorkingCopy } from '../change/workingCopy.ts'
import { keepValues, langOfEntry, writeFields } from '../entries/writeFields.ts'

/** Enough for a year with several columns of tasks. A longer table is not searched for months. */
const MAX_MONTH_CELLS = 200

const itemsIn = (copy: WorkingCopy, block: BlockId): FoundEntry[] =>
  copy.entriesIn(block).filter(({ reading }) => kindOf(reading) === 'monthlyItem')

const listIn = (copy: WorkingCopy, block: BlockId): ItemList => ({
  text: copy.block(block)?.text ?? '',
  starts: itemsIn(copy, block).map(({ reading }) => reading.start),
})

/** The reader takes a month whose row has no task for a subheading, so its cell for tasks is added here. */
function withEmptyMonths(copy: WorkingCopy, tasks: readonly TaskCell[]): TaskCell[] {
  const [like] = tasks
  const timeColumn = like?.row.timeCell ? copy.block(like.row.timeCell)?.cell?.column : undefined
  const rows = Map.groupBy(cellBlocksOfTable(copy.blocks, like?.cell.table), ({ cell }) => cell.row)
  for (const { cell } of tasks) rows.delete(cell.row)
  const empty = [...rows.values()].flatMap((cells): TaskCell[] => {
    const [time, block] = [timeColumn, like?.cell.column].map((column) =>
      cells.find(({ cell }) => cell.column === column),
    )
    const months = time && timeOfCell(time.text)?.months
    if (!time || !months?.length || block?.text !== '') return []
    return [{ block, cell: block.cell, row: { ...NO_TASK, months, words: time.text, timeCell: time.id } }]
  })
  return [...tasks, ...empty].toSorted((a, b) => a.cell.row - b.cell.row)
}

/**
 * The task cells of a table that has a row for each month; null for any other. One with a row for each task may
 * have no month twice either, so some cell must list several tasks, unless the rows say nothing else about them.
 */
function monthCellsIn(copy: WorkingCopy, table: number | undefined): TaskCell[] | null {
  const listed = taskCellsOf(copy.read(), table)
  if (listed.length > MAX_MONTH_CELLS) return null
  const tasks = withEmptyMonths(copy, listed)
  const rows = new Map(tasks.map(({ row }) => [row.timeCell, row]))
  const months = [...rows.values()].map((row) => row.months.join())
  const isMonthly =
    tasks.length > 0 &&
    new Set(months).size === rows.size &&
    [...rows.values()].every(({ timeCell, day, part }) => timeCell !== null && day === null && part === null)
  if (!isMonthly) return null
  const known = new Set([...rows.keys(), ...tasks.map(({ block }) => block.id)])
  const hasDetails = cellBlocksOfTable(copy.blocks, table).some(
    ({ id, cell, text: words }) =>
      !known.has(id) &&
      tasks.some((one) => one.cell.row === cell.row) &&
      !(cell.column === 0 && /^\d+$/u.test(words)),
  )
  const listsSeveral = ({ block }: TaskCell): boolean =>
    (copy.first.sourceOf(block.id)?.reading.monthly.length ?? 0) > 1
  return !hasDetails || tasks.some(listsSeveral) ? tasks : null
}

/** A table with a row for each task stays one while a list of operations is written, so it is not read again for that. */
const tablesByTask = memoizeWeak((_copy: WorkingCopy) => new Set<number | undefined>())

export function monthCellsOf(copy: WorkingCopy, table: number | undefined): TaskCell[] | null {
  const cells = tablesByTask(copy).has(table) ? null : monthCellsIn(copy, table)
  if (cells === null) tablesByTask(copy).add(table)
  return cells
}

/** The cell for tasks of these months, in this column if there are several. A month without a row gets one. */
function cellFor(
  copy: WorkingCopy,
  tasks: readonly TaskCell[],
  months: readonly number[],
  id: BlockId,
  column?: number,
): BlockId {
  const exact = tasks.filter(({ row }) => row.months.join() === months.join())
  const rows = exact.length > 0 ? exact : tasks.filter(({ row }) => row.months.includes(months[0] ?? 0))
  const own = rows.find(({ cell }) => cell.column === column) ?? rows[0]
  if (own !== undefined) return own.block.id
  const inColumn = tasks.filter(({ cell }) => cell.column === (column ?? tasks[0]?.cell.column))
  addRow(copy, inColumn, months, { id, text: '' })
  return id
}

/** Adds words to the end of a cell by `insert`, as one more item. Returns that item, or undefined if they give none. */
function append(
  copy: WorkingCopy,
  tasks: readonly TaskCell[],
  block: BlockId,
  insert: (at: number) => void,
): FoundEntry | undefined {
  if (EMPTY_CELL.test(copy.block(block)?.text ?? '')) rewriteCell(copy, block, '')
  const list = listIn(copy, block)
  const sample = [list, ...tasks.map((one) => listIn(copy, one.block.id))].find(
    ({ starts }) => starts.length > 1,
  )
  const isAdded = (list.text === '' ? [{ at: 0, joint: '' }] : joints(list, sample)).some(({ at, joint }) =>
    copy.attempt(() => {
      // The words come first, because a cell's text has no empty lines to insert them in.
      insert(at)
      if (joint !== '') copy.apply({ type: 'edit', block, from: at, to: at, text: joint })
      const { starts } = listIn(copy, block)
      // A number that is read as part of the words would change the item's title.
      return starts.length === list.starts.length + 1 && starts.some((start) => start >= at + joint.length)
    }),
  )
  return isAdded ? itemsIn(copy, block).at(-1) : undefined
}

/** Writes the fields of an item in its new row, and leaves the row's month as it is. */
function writeInRow(
  copy: WorkingCopy,
  item: FoundEntry,
  changes: ChangedWords,
  options: RewriteOptions,
): void {
  const entry = copy.entryOf(item)
  if (!entry?.context.cell) return
  const context = { ...entry.context, cell: { ...entry.context.cell, timeCell: null } }
  const { due, ...others } = changes
  if (due !== undefined) writeFields(copy, { ...entry, context }, { due }, options)
  const dated = copy.entryOf(copy.follow(item))
  if (dated) writeFields(copy, dated, others, options)
}

/** Takes an item's words out of its cell. If it was the only task of its row, its owner and budget go too. */
export function takeOut(copy: WorkingCopy, tasks: readonly TaskCell[], entry: Entry): void {
  const own = placedOf(entry)
  if (own === undefined) return
  const { id, text } = entry.block
  // The entry's own block may be an excerpt's, whose rows have other numbers.
  const cell = copy.block(id)?.cell
  const later = entriesInText(entry).filter((one) => one.start >= own.end)
  const starts = later.map(({ start }) => start)
  editEntry(copy, id, entryRemovalEdits(text, wordsOfEntry(entry, own), starts))
  const isEmpty = tasks.every((one) => one.cell.row !== cell?.row || copy.block(one.block.id)?.text === '')
  const { ownerCell, amountCell } = entry.context.cell ?? {}
  for (const other of isEmpty ? [ownerCell, amountCell] : [])
    if (other && copy.block(other)?.cell?.rows === undefined) rewriteCell(copy, other, '')
}

const keptFields = (copy: WorkingCopy, entry: Entry, before: Reading, now: Reading): ChangedWords =>
  Object.fromEntries(
    differingFields(before, now).map((name) => [name, wordsOfValue(before, name, langOfEntry(copy, entry))]),
  )

/** Moves an item whose new time is in another month's row there, with these fields. False if it is to stay. */
export function moveToMonthRow(
  copy: WorkingCopy,
  entry: Entry,
  changes: ChangedWords,
  options: RewriteOptions,
): boolean {
  const { block, context } = entry
  const own = entry.kind === 'monthlyItem' && context.cell?.holds === 'tasks' ? placedOf(entry) : undefined
  const months = own && parseField(entry.kind, 'due', changes.due ?? '', context)?.months
  const tasks = months?.length ? monthCellsOf(copy, block.cell?.table) : null
  if (!own || !months || tasks === null || context.cell?.months.includes(months[0] ?? 0)) return false
  // A row of one task whose time only gains a month (第3周 becomes 第3周（5月）) would be left empty.
  const rowTime = context.cell?.months.length === 0 ? context.cell.words : ''
  if (rowTime && changes.due?.includes(rowTime) && itemsIn(copy, block.id).length === 1) return false
  return copy.attempt(() => {
    const target = cellFor(copy, tasks, months, copy.newId(), block.cell?.column)
    const others = [
      ...copy
        .entriesIn(block.id)
        .filter(
          (one) => !overlap(placedOf({ ...entry, kind: kindOf(one.reading), index: one.index }) ?? own, own),
        ),
      ...copy.entriesIn(target),
    ]
    const before = foundAt(copy.entriesIn(block.id), entry)?.reading ?? own.reading
    const { start: from, end: to } = writtenSpan(block, wordsOfEntry(entry, own))
    const added = append(copy, tasks, target, (at) =>
      copy.apply({ type: 'copy', block: target, at, source: block.id, from, to }),
    )
    if (added === undefined) return false
    takeOut(copy, tasks, entry)
    const moved = copy.follow(added)
    if (moved === undefined) return false
    writeInRow(copy, moved, { ...keptFields(copy, entry, before, moved.reading), ...changes }, options)
    keepValues(copy, others)
    return true
  })
}

/** Adds an item to the row of its month. False if its words would not be one item there. */
export function addToMonthRow(
  copy: WorkingCopy,
  tasks: readonly TaskCell[],
  {
    id,
    months,
    changes: { what = '', ...changes },
  }: { id: BlockId; months: readonly number[]; changes: ChangedWords },
): boolean {
  return copy.attempt(() => {
    const target = cellFor(copy, tasks, months, id)
    const others = copy.entriesIn(target)
    const added = append(copy, tasks, target, (at) =>
      copy.apply({ type: 'edit', block: target, from: at, to: at, text: what }),
    )
    if (added === undefined) return false
    writeInRow(copy, added, changes, {})
    keepValues(copy, others)
    return true
  })
}
