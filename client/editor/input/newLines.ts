/** Remembers which lines the author has typed or edited in this editor. The reader changes no others. */
import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Transaction } from '@tiptap/pm/state'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { NewLine } from '#shared/reading/typing/parts.ts'
import { transferOf } from '../transferOf.ts'
import { isLocalEdit } from '../yjs/binding.ts'
import { changedIds } from '../schema/ids.ts'
import { isParagraph, SUPPLIES_NUMBERS } from '../commands/listLines.ts'

/**
 * `node` is the line as it was when it got its state:
 * - `empty`: she has typed nothing in it yet.
 * - `typed`: it waits for the reader. If its kind has changed since, she chose that kind.
 * - `read`: it may be revised when more lines come, for as long as nobody changes it.
 * - `returned`: she took its reading back. It is read again once she rewords it.
 * - `edited`: an older line. It is read only if its words open a month or a section.
 */
export type TrackedLine = NewLine & { node: Node; state: 'empty' | 'typed' | 'read' | 'returned' | 'edited' }

/** By block id. */
export const newLinesOf = memoizeWeak((_editor: Editor) => new Map<unknown, TrackedLine>())

/** Marks the transactions that turn lines into blocks. */
export const READS_LINES = 'readsLines'

/** Whether a line has nothing but what Enter supplied. */
export const hasNoWords = (node: Node, line?: NewLine): boolean =>
  node.content.size === (isParagraph(node) ? (line?.supplied.length ?? 0) : 0)

/** Once she no longer types from top to bottom, what comes next says nothing about the lines that were read. */
export function forgetReadLines(editor: Editor): void {
  const lines = newLinesOf(editor)
  for (const [id, { state }] of lines) if (state === 'read') lines.delete(id)
}

/** Follows the lines to which a paste has given other ids. */
export function followIds(editor: Editor, transaction: Transaction): void {
  const lines = newLinesOf(editor)
  const ids = [...changedIds(transaction)]
  const moved = ids.map(([old, id]) => [id, lines.get(old)] as const)
  for (const id of ids.flat()) lines.delete(id)
  for (const [id, line] of moved) if (line) lines.set(id, line)
}

/** Follows her edits of the line at the cursor. */
export function trackLine(editor: Editor, transaction: Transaction): void {
  const { before, doc, selection } = transaction
  const { depth, parent } = selection.$from
  if (!isLocalEdit(transaction) || transaction.getMeta(READS_LINES) || depth !== 1) return
  if (transaction.getMeta(SUPPLIES_NUMBERS)) forgetReadLines(editor)
  const [node, lines, id] = [
    before.maybeChild(selection.$from.index(0)),
    newLinesOf(editor),
    parent.attrs['id'],
  ]
  if (!node || node === parent || node.attrs['id'] !== id || before.childCount !== doc.childCount) return
  let line = lines.get(id)
  if (node.content.size === 0 && line?.state !== 'empty' && line?.state !== 'typed')
    lines.set(id, (line = { node, state: 'empty', supplied: '', keepsKind: !isParagraph(node) }))
  const isRevisable = line?.state === 'read' && isParagraph(node) && node.eq(line.node)
  if (line === undefined || (line.state === 'read' && !isRevisable)) {
    lines.set(id, { node, state: 'edited', supplied: '' })
    return
  }
  if (isRevisable || line.state === 'returned' || (line.state === 'empty' && hasNoWords(node, line)))
    line.state = 'typed'
  if (transferOf(transaction)) line.isPasted = true
  if (isParagraph(parent) && !parent.textContent.startsWith(line.supplied)) line.supplied = ''
}
