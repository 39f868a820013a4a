/** Makes the members whom a typed or pasted line names its owners, once she has left that line. */
import type { Editor } from '@tiptap/core'
import type { Transaction } from '@tiptap/pm/state'
import { hasDecisions } from '#shared/plan/decisions/decisions.ts'
import { type Roster, rosterOwners } from '#shared/reading/table/rosterOwners.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import { FOLLOWS_TEXT } from '../../sync/merge/origins.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { bindingOf, isLocalEdit } from '../yjs/binding.ts'

/** `roster` is asked each time, because the members arrive after the text. Returns the function that stops it. */
export function watchOwners(editor: Editor, roster: () => Roster): () => void {
  const edited = new Set<unknown>()
  let timer: ReturnType<typeof setTimeout> | undefined
  const cursorLine = (): unknown => editor.isFocused && editor.state.selection.$head.parent.attrs['id']
  const store = (): void => {
    // 王芳 may yet become 王芳退休欢送会.
    const left = new Set([...edited].filter((id) => id !== cursorLine()))
    for (const id of left) edited.delete(id)
    const [typed, doc] = [typedPlanOf(editor.state), bindingOf(editor.state)?.doc]
    if (!typed || !doc || typed.isWordsOnly || !editor.isEditable) return
    const blocks = typed.text.blocks.filter(({ id }) => left.has(id))
    const owners = rosterOwners(typed.plan, blocks, roster(), typed.front.decisions)
    if (hasDecisions(owners)) doc.transact(() => writeDecisions(doc, owners), FOLLOWS_TEXT)
  }
  const onTransaction = ({ transaction }: { transaction: Transaction }): void => {
    const range = isLocalEdit(transaction) ? transaction.changedRange() : null
    if (range)
      transaction.doc.nodesBetween(range.from, range.to, ({ attrs }) => {
        if (attrs['row']) edited.add(attrs['id'])
        return false
      })
    if (edited.size <= Number(edited.has(cursorLine()))) return
    clearTimeout(timer)
    timer = setTimeout(store)
  }
  // Losing the focus is a transaction too.
  editor.on('transaction', onTransaction)
  return () => {
    clearTimeout(timer)
    editor.off('transaction', onTransaction)
  }
}
