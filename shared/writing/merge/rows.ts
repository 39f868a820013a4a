/** The rows that a merge follows: the goals and items (entries), and every sum that is no entry's budget, even 合计 or 上年结余. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { FIELD_NAMES, type FieldName, withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { withoutParagraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { bareWords } from '#shared/plan/compare/similarity.ts'
import { balanceKindOf } from '#shared/reading/reader/sums.ts'
import {
  fieldLinesBelow,
  FIELDS_OF,
  hasField,
  overlap,
  quoteSpan,
  type Reading,
  fieldValuesIn,
} from '#shared/reading/reader/entries.ts'
import { sentencesIn } from '#shared/reading/reader/text.ts'
import type { Cells } from '#shared/reading/table/cells.ts'
import { cellsOfSum } from '#shared/reading/table/costRows.ts'
import { hasSameCells } from '#shared/reading/reader/matchRows.ts'
import { entryRowsOf } from '#shared/reading/table/table.ts'
import { budgetsIn, isTotalOfLines, type PlacedSum, sumsOfPlan, sumsOfBlock } from '../costs/sums.ts'
import { entryIn, placedOf } from '../fields/entry.ts'
import { titleWordsOf } from '../fields/event.ts'
import { UNDECIDED } from '../fields/fieldWords.ts'
import type { RowRef } from '../operations.ts'
import { serialColumn } from '../schedule/serials.ts'
import type { Version } from './version.ts'

/** A row of one version. A sum has the kind `cost`, and the `index` -1 unless it counts, since no operation can name it then. */
export type VersionedRow = RowRef & { cells: Cells; version: Version; entry?: Reading; sum?: PlacedSum }

/** What each row of one version is in another. */
export type RowPairs = ReadonlyMap<VersionedRow, VersionedRow>

export const fieldsOfRow = ({ kind }: VersionedRow): readonly FieldName[] =>
  kind === 'cost' ? ['budget'] : FIELDS_OF[kind]

/** Whether a sum neither counts nor totals other lines, like the rate in 每人40元，共800元. */
function isAside(own: PlacedSum): boolean {
  if (own.role !== 'subtotal') return own.role === 'leftOut' || own.role === 'income'
  const [first, ...others] = own.line.sums
  const isOverruled = first?.sum === own.sum && others.filter(({ isLabelled }) => isLabelled).length === 1
  return isTotalOfLines(own) ? isOverruled : others.length > 0
}

export const rowsIn = memoizeWeak((version: Version): VersionedRow[] => {
  const { plan, text } = version.text
  const entries = entryRowsOf(plan, text.blocks).map(({ block, kind, index, cells, entry }) => ({
    block,
    kind,
    index,
    cells,
    version,
    entry,
  }))
  // The 每人40元 in a task's sentence or table row is a part of that task, and no row of its own.
  let taken: ReadonlySet<string> | undefined
  const isTaken = ({ block, start }: Sum): boolean => {
    taken ??= new Set(entries.flatMap((row) => versionLineOf(version, row.block).map(({ id }) => id)))
    const [own, other] = versionLineOf(version, block)
    if (!taken.has(block) || !own || other) return taken.has(block)
    const sentence = sentencesIn(own.text).findLast((one) => one.start <= start)
    return entries.some(
      (row) => row.block === block && (!sentence || overlap(quoteSpan(row.entry), sentence)),
    )
  }
  const counts = new Map<BlockId, number>()
  const sums = sumsOfPlan(version.text)
    .filter((one) => one.role !== 'entry' && !(isAside(one) && isTaken(one.sum)))
    // A balance line is worked out from the rows (derived.ts).
    .filter(({ role, sum }) => role !== 'subtotal' || !balanceKindOf(sum))
    .map((sum): VersionedRow => {
      const { block } = sum.words
      const index = sum.role === 'cost' ? (counts.get(block) ?? 0) : -1
      if (index >= 0) counts.set(block, index + 1)
      return { block, kind: 'cost', index, cells: cellsOfSum(sum.sum), version, sum }
    })
  return [...entries, ...sums]
})

/** Every sum of a text, in the form that `matchRows` takes. Unlike the rows, these do not depend on what counts. */
export const sumsInVersion = memoizeWeak(({ text }: Version) =>
  sumsOfPlan(text).map((sum) => ({ block: sum.words.block, cells: cellsOfSum(sum.sum), sum })),
)

const rowsByBlock = memoizeWeak((version: Version) =>
  Map.groupBy(rowsIn(version), ({ block }): string => block),
)

export const rowsOfBlock = (version: Version, id = ''): VersionedRow[] => rowsByBlock(version).get(id) ?? []

export const rowsByTitle = memoizeWeak((version: Version) =>
  Map.groupBy(rowsIn(version), ({ cells }) => cells.title),
)

export const budgetOf = ({ entry, version }: VersionedRow): PlacedSum | undefined =>
  entry && budgetsIn(version.text).get(entry)

/** A field's words as the task table shows them, such as 5月8日. An operation takes the same words. */
export function fieldWordsIn({ cells, entry, version }: VersionedRow, field: FieldName): string {
  if (field !== 'status') return cells[field === 'due' ? 'time' : field]
  return entry && hasField(entry, field) ? (entry.words?.status ?? UNDECIDED[version.text.plan.lang]) : ''
}

/** A key for a field's value, equal for 3000元 and 0.3万元. Words that the reader does not understand are their own key. */
function valueIn(row: VersionedRow, field: FieldName): string {
  const { kind, entry, sum } = row
  const amount = field === 'budget' ? (sum?.sum.amount ?? entry?.amount) : null
  if (amount) return JSON.stringify([amount.comparator, amount.value, amount.valueMax])
  if (kind === 'cost' || entry === undefined || !hasField(entry, field))
    return bareWords(fieldWordsIn(row, field))
  return JSON.stringify(fieldValuesIn(kind, field, entry))
}

export function hasSameValue(a: VersionedRow, b: VersionedRow, field: FieldName): boolean {
  if ((a.entry ?? a.sum?.sum ?? a) === (b.entry ?? b.sum?.sum ?? b)) return true
  // A goal has a deadline where an item has months, so only their words can be compared.
  if (field === 'due' && a.kind !== b.kind) return bareWords(a.cells.time) === bareWords(b.cells.time)
  return valueIn(a, field) === valueIn(b, field)
}

/** A row's sentence, such as 5月组织踏青. Its `gist`, 组织踏青, lacks the values, so a new date is no rename. `clauses` divides the gist. */
export const sentenceIn = memoizeWeak(
  (row: VersionedRow): { words: string; gist: string; clauses: string[] } => {
    const { block, kind, index, cells, version } = row
    const entry = kind === 'cost' ? null : entryIn(version.text, { block, kind, index })
    if (entry === null)
      return {
        words: cells.title,
        gist: bareWords(cells.title),
        clauses: [bareWords(cells.title)],
      }
    const words = titleWordsOf(entry)
    const values = Object.values(placedOf(entry)?.spans ?? {})
      .flat()
      .filter(({ label }) => label === undefined)
      .map(({ start, end }) => entry.text.slice(start, end))
    const rest = values.reduce(withoutValue, withoutParagraphNumber(withoutLabelled(words)))
    return {
      words,
      gist: bareWords(rest),
      clauses: rest
        .split(/[，,。；;（(]/u)
        .map(bareWords)
        .filter(Boolean),
    }
  },
)

/** Whether a text has the words of another version's cost in the same block, whether or not they give a row here. */
export const hasSum = ({ text }: Version, { kind, block, cells }: VersionedRow): boolean =>
  kind === 'cost' && sumsOfBlock(text, block).some(({ sum }) => hasSameCells(cellsOfSum(sum), cells))

/** Removes a value with any short word before it, since "in July" may become "on 17 July". */
function withoutValue(text: string, value: string): string {
  const at = text.indexOf(value)
  return at < 0 ? text : text.slice(0, at).replace(/\b[a-z]{2} $/iu, '') + text.slice(at + value.length)
}

const linesIn = memoizeWeak(({ text: { text } }: Version) => {
  const { blocks } = text
  const lines = new Map<string, readonly Block[]>()
  for (const [at, block] of blocks.entries())
    if (!block.cell) lines.set(block.id, [block, ...fieldLinesBelow(blocks, at)])
  const rows = Map.groupBy(blocks, ({ cell }) => cell && `${cell.table} ${cell.row}`)
  for (const [key, cells] of rows) if (key) for (const { id } of cells) lines.set(id, cells)
  return lines
})

/** A block's line: the cells of its table row, or the block with the field lines below it, such as 负责人：马超. */
export const versionLineOf = (version: Version, id: string): readonly Block[] =>
  linesIn(version).get(id) ?? []

export const idsOfLine = (row: VersionedRow | undefined): string[] =>
  row ? versionLineOf(row.version, row.block).map(({ id }) => id) : []

/** The ids of the cells that number a table's rows (序号). */
export const serialsIn = memoizeWeak(({ text }: Version): ReadonlySet<string> => {
  const tables = Map.groupBy(text.blocks, ({ cell }) => cell?.table)
  tables.delete(undefined)
  return new Set(
    [...tables.values()].flatMap((cells) => {
      const column = serialColumn(cells)
      return cells.flatMap(({ id, cell, text: words }) =>
        cell?.column === column && !/\p{L}/u.test(words) ? id : [],
      )
    }),
  )
})

const wordsOfBlock = memoizeWeak(
  ({ kind, text, months = [], fix }: Block): string =>
    `${kind} ${months.join()} ${fix ?? ''} ${withoutParagraphNumber(text)}`,
)

/** What a row's line says, without the numbers that only follow from its position. */
export function wordsOfLine({ version, block }: VersionedRow): string {
  const serials = serialsIn(version)
  let words = ''
  for (const one of versionLineOf(version, block))
    if (!serials.has(one.id)) words = words === '' ? wordsOfBlock(one) : `${words}\n${wordsOfBlock(one)}`
  return words
}

/** A row for a conflict's card: its block if it has that to itself, or else its title and its values. */
export function describeRow(row: VersionedRow): string {
  const { version, block, cells } = row
  const [own, other] = versionLineOf(version, block)
  if (own && !other && rowsOfBlock(version, block).length === 1) return own.text
  const values = FIELD_NAMES.map((field) => fieldWordsIn(row, field))
  return [cells.title, ...values.filter((words) => !cells.title.includes(words))].join(' | ')
}
