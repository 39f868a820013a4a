/** Writes a plan whose rows, total and income are those of an imported task table. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { FIELDS_OF } from '#shared/reading/reader/entries.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { cellLine, rowWords } from '#shared/reading/table/rowWords.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import { applyToText, type Text } from '../change/change.ts'
import type { ReadText } from '../change/workingCopy.ts'
import type { AddEntry, EntryRef, Operation } from '../operations.ts'
import { readText, write } from '../write.ts'
import type { ImportedTaskSheet, SheetEntry } from './takeTaskSheet.ts'
import { withIncomeSection } from './withListedIncome.ts'

type Lang = ImportedTaskSheet['lang']

/** `remark` is what the row's notes say beside its fields. */
type Addition = { operation: AddEntry; remark: string }

const refOf = ({ block, kind, index }: TaskRow): EntryRef => ({ block, kind, index })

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

/** The rows of each line. Goals that shared a sentence follow each other, and have it as their title. */
function byLine(added: readonly AddEntry[]): AddEntry[][] {
  const lines: AddEntry[][] = []
  for (const row of added) {
    const line = lines.at(-1) ?? []
    const isShared = line.every(
      ({ kind, changes }) =>
        kind === 'goal' && changes.what === row.changes.what && changes.target !== row.changes.target,
    )
    if (row.kind === 'goal' && line.length > 0 && isShared) line.push(row)
    else lines.push([row])
  }
  return lines
}

/**
 * Makes each line give just its rows. A figure in a task's title would be a goal too, and a date in a goal's a task,
 * but the table lists those itself.
 */
function settleLines({ plan, blocks }: ReadText, lines: readonly AddEntry[][]): Operation[] {
  const byBlock = Map.groupBy(taskTableOf(plan, withoutStruck(blocks)).rows, ({ block }) => block)
  return lines.flatMap(([first, ...others]): Operation[] => {
    const rows = (first && byBlock.get(first.id)) ?? []
    const own = rows.find(({ kind }) => kind === first?.kind)
    const spare = new Set(rows.filter((row) => row !== own))
    const further = others.map((other): Operation => {
      const { what: _what, target, ...changes } = other.changes
      const row = [...spare].find(({ kind, cells }) => kind === 'goal' && cells.target === target)
      if (row === undefined) return other
      spare.delete(row)
      return { type: 'set', entry: refOf(row), changes, keepsSentence: true }
    })
    return [...further, ...[...spare].map((row): Operation => ({ type: 'drop', entry: refOf(row) }))]
  })
}

/** The writer adds tasks in the calendar's order. A table that lists each month once keeps its own. */
function inSheetOrder(blocks: readonly Block[], added: readonly AddEntry[]): readonly Block[] {
  const dated = new Map(blocks.flatMap((block) => (block.months?.length ? [[block.id, block] as const] : [])))
  const listed = added.flatMap(({ id }) => dated.get(id) ?? [])
  const runs = listed.map(({ months }) => months?.join()).filter((months, at, all) => months !== all[at - 1])
  if (new Set(runs).size < runs.length) return blocks
  const next = listed.values()
  return blocks.map((block) => (dated.has(block.id) ? (next.next().value ?? block) : block))
}

/** `head` has only the title. `unused` has the table's words that the text could not take. */
export function planOfTaskSheet(
  head: Text,
  { lang, entries, income, stated, includesEntries, notes }: ImportedTaskSheet,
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
  const lines = byLine(added)
  run(() => lines.flatMap(([first]) => first ?? []))
  text = { ...text, blocks: inSheetOrder(text.blocks, added) }
  run((read) => settleLines(read, lines))
  run(() => [
    ...(budget ? [{ type: 'budget', words: budget } as const] : []),
    ...(hasCosts && includesEntries !== null
      ? [{ type: 'costsInclude', entries: includesEntries } as const]
      : []),
  ])
  text = withIncomeSection(text, income, lang, newId)
  const remarks = additions.flatMap(({ remark }) => remark || [])
  return { front: text.front, blocks: text.blocks, unused: [...unused, ...remarks, ...notes] }
}
