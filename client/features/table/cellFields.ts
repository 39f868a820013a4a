/** Between a cell's words and the fields of its entry. */
import type { Plan } from '#shared/plan/plan.ts'
import { parseField } from '#shared/reading/reader/entries.ts'
import { frequencyPhrase, isAllYear } from '#shared/reading/reader/values.ts'
import { onOneLine } from '#shared/reading/table/cells.ts'
import type { FormChanges } from '../fieldEditor/draft.ts'
import type { OpenedEntry } from '../fieldEditor/openEntry.ts'
import type { CursorColumn, DataColumn } from './cursor.ts'
import type { ShownRow } from './rows.ts'

export function isEditable({ kind, columns }: ShownRow, column: CursorColumn): column is DataColumn {
  if (columns?.every((one) => one !== column)) return false
  return column === 'target' ? kind === 'goal' : ['title', 'time', 'owners', 'budget'].includes(column)
}

/** The time of work whose month is not decided yet. Nothing asks for its month. */
export const undecidedTime = (lang: Plan['lang']): string => (lang === 'en' ? 'TBC' : '待定')

const shownIn = ({ fields }: OpenedEntry, name: string): string =>
  fields.find((field) => field.name === name)?.shown ?? ''

/** The part of its sentence that a title cell edits. An input holds no line break, so then it is only the title. */
export const editedPart = ({ sentence }: OpenedEntry, title: string): string =>
  sentence.includes('\n') && title !== '' && sentence.includes(title) ? title : sentence

/** The sentence with these words in place of `part`. Unchanged words keep their line breaks. */
export const sentenceWithPart = ({ sentence }: OpenedEntry, part: string, words: string): string =>
  words.trim() === '' ? '' : words === onOneLine(part) ? sentence : sentence.replace(part, () => words)

/** The time cell holds an item's frequency if it has no other time. */
export function wordsOfCell(opened: OpenedEntry, column: DataColumn): string {
  if (column === 'title') return opened.sentence
  return column === 'time' ? shownIn(opened, 'due') || shownIn(opened, 'frequency') : shownIn(opened, column)
}

/** The field that a cell's words go to. */
export function fieldOfCell(
  { kind }: OpenedEntry,
  column: DataColumn,
  words: string,
): 'what' | 'target' | 'due' | 'frequency' | 'owners' | 'budget' {
  if (column !== 'time') return column === 'title' ? 'what' : column
  const said = parseField(kind, 'due', words.trim())
  // 每三周一次 has no typed value, but is a frequency all the same.
  const repeats =
    said === null ? kind !== 'goal' && frequencyPhrase(words) !== null : said.recurrence && !said.months
  return repeats ? 'frequency' : 'due'
}

/** The new words replace what the cell held: 每月 in place of 3月 leaves no month. 全年 does not say how often. */
export function changesOfCell(opened: OpenedEntry, column: DataColumn, words: string): FormChanges {
  const old = wordsOfCell(opened, column)
  const held = shownIn(opened, 'due') ? 'due' : 'frequency'
  const replaced = column === 'time' && old !== '' && !isAllYear(words.trim()) && { [held]: '' }
  return { ...replaced, [fieldOfCell(opened, column, words)]: words }
}
