/**
 * Once she has left a line that she typed, pasted or edited, stores that it is a row, and which members own it.
 * A line that she makes a row gets its owners at once.
 */
import type { Editor } from '@tiptap/core'
import type { Transaction } from '@tiptap/pm/state'
import { hasDecisions } from '#shared/plan/decisions/decisions.ts'
import { type Roster, rosterOwners } from '#shared/reading/table/rosterOwners.ts'
import { rowOfEditedLine } from '#shared/reading/typing/editedLines.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import { FOLLOWS_TEXT } from '../../sync/merge/origins.ts'
import { positionOf } from '../navigation/findBlock.ts'
import { typedBlock, typedPlanOf, type TypedPlanState } from '../readings/typedPlan.ts'
import { bindingOf, isLocalEdit } from '../yjs/binding.ts'
import { inLastUndo } from '../yjs/undo.ts'
import { READS_LINES } from './newLines.ts'

type Ids = ReadonlySet<unknown>

function decideLines(editor: Editor, typed: TypedPlanState, ids: Ids): void {
  const { tr } = editor.state
  for (const block of typed.text.blocks) {
    const row = ids.has(block.id) ? rowOfEditedLine(typed, block) : undefined
    const position = row ? positionOf(editor, block.id) : null
    if (position !== null) tr.setNodeAttribute(position, 'row', row)
  }
  if (tr.docChanged) inLastUndo(editor, () => editor.view.dispatch(tr.setMeta(READS_LINES, true)))
}

function storeOwners(editor: Editor, ids: Ids, roster: Roster): void {
  const [typed, doc] = [typedPlanOf(editor.state), bindingOf(editor.state)?.doc]
  if (!typed || !doc) return
  const blocks = typed.text.blocks.filter(({ id }) => ids.has(id))
  const owners = rosterOwners(typed.plan, blocks, roster, typed.front.decisions)
  if (hasDecisions(owners)) doc.transact(() => writeDecisions(doc, owners), FOLLOWS_TEXT)
}

/** `roster` is asked each time, because the members arrive after the text. Returns the function that stops it. */
export function watchLeftLines(editor: Editor, roster: () => Roster): () => void {
  const edited = new Set<unknown>()
  /** Those in which she typed. A line that only moved, or got another number, stays as it was. */
  const retyped = new Set<unknown>()
  let timer: ReturnType<typeof setTimeout> | undefined
  const cursorLine = (): unknown => editor.isFocused && editor.state.selection.$head.parent.attrs['id']
  const store = (): void => {
    if (editor.view.composing) return
    // 王芳 may yet become 王芳退休欢送会.
    const left = new Set([...edited].filter((id) => id !== cursorLine()))
    const older = left.intersection(retyped)
    for (const id of left) for (const ids of [edited, retyped]) ids.delete(id)
    const typed = typedPlanOf(editor.state)
    if (!typed || typed.isWordsOnly || !editor.isEditable) return
    if (older.size > 0) decideLines(editor, typed, older)
    storeOwners(editor, left, roster())
  }
  const onTransaction = ({ transaction }: { transaction: Transaction }): void => {
    const range = isLocalEdit(transaction) ? transaction.changedRange() : null
    if (range) {
      const isTyping = typedBlock(transaction) !== null
      transaction.doc.nodesBetween(range.from, range.to, ({ attrs }) => {
        // Of lines that are undecided, only a goal or an item can become one row.
        const isOlder = isTyping && !attrs['row'] && 'row' in attrs && 'number' in attrs
        if (isOlder) retyped.add(attrs['id'])
        if (isOlder || (attrs['row'] && attrs['row'] !== 'none')) edited.add(attrs['id'])
        return false
      })
    }
    if (edited.size <= Number(edited.has(cursorLine()))) return
    clearTimeout(timer)
    timer = setTimeout(store)
  }
  const onChosen = (ids: Ids): void => storeOwners(editor, ids, roster())
  // Losing the focus is a transaction too.
  editor.on('transaction', onTransaction).on('rowsChosen', onChosen)
  return () => {
    clearTimeout(timer)
    editor.off('transaction', onTransaction).off('rowsChosen', onChosen)
  }
}
