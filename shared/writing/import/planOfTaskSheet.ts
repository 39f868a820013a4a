/** Writes a plan whose rows and total are those of an imported task table. */
import type { BlockId } from '#shared/plan/ids.ts'
import { FIELDS_OF } from '#shared/reading/reader/entries.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { cellLine, rowWords } from '#shared/reading/table/rowWords.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { applyToText, type Text } from '../change/change.ts'
import type { ReadText } from '../change/workingCopy.ts'
import type { AddEntry, Operation } from '../operations.ts'
import { readText, write } from '../write.ts'
import type { ImportedTaskSheet, SheetEntry } from './takeTaskSheet.ts'

type Lang = ImportedTaskSheet['lang']

/** `remark` is what the row's notes say beside its fields. */
type Addition = { operation: AddEntry; remark: string }

function additionOf({ kind, cells, unit }: SheetEntry, id: BlockId, lang: Lang): Addition {
  const words = rowWords(cells, kind === 'goal', unit, lang)
  const names = kind === 'cost' ? (['budget'] as const) : FIELDS_OF[kind]
  const fields = Object.fromEntries(names.flatMap((name) => (words[name] ? [[name, words[name]]] : [])))
  const what = cellLine(cells, 'title', lang) || PRINTED_WORDS[lang].pending
  return {
    operation: { type: 'add', id, kind, changes: { what, ...fields } },
    remark: [words.remark, words.outdated].filter(Boolean).join(' '),
  }
}

/** A figure in a task's title would be a goal too, and a date in a goal's a task. The table lists those itself. */
function dropsOfSideRows({ plan, blocks }: ReadText, added: readonly AddEntry[]): Operation[] {
  const byBlock = Map.groupBy(taskTableOf(plan, withoutStruck(blocks)).rows, ({ block }) => block)
  return added.flatMap(({ id, kind: wanted, changes }) => {
    const rows = byBlock.get(id) ?? []
    const alike = rows.filter(({ kind }) => kind === wanted)
    // Goals that shared a sentence have the same title.
    const own = alike.find(({ cells }) => cells.target === changes.target) ?? alike[0]
    return rows
      .filter((row) => row !== own)
      .map(({ block, kind, index }): Operation => ({ type: 'drop', entry: { block, kind, index } }))
  })
}

/** `head` has only the title. `unused` has the table's words that the text could not take. */
export function planOfTaskSheet(
  head: Text,
  { lang, entries, stated, includesEntries, notes }: ImportedTaskSheet,
  newId: () => BlockId,
): Text & { unused: string[] } {
  const unused: string[] = []
  let text = head
  const run = (operationsFor: (read: ReadText) => readonly Operation[]): void => {
    const read = readText(text)
    const operations = operationsFor(read)
    const { change, refused } = write(read, operations, newId)
    for (const [at, one] of operations.entries())
      if (refused.has(at) && one.type === 'add') unused.push(Object.values(one.changes).join(' '))
    text = applyToText(text, change)
  }
  const additions = entries.map((entry) => additionOf(entry, newId(), lang))
  const added = additions.map(({ operation }) => operation)
  const budget = stated && rowWords(stated.cells, true, stated.unit, lang).budget
  const hasCosts = added.some(({ kind }) => kind === 'cost')
  run(() => added)
  run((read) => dropsOfSideRows(read, added))
  run(() => [
    ...(budget ? [{ type: 'budget', words: budget } as const] : []),
    ...(hasCosts && includesEntries !== null
      ? [{ type: 'costsInclude', entries: includesEntries } as const]
      : []),
  ])
  const remarks = additions.flatMap(({ remark }) => remark || [])
  return { front: text.front, blocks: text.blocks, unused: [...unused, ...remarks, ...notes] }
}
