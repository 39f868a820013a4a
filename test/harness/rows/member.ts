/** One member's edits of the table, on her own document. */
import type * as Y from 'yjs'
import { BlockId } from '#shared/plan/ids.ts'
import type { Change } from '#shared/writing/change/change.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import type { Operation, RowRef } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { write } from '#shared/writing/write.ts'
import { fork } from '../merge/replicas.ts'
import { staleTotals, wrongNumbers } from './arithmetic.ts'
import type { Base } from './base.ts'
import { blockOf, type Field, FIELDS, type Name, type Row, type View, viewOf } from './view.ts'

export type SetField = 'target' | 'time' | 'frequency' | 'status' | 'owners' | 'budget'

/** What a member means to do to the row `id`. `value` is what its cell should then show. */
export type Edit = {
  id: string
  /** She makes the edit in the text, and not in the table: `old` becomes `words` in the row's block. */
  typed?: { old: string; words: string }
} &
  /** Adds or deletes `words` that are no field of the row. */
  (
    | { type: 'addWords' | 'cutWords'; words: string }
    | { type: 'set'; field: SetField; words: string; value: string }
    | { type: 'rename'; words: string; word: string }
    | { type: 'move'; month: number }
    | { type: 'reorder'; place: 'before' | 'after'; other: string }
    | { type: 'add'; kind: RowRef['kind']; words: string; near: string; budget?: string; month?: number }
    | { type: 'total'; words: string; value: string }
    | { type: 'delete' | 'drop' | 'makeCost' | 'makeGoal' | 'makeTask' | 'count' | 'dismiss' }
  )

const NEW_KIND = { makeCost: 'cost', makeGoal: 'goal', makeTask: 'monthlyItem' } as const

/** Only a goal has a target, and only a task the others. */
export const FIELDS_OF_ONE_KIND = ['target', 'frequency', 'status'] as const

export const makesEntry = ({ type }: Edit): boolean => type === 'makeGoal' || type === 'makeTask'

/** A text, and the edits that led to it. */
export type Version = { doc: Y.Doc; text: ReadText; view: View; names: Name[]; edits: Edit[] }

/** The fields of its row that an edit is meant to change. */
export function fieldsOf(edit: Edit): Field[] {
  switch (edit.type) {
    case 'set':
      return edit.field === 'budget' ? ['budget', 'counted'] : [edit.field]
    case 'rename':
      return ['name']
    case 'move':
      return ['time']
    case 'total':
      return ['budget']
    case 'drop':
    case 'makeCost':
    case 'makeGoal':
    case 'makeTask':
      return ['kind']
    case 'count':
    case 'dismiss':
      return ['kind', 'counted']
    case 'add':
    case 'delete':
    case 'reorder':
    case 'addWords':
    case 'cutWords':
      return []
  }
}

function operationOf(edit: Edit, view: View, newId: () => BlockId): Operation | undefined {
  const { ref: entry, sum } = view.get(edit.id) ?? {}
  switch (edit.type) {
    case 'total':
      return { type: 'budget', words: edit.words }
    case 'add': {
      const { kind, words: what, budget, month } = edit
      const near = kind === 'cost' ? undefined : view.get(edit.near)?.ref?.block
      const changes = { what, ...(budget && { budget }) }
      return { type: 'add', id: newId(), kind, changes, near, ...(month && { months: [month] }) }
    }
    case 'count':
    case 'dismiss':
      return sum && { type: 'sum', sum, as: edit.type === 'count' ? 'cost' : 'leftOut' }
    case 'set':
      return (
        entry && { type: 'set', entry, changes: { [edit.field === 'time' ? 'due' : edit.field]: edit.words } }
      )
    case 'rename':
      return entry && { type: 'set', entry, changes: { what: edit.words } }
    case 'move':
      return entry?.kind === 'monthlyItem' ? { type: 'move', entry, months: [edit.month] } : undefined
    case 'reorder': {
      const other = view.get(edit.other)?.ref
      return entry && other && { type: 'reorder', entry, place: edit.place, other }
    }
    case 'makeCost':
    case 'makeGoal':
    case 'makeTask':
      return entry && { type: 'kind', of: entry, kind: NEW_KIND[edit.type] }
    case 'addWords':
    case 'cutWords':
      return undefined
    case 'delete':
    case 'drop':
      return entry && { type: edit.type, entry }
  }
}

export function comesBefore(view: View, first: string, second: string): boolean {
  const ids = [...view.keys()]
  return ids.indexOf(first) < ids.indexOf(second)
}

function hasItsEffect(edit: Edit, view: View): boolean {
  const row = view.get(edit.id)
  if (edit.type === 'delete' || row === undefined) return edit.type === 'delete' && row === undefined
  const { values } = row
  switch (edit.type) {
    case 'set':
      return values[edit.field] === edit.value
    case 'total':
      return values.budget === edit.value
    case 'rename':
      return values.title.includes(edit.word)
    case 'move':
      return row.months?.join() === String(edit.month)
    case 'reorder':
      return comesBefore(view, edit.id, edit.other) === (edit.place === 'before')
    case 'add':
      return (
        values.kind === edit.kind && (edit.month === undefined || row.months?.join() === String(edit.month))
      )
    case 'drop':
      return values.kind === 'dropped' || values.kind === 'dismissed'
    case 'makeCost':
    case 'makeGoal':
    case 'makeTask':
      return values.kind === NEW_KIND[edit.type]
    case 'addWords':
    case 'cutWords':
      return true
    case 'count':
      return values.kind === 'cost' || values.counted === 'yes'
    case 'dismiss':
      return values.kind === 'dismissed' || values.counted === 'dismissed'
  }
}

/** Whether `row` is a later clause of a deleted row's sentence, which the reader now takes for a row. */
export const isRestOf = (row: Row | undefined, deleted: Row | undefined): boolean =>
  row?.values.name === '' && blockOf(row) === blockOf(deleted)

/** A title may have the words of a field, so it can change with any of them. */
function changesNothingElse(edit: Edit, before: View, after: View): boolean {
  const isKept = (id: string, old: Row | undefined, now: Row | undefined): boolean => {
    // Typing that leaves such a row may as well be a rename.
    if (old === undefined && edit.type === 'delete' && !edit.typed) return isRestOf(now, before.get(edit.id))
    if (old === undefined || now === undefined) return id === edit.id
    const meant = ['title', ...(id === edit.id ? fieldsOf(edit) : [])]
    if (id === edit.id && makesEntry(edit)) meant.push(...FIELDS_OF_ONE_KIND)
    return FIELDS.every((field) => {
      const [was, is] = [old.values[field], now.values[field]]
      return meant.includes(field) || was === is || was === undefined || is === undefined
    })
  }
  return [...before.keys(), ...after.keys()].every((id) => isKept(id, before.get(id), after.get(id)))
}

const slipsIn = ({ text, view }: Pick<Version, 'text' | 'view'>): number =>
  staleTotals(text.blocks, view).length + wrongNumbers(text.blocks).length

export const startOf = ({ doc, text, view, names }: Base, client: number): Version => ({
  doc: fork(client, doc),
  text,
  view,
  names,
  edits: [],
})

/** If `words` begin with `old`, she only types the rest. */
function typedChange({ text, view }: Version, { id, typed }: Edit): Change | null {
  const block = text.blocks.find((one) => one.id === blockOf(view.get(id)))
  if (!typed || !block?.text.includes(typed.old)) return null
  const start = block.text.indexOf(typed.old)
  const kept = typed.words.startsWith(typed.old) ? typed.old.length : 0
  const edit = { from: start + kept, to: start + typed.old.length, text: typed.words.slice(kept) }
  return { steps: [{ type: 'edit', block: block.id, ...edit }], decisions: {} }
}

function tableChange(text: ReadText, view: View, edit: Edit, newId: () => BlockId): Change | null {
  const operation = operationOf(edit, view, newId)
  if (operation === undefined) return null
  const { change, refused } = write(text, [operation], newId)
  return refused.size > 0 ? null : change
}

/** `miswritten`: the member's own table does not show what she meant, which is no fault of the merge. */
export function edited(
  base: Base,
  before: Version,
  edit: Edit,
  isWordsOnly = false,
): Version | 'refused' | 'miswritten' {
  let count = 0
  const newId = (): BlockId => BlockId.parse(`n${before.doc.clientID}e${before.edits.length}x${count++}`)
  const change = edit.typed
    ? typedChange(before, edit)
    : tableChange(isWordsOnly ? { ...before.text, isWordsOnly } : before.text, before.view, edit, newId)
  if (change === null || change.steps.length + Object.keys(change.decisions).length === 0) return 'refused'
  const doc = fork(before.doc.clientID, before.doc)
  applyToDoc(doc, change, newId)
  const text = base.read(doc)
  const word = edit.type === 'add' ? edit.id : edit.type === 'rename' ? edit.word : undefined
  const kind = before.names.find(({ id }) => id === edit.id)?.kind
  const names = word === undefined ? before.names : [...before.names, { id: edit.id, word, kind }]
  const view = viewOf(text, names)
  const isMeant =
    hasItsEffect(edit, view) &&
    changesNothingElse(edit, before.view, view) &&
    slipsIn({ text, view }) <= slipsIn(before)
  return isMeant ? { doc, text, view, names, edits: [...before.edits, edit] } : 'miswritten'
}
