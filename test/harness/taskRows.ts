/** The task table's rows and edits, on a `HeadlessEditor`. */
import * as Y from 'yjs'
import type { BlockId } from '#shared/plan/ids.ts'
import { blocksOfText, documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import type { NewEntry } from '../../client/editor/readings/fixRequest.ts'
import type { TypedPlanState } from '../../client/editor/readings/typedPlan.ts'
import type { FormChanges } from '../../client/features/fieldEditor/draft.ts'
import type { SaveObstacle } from '../../client/features/fieldEditor/saveFields.ts'
import { testId } from './ids.ts'
import { entryDraftOf, openEntry, saveFields, typedPlanOf } from './merge/clientModules.ts'
import { HeadlessEditor } from './merge/headlessEditor.ts'

/** Of plain text or Markdown, which can have a table. */
export function docOf(source: string): Y.Doc {
  const doc = new Y.Doc()
  const { front, blocks } = blocksOfText(documentOf(source), testId)
  writeBlocks(doc, front, blocks)
  return doc
}

export const editorOf = (source: string): HeadlessEditor => new HeadlessEditor(docOf(source))

export function typedOf({ editor }: HeadlessEditor): TypedPlanState {
  const typed = typedPlanOf(editor.state)
  if (typed === undefined) throw new Error('the editor has no reader')
  return typed
}

export const rowsOf = (author: HeadlessEditor): TaskRow[] =>
  taskTableOf(typedOf(author).plan, typedOf(author).text.blocks).rows

export function rowWith(author: HeadlessEditor, words: string): TaskRow {
  const row = rowsOf(author).find(({ cells }) => cells.title.includes(words))
  if (row === undefined) throw new Error(`no row has ${words}`)
  return row
}

function save(
  author: HeadlessEditor,
  ref: Parameters<typeof openEntry>[1],
  changes: FormChanges,
): Promise<SaveObstacle | null> {
  const opened = openEntry(typedOf(author), ref)
  if (opened === null) throw new Error('the entry is gone')
  return saveFields(author.editor, entryDraftOf(opened, changes))
}

export const setCell = (
  author: HeadlessEditor,
  words: string,
  changes: FormChanges,
): Promise<SaveObstacle | null> => save(author, rowWith(author, words), changes)

export async function addRow(
  author: HeadlessEditor,
  entry: Partial<NewEntry>,
  changes: FormChanges,
): Promise<BlockId> {
  const adding: NewEntry = { kind: 'monthlyItem', months: [], atCursor: false, ...entry }
  const block = testId()
  const obstacle = await save(author, { block, kind: adding.kind, index: 0, adding }, changes)
  if (obstacle !== null) throw new Error(obstacle.reason)
  return block
}
