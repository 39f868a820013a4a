/** What a member would see in a document: its prose, and its task table. */
import type * as Y from 'yjs'
import { sum } from '#shared/plan/lib/sum.ts'
import { costRows } from '#shared/reading/table/costRows.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { FRONT } from '#shared/text/schema.ts'
import type { RowRef } from '#shared/writing/operations.ts'
import { readText } from '#shared/writing/write.ts'
import { partsOf, textOf, wordsIn } from './planText.ts'

export const FIELDS = ['due', 'owners', 'budget'] as const
export type Field = (typeof FIELDS)[number]

/** Nobody renames a row, and no two have one title, so the checks need no matcher. */
export type Row = Record<'title' | Field, string> & { ref: RowRef }

export type Table = {
  /** The items and the costs. */
  rows: readonly Row[]
  /** Each row's title, and `factOf` each of its fields. */
  facts: ReadonlySet<string>
  /** The 合计 as it is written, and what the costs come to. */
  total: { stated: number | undefined; costs: number }
  /** The cells below 序号. */
  serials: readonly string[]
}

/** `whole` differs between any two documents that look different. */
export type View = { text: string; table: Table; whole: string }

export const NOTHING: View = {
  text: '',
  table: { rows: [], facts: new Set(), total: { stated: undefined, costs: 0 }, serials: [] },
  whole: '',
}

export const factOf = (title: string, field: Field, value: string): string =>
  `${title} (${field}: ${value || 'none'})`

export const factsOf = (row: Omit<Row, 'ref'>): string[] => [
  row.title,
  ...FIELDS.map((field) => factOf(row.title, field, row[field])),
]

function readTable(doc: Y.Doc): Table {
  const { plan, blocks } = readText(blocksOfDoc(doc))
  const table = taskTableOf(plan, blocks)
  const rows = [...table.rows.filter(({ kind }) => kind !== 'goal'), ...costRows(table)].map(
    ({ block, kind, index, cells: { title, time, owners, budget } }): Row => ({
      title,
      due: time,
      owners,
      budget,
      ref: { block, kind, index },
    }),
  )
  return {
    rows,
    facts: new Set(rows.flatMap(factsOf)),
    total: { stated: table.stated?.value, costs: sum(table.costs.map(({ amount }) => amount.value)) },
    serials: blocks.flatMap(({ cell, text }) => (cell?.column === 0 && cell.row > 0 ? text : [])),
  }
}

/** All replicas pass through the same few tables, and reading is slow. */
const tables = new Map<string, Table>()
const MAX_TABLES = 200

const views = new WeakMap<Y.Doc, View>()

export function viewOf(doc: Y.Doc): View {
  const known = views.get(doc)
  if (known !== undefined) return known
  const text = textOf(doc)
  const front = Array.from(doc.getMap(FRONT), (entry) => entry.join('=')).toSorted()
  const key = [...front, ...partsOf(doc).rest.map((block) => block.toJSON())].join('\n')
  if (tables.size > MAX_TABLES) tables.clear()
  const view = { text, table: tables.get(key) ?? readTable(doc), whole: `${text}\n${key}` }
  tables.set(key, view.table)
  views.set(doc, view)
  doc.once('afterTransaction', () => views.delete(doc))
  return view
}

export const describeTable = ({ rows, total }: Table): string =>
  [
    ...rows.map((row) => [row.title, ...FIELDS.map((field) => row[field])].filter(Boolean).join(' ')),
    `合计${total.stated}`,
  ].join(', ')

/** Whether it has this word, row or value. */
export const shows = ({ text, table }: View, mark: string): boolean =>
  text.includes(mark) || table.facts.has(mark)

/** Its words, and the titles of its rows. */
export const namesIn = ({ text, table }: View): string[] => [
  ...wordsIn(text),
  ...table.rows.map(({ title }) => title),
]
