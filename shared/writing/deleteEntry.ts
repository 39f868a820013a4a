/** Removes an entry's words from the plan, with its fields and field lines. */
import { applyEdit, withoutLabelled } from '#shared/plan/fields.ts'
import { listKey, paragraphNumber, renumbered } from '#shared/plan/paragraphNumbers.ts'
import { kindOf, overlap } from '#shared/reading/reader/fields/spans.ts'
import { markerLength } from '#shared/reading/reader/items/proseTask.ts'
import { editEntry, linesOf, removeBlock } from './editEntry.ts'
import { entriesOf, type Entry, placedOf } from './fields/entry.ts'
import { removal, wordsOfEntry } from './lists.ts'
import { monthCellsOf, takeOut } from './monthRows.ts'
import type { Refusal } from './operations.ts'
import { handHeadingOn } from './schedule.ts'
import { removeRow, taskCellsOf } from './tableRows.ts'
import type { WorkingCopy } from './workingCopy.ts'
import { keepValues } from './writeFields.ts'

/** Lowers the typed numbers of the paragraphs that go on with the list of the one at this index. */
function renumberAfter(copy: WorkingCopy, at: number): void {
  const [own, ...later] = copy.blocks.slice(at)
  let last = own?.kind === 'paragraph' ? paragraphNumber(own.text) : null
  for (const { id, kind, text } of last === null ? [] : later) {
    const number = kind === 'paragraph' ? paragraphNumber(text) : null
    if (last === null || number === null || listKey(number) !== listKey(last)) continue
    if (number.value !== last.value + 1) return
    copy.apply({
      type: 'edit',
      block: id,
      from: 0,
      to: number.text.length,
      text: renumbered(number, last.value),
    })
    last = number
  }
}

function deleteBlock(copy: WorkingCopy, { block: { id } }: Entry): void {
  const [at, lines] = [copy.indexOf(id), linesOf(copy, id)]
  handHeadingOn(copy, at, lines.length)
  renumberAfter(copy, at)
  for (const line of lines.toReversed()) removeBlock(copy, line.id)
}

/** The only task of a row takes that row along, unless the row is its month's. */
function deleteInTable(copy: WorkingCopy, entry: Entry): void {
  const { id, cell } = entry.block
  const tasks = taskCellsOf(copy.read(), cell?.table)
  const isMonthly = monthCellsOf(copy, cell?.table) !== null
  const own = tasks.find(({ block }) => block.id === id)
  takeOut(copy, own ? tasks : [], entry)
  const isBare = copy.blocks.every(
    (one) =>
      one.cell?.table !== cell?.table || one.cell?.row !== cell?.row || copy.entriesIn(one.id).length === 0,
  )
  if (own && !isMonthly && isBare && copy.block(id)?.text === '') removeRow(copy, tasks, own)
}

export function deleteEntry(copy: WorkingCopy, entry: Entry): Refusal | null {
  const own = placedOf(entry)
  const { id, kind, text } = entry.block
  const isAlone = own === undefined || entriesOf(entry).every((one) => overlap(one, own))
  if (isAlone && kind === entry.kind && own?.reading.source !== 'prose') {
    deleteBlock(copy, entry)
    return null
  }
  if (own === undefined) return 'gone'
  const others = copy
    .entriesIn(id)
    .filter(({ reading, index }) => kindOf(reading) !== entry.kind || index !== entry.index)
  const later = entriesOf(entry).flatMap((one) =>
    one.start > own.start && !overlap(one, own) ? one.start : [],
  )
  const edits = removal(text, wordsOfEntry(entry, own), later)
  const rest = withoutLabelled(edits.reduce(applyEdit, text))
  if (kind === 'cell') deleteInTable(copy, entry)
  else if (/[\p{L}\p{N}]/u.test(rest.slice(markerLength(rest)))) editEntry(copy, id, edits)
  else deleteBlock(copy, entry)
  keepValues(copy, others)
  return null
}
