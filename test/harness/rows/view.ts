/** What a member sees in the table. Each row is known by a word of its title, and never by `matchRows`. */
import { withoutStruck } from '#shared/reading/reader/text/struck.ts'
import { cellsOf } from '#shared/reading/table/cells.ts'
import { costRows } from '#shared/reading/table/costRows.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { isTotalOfLines, sumsOfPlan } from '#shared/writing/costs/sums.ts'
import type { RowRef, SumRef } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { KNOWN_NAMES } from './plans.ts'

/** `open` is a sum that is left out until somebody decides, and `total` the total budget. */
export type Kind = RowRef['kind'] | 'dropped' | 'open' | 'dismissed' | 'total'

/** `name` is the row's words that its title has. `counted` is about an entry's budget. */
export const FIELDS = [
  'kind',
  'name',
  'title',
  'target',
  'time',
  'frequency',
  'status',
  'owners',
  'budget',
  'counted',
] as const
export type Field = (typeof FIELDS)[number]

export type Row = {
  /** A field that the row's kind does not show is absent. */
  values: { kind: Kind; title: string } & Partial<Record<Field, string>>
  ref?: RowRef
  /** Its sum, if that is left out. */
  sum?: SumRef
  months?: readonly number[]
  /** The later clauses of a dropped row's sentence, which its title had but its quote may lack. */
  rest?: string
}

/** By id, in the order of the table. A row that is there twice has a second id, with a #. */
export type View = Map<string, Row>

/** A word that identifies a row. With a `kind`, a row of another kind has the word too, as a goal inside an item. */
export type Name = { id: string; word: string; kind?: Kind | undefined }

export const TOTAL = 'the total budget'

export const blockOf = (row: Row | undefined): string | undefined => (row?.ref ?? row?.sum)?.block

function listedRows({ plan, blocks }: ReadText): Row[] {
  const table = taskTableOf(plan, withoutStruck(blocks))
  const entries = table.rows.map(({ block, kind, index, cells, entry, cost, months }): Row => {
    const own = plan.budget?.leftOut.find(
      (one) => one.hasEntry && one.block === block && cost === null && cells.budget.includes(one.quote),
    )
    const values = {
      ...cells,
      // The table shows a block's only goal with all of the block's words, those of a dropped goal included.
      title: cellsOf(entry, plan.lang).title,
      kind,
      status: 'pending' in entry && entry.pending ? 'pending' : '',
      budget: cost ? String(cost.value) : own ? String(own.amount.value) : cells.budget,
      counted: cells.budget === '' ? '' : cost ? 'yes' : own?.isDecided ? 'dismissed' : 'open',
    }
    return { values, ref: { block, kind, index }, months, ...(own && { sum: own }) }
  })
  const costs = costRows(table).map(({ block, kind, index, sum }) => ({
    values: { kind, title: sum.title, budget: String(sum.amount.value) },
    ref: { block, kind, index },
  }))
  return [...entries, ...costs]
}

/** The words and sums that the table does not count. */
const unlistedRows = ({ plan: { dropped = [], budget }, blocks }: ReadText): Row[] => [
  ...dropped.map(({ block, quote }): Row => {
    const [, after = ''] = blocks.find(({ id }) => id === block)?.text.split(quote) ?? []
    return { values: { kind: 'dropped', title: quote }, rest: /^[，,][^。；;.]*/u.exec(after)?.[0] ?? '' }
  }),
  ...(budget?.leftOut ?? [])
    .filter(({ hasEntry, reason }) => !hasEntry && reason !== 'target')
    .map((sum): Row => {
      const kind = sum.isDecided ? 'dismissed' : 'open'
      return { values: { kind, title: sum.title, budget: String(sum.amount.value) }, sum }
    }),
]

/** A 合计 that serves as the budget follows its costs, and is nobody's value. */
function totalBudgetOf(text: ReadText): string {
  const stated = text.plan.budget?.stated ? sumsOfPlan(text).find(({ role }) => role === 'stated') : undefined
  return stated && !isTotalOfLines(stated) ? String(stated.sum.amount.value) : ''
}

export function viewOf(text: ReadText, names: readonly Name[]): View {
  const view: View = new Map()
  const namesOf = ({ values: { title, kind } }: Row): Name[] =>
    names.filter((name) => title.includes(name.word) && (name.kind ?? kind) === kind)
  const put = (row: Row, own: readonly Name[]): void => {
    const first = own[0]?.id ?? `${row.values.kind} “${row.values.title}”`
    let id = first
    for (let count = 2; view.has(id); count++) id = `${first} #${count}`
    view.set(id, { ...row, values: { ...row.values, name: own.map(({ word }) => word).join('+') } })
  }
  // A cost's title reaches back over the dropped rows before it, so its own name is the last.
  const isDropped = ({ word }: Name): boolean =>
    !!text.plan.dropped?.some(({ quote }) => quote.includes(word))
  const lastOf = ({ values: { title } }: Row, own: readonly Name[]): Name[] => {
    const last = own.toSorted((a, b) => title.indexOf(a.word) - title.indexOf(b.word)).at(-1)
    return own.filter((name) => name.id === last?.id || !isDropped(name))
  }
  for (const row of listedRows(text))
    put(row, row.values.kind === 'cost' ? lastOf(row, namesOf(row)) : namesOf(row))
  for (const row of unlistedRows(text)) {
    // Dropped words may be a whole sentence, with the names of rows that still count.
    const [own = []] = [row.values.title, row.rest ?? '']
      .map((title) => namesOf({ values: { ...row.values, title } }).filter(({ id }) => !view.has(id)))
      .filter(({ length }) => length > 0)
    const mine = own.filter(({ id }) => id === own[0]?.id)
    if (mine.length > 0) put(row, mine)
  }
  return view.set(TOTAL, { values: { kind: 'total', title: '', budget: totalBudgetOf(text) } })
}

/** Pieces of a title that no field's words are likely to be among, the last first. */
function piecesOf(title: string): string[] {
  const runs = title.match(/(?:(?![一二三四五六七八九十两年月日周季每次元节])\p{Script=Han})+/gu) ?? []
  const grams = (size: number): string[] =>
    runs.flatMap((run) => Array.from({ length: run.length - size + 1 }, (_, at) => run.slice(at, at + size)))
  return [...grams(2), ...grams(3), ...grams(4), ...(title.match(/\b[a-z]{5,}\b/gu) ?? [])].toReversed()
}

/** A word for each row that has one which the text has only once. The other rows are known by their whole titles. */
export function namesIn(text: ReadText): Name[] {
  const all = text.blocks.map((block) => block.text).join('\n')
  const listed = listedRows(text)
  const rows = [...listed, ...unlistedRows(text)]
  return rows.flatMap((row): Name[] => {
    const { title, kind } = row.values
    const words = [...KNOWN_NAMES.filter((word) => title.includes(word)), ...piecesOf(title)].filter(
      (word) => all.includes(word) && all.indexOf(word) === all.lastIndexOf(word),
    )
    const sharing = (word: string): Row[] =>
      (row.ref ? listed : rows).filter((other) => other !== row && other.values.title.includes(word))
    const own = words.find((word) => sharing(word).length === 0)
    if (own !== undefined) return [{ id: own, word: own }]
    const word = words.find((one) => sharing(one).every(({ values }) => values.kind !== kind))
    return word === undefined || !row.ref ? [] : [{ id: `${word} (${kind})`, word, kind }]
  })
}
