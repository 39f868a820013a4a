/** Two members' edits of one plan, made with the table's operations or typed, and merged in both orders. */
import type * as Y from 'yjs'
import type { Change } from '#shared/writing/change/change.ts'
import { sumsOfPlan } from '#shared/writing/costs/sums.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { Operation, RowRef } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { write } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { costsIn, costWith, entryWith, planOf, rowsIn } from '../../harness/operations.ts'
import { type Base, baseOf } from '../../harness/rows/base.ts'
import { acceptLate, chooseMine, mergeOnReturn } from '../../harness/rows/product.ts'

export type Edit = (text: ReadText) => Change

export const rowWith = (text: ReadText, words: string): RowRef =>
  costsIn(text).some(({ title }) => title.includes(words)) ? costWith(text, words) : entryWith(text, words)

export const operation =
  (make: (text: ReadText) => Operation): Edit =>
  (text) => {
    const { change, refused } = write(text, [make(text)], testId)
    if (refused.size > 0) throw new Error(`refused: ${[...refused.values()].join()}`)
    return change
  }

export const set = (words: string, changes: ChangedWords): Edit =>
  operation((text) => ({ type: 'set', entry: rowWith(text, words), changes }))
export const remove = (words: string): Edit =>
  operation((text) => ({ type: 'delete', entry: rowWith(text, words) }))
export const make = (words: string, kind: RowRef['kind']): Edit =>
  operation((text) => ({ type: 'kind', of: rowWith(text, words), kind }))
export const addTask = (what: string, month: number): Edit =>
  operation(() => ({ type: 'add', id: testId(), kind: 'monthlyItem', changes: { what }, months: [month] }))
export const addCost = (what: string, budget: string): Edit =>
  operation(() => ({ type: 'add', id: testId(), kind: 'cost', changes: { what, budget } }))
export const dismiss = (figure: string): Edit =>
  operation((text) => {
    const found = sumsOfPlan(text).find(({ sum }) => sum.quote.includes(figure))
    if (found === undefined) throw new Error(`no sum has ${figure}`)
    return { type: 'sum', sum: found.sum, as: 'leftOut' }
  })

/** Turns `old` into `words` by typing only the part that differs. */
export const retype =
  (old: string, words: string): Edit =>
  ({ blocks }) => {
    const block = blocks.find(({ text }) => text.includes(old))
    if (block === undefined) throw new Error(`no block has ${old}`)
    const [at, most] = [block.text.indexOf(old), Math.min(old.length, words.length)]
    let [start, end] = [0, 0]
    while (start < most && old[start] === words[start]) start++
    while (end < most - start && old.at(-end - 1) === words.at(-end - 1)) end++
    const text = words.slice(start, words.length - end)
    return {
      steps: [{ type: 'edit', block: block.id, from: at + start, to: at + old.length - end, text }],
      decisions: {},
    }
  }

function after(base: Base, client: number, edits: Edit[], isWordsOnly = false): Y.Doc {
  const doc = fork(client, base.doc)
  for (const edit of edits) applyToDoc(doc, edit({ ...base.read(doc), isWordsOnly }), testId)
  return doc
}

/** A plan after edits that both members have. */
export function shared(text: string | ReadText, ...edits: Edit[]): Base {
  const base = baseOf(typeof text === 'string' ? planOf(text) : text)
  return { ...base, doc: after(base, 9, edits) }
}

/** `kept` is the merged text, and `mine` the text after Use mine on each conflict. */
export function merged(base: Base, first: Edit[], second: Edit[]) {
  const { doc, conflicts } = mergeOnReturn(base.doc, after(base, 3, second), after(base, 2, first))
  const kept = base.read(doc)
  const outcomes = conflicts.map((conflict) => chooseMine(doc, conflict))
  return { kept, conflicts, outcomes, mine: base.read(doc) }
}

export const inBothOrders = (base: Base, a: Edit[], b: Edit[]) => [merged(base, a, b), merged(base, b, a)]

/** Accepts the `suggested` edits after a colleague's. */
export function accepted(base: Base, colleague: Edit[], suggested: Edit[]) {
  const doc = after(base, 2, colleague)
  const outcomes = acceptLate(base.doc, after(base, 3, suggested, true), doc).map(({ outcome }) => outcome)
  return { outcomes, kept: base.read(doc) }
}

/** Each row of the table as its kind and its filled cells. */
export const tableOfText = (text: ReadText): string[] => [
  ...rowsIn(text).map(({ kind, cells }) => [kind, ...Object.values(cells)].filter(Boolean).join('|')),
  ...costsIn(text).map(({ title, amount }) => `cost|${title}|${amount.value}`),
]
