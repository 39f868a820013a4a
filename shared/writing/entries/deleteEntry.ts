/** Takes an entry out of the plan: its words go, with its fields and field lines, or they stay and no longer count. */
import { applyEdit, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { chosenKindOf } from '#shared/plan/blocks/row.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { sentenceDecision } from '#shared/plan/decisions/parts.ts'
import {
  kindOf,
  markerLength,
  overlap,
  type PlacedEntry,
  sentencesOfBlock,
} from '#shared/reading/reader/entries.ts'
import { monthHeadingOf } from '#shared/reading/reader/values.ts'
import type { Span } from '#shared/reading/reader/text.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { editEntry, blockWithFieldLines, removeBlock, writtenSpan } from './editEntry.ts'
import { entriesInText, type Entry, placedOf } from '../fields/entry.ts'
import { renumberLists } from './listNumbers.ts'
import { entryRemovalEdits, wordsOfEntry } from './lists.ts'
import { monthCellsOf, takeOut } from '../schedule/monthRows.ts'
import type { OperationRefusal } from '../operations.ts'
import { handHeadingOn } from '../schedule/schedule.ts'
import { removeRow, taskCellsNow } from '../schedule/tableRows.ts'
import { cellBlocksOfTable } from '../change/tableCells.ts'
import { foundAt, type ReadText, type WorkingCopy } from '../change/workingCopy.ts'
import { keepValues } from './writeFields.ts'

/** Removes a block with its field lines. Its number and its month heading go to the blocks after it. */
export function deleteBlock(copy: WorkingCopy, id: BlockId): void {
  const [at, lines] = [copy.indexOf(id), blockWithFieldLines(copy, id)]
  const { blocks } = copy
  handHeadingOn(copy, at, lines.length)
  for (const line of lines.toReversed()) removeBlock(copy, line.id)
  renumberLists(copy, blocks, id)
}

/** A heading or a line that only names a month goes with the last item below it. */
function removeEmptyMonth(copy: WorkingCopy, at: number): void {
  const [above, next] = [copy.blocks[at - 1], copy.blocks[at]]
  if (above === undefined || !(above.level || above.kind === 'paragraph')) return
  const heading = monthHeadingOf(above.text)
  if (heading?.length !== above.text.length) return
  const hasItem = (id: BlockId): boolean =>
    copy
      .firstEntriesIn(id)
      .some(({ reading }) => 'task' in reading && reading.months[0] === heading.months[0])
  const isEmpty =
    next === undefined ||
    (above.level ? (next.level ?? Infinity) <= above.level : next.kind === 'heading') ||
    (monthHeadingOf(next.text)?.length === next.text.length && next.kind === above.kind) ||
    (next.kind === 'monthlyItem' && !hasItem(next.id))
  if (isEmpty) deleteBlock(copy, above.id)
}

function deleteLine(copy: WorkingCopy, { block, kind }: Entry): void {
  const at = copy.indexOf(block.id)
  deleteBlock(copy, block.id)
  if (kind === 'monthlyItem') removeEmptyMonth(copy, at)
}

/** The only task of a row takes that row along, unless the row is its month's. */
function deleteInTable(copy: WorkingCopy, entry: Entry): void {
  const { id, cell } = entry.block
  const tasks = taskCellsNow(copy, cell?.table)
  const own = tasks.find(({ block }) => block.id === id)
  const isBare = cellBlocksOfTable(copy.blocks, cell?.table).every(
    (one) =>
      one.id === id ||
      one.cell.row !== own?.cell.row ||
      one.text === '' ||
      copy.firstEntriesIn(one.id).length === 0 ||
      copy.entriesIn(one.id).length === 0,
  )
  if (own && isBare && fillsBlock(entry) && monthCellsOf(copy, cell?.table) === null)
    removeRow(copy, tasks, own)
  else takeOut(copy, own ? tasks : [], entry)
}

function removalOf(entry: Entry, own: PlacedEntry): TextEdit[] {
  const later = entriesInText(entry).flatMap((one) =>
    one.start > own.start && !overlap(one, own) ? one.start : [],
  )
  return entryRemovalEdits(entry.block.text, wordsOfEntry(entry, own), later)
}

const hasWords = (text: string): boolean => /[\p{L}\p{N}]/u.test(text.slice(markerLength(text)))

/** Whether the entry's block says nothing else. */
export function fillsBlock(entry: Entry): boolean {
  const own = placedOf(entry)
  const { kind, text } = entry.block
  const isAlone = own === undefined || entriesInText(entry).every((one) => overlap(one, own))
  if (isAlone && kind === entry.kind && own?.reading.source !== 'prose') return true
  return own !== undefined && !hasWords(withoutLabelled(removalOf(entry, own).reduce(applyEdit, text)))
}

/** Whether the entry is a goal or item block, or a table's cell for one, and no other words stand there. */
export function isOwnLine(entry: Entry): boolean {
  const { block, kind, context } = entry
  const isInOwnCell = context.cell?.holds === (kind === 'goal' ? 'goals' : 'tasks')
  return (block.kind === kind || isInOwnCell) && fillsBlock(entry)
}

/** Removes prose that is no entry. `span` is in the caller's text without struck words. */
export function deleteProse(copy: WorkingCopy, { block }: Entry, span: Span): void {
  const words = copy.passageNow({ block: block.id, ...writtenSpan(block, span) })
  const { text, cell } = copy.block(block.id) ?? {}
  if (text === undefined || words.start >= words.end) return
  const edits = entryRemovalEdits(text, words, [])
  if (!cell && !hasWords(edits.reduce(applyEdit, text))) deleteBlock(copy, block.id)
  else for (const edit of edits) copy.apply({ type: 'edit', block: block.id, ...edit })
}

/** The decisions that keep the sentences of a span in the text, and out of the tracked work. */
export function dropProse(text: ReadText, id: BlockId, span: Span): Decisions {
  const block = text.sourceOf(id)?.block
  const sentences = block ? sentencesOfBlock(block).filter((one) => overlap(one, span)) : []
  return decisionsOf(sentences.map(sentenceDecision))
}

export function deleteEntry(copy: WorkingCopy, entry: Entry): OperationRefusal | null {
  const own = placedOf(entry)
  const { id, kind } = entry.block
  const isWhole = fillsBlock(entry)
  if (own === undefined && !isWhole) return 'gone'
  const others = isWhole
    ? []
    : copy
        .entriesIn(id)
        .filter(({ reading, index }) => kindOf(reading) !== entry.kind || index !== entry.index)
  if (kind === 'cell') deleteInTable(copy, entry)
  else if (own && !isWhole) {
    editEntry(copy, id, removalOf(entry, own))
    // Her choice of kind would pass to the words that are left.
    const isChosen = ({ reading }: Pick<PlacedEntry, 'reading'>): boolean =>
      isMarked(reading) && (kindOf(reading) === 'goal' ? 'goal' : 'item') === chosenKindOf(entry.block.row)
    if (isChosen(own) && !others.some(isChosen))
      copy.apply({ type: 'set', block: id, attributes: { row: undefined } })
  } else deleteLine(copy, entry)
  keepValues(copy, others)
  return null
}

export function dropEntry(copy: WorkingCopy, entry: Entry): OperationRefusal | null {
  const about = foundAt(copy.entriesIn(entry.block.id), entry)
  if (about === undefined) return 'gone'
  copy.decideRow(about, 'dropped')
  return null
}
