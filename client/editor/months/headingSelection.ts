/**
 * A selection that starts in a month's heading and goes on below it. The text has no position in the heading, so the
 * selection starts in the first task, and this plugin remembers that it also holds the heading.
 */
import type { Editor } from '@tiptap/core'
import { type EditorState, Plugin, PluginKey, TextSelection, type Transaction } from '@tiptap/pm/state'
import type { BlockId } from '#shared/plan/ids.ts'
import { NODES } from '#shared/text/schema.ts'
import { isItem, SUPPLIES_NUMBERS } from '../commands/listLines.ts'
import { positionOf } from '../navigation/findBlock.ts'
import { isLocalEdit } from '../yjs/binding.ts'

/** Its state is the id of the first task under the selected heading. */
const key = new PluginKey<BlockId | null>('headingSelection')

/** Selects the heading above this task, and the text up to `head`. */
export function selectHeading(editor: Editor, first: BlockId, head = 0): void {
  const [{ tr, doc }, position] = [editor.state, positionOf(editor, first)]
  if (position === null) return
  const selection = TextSelection.between(
    doc.resolve(position + 1),
    doc.resolve(Math.max(position + 1, head)),
  )
  editor.view.dispatch(tr.setSelection(selection).setMeta(key, first))
}

/** Deletes the heading above the cursor's line. What is left of its tasks joins the month directly above. */
function deleteHeading(tr: Transaction, months: unknown): Transaction | null {
  const { $from } = tr.selection
  const { parent, doc } = $from
  if ($from.depth !== 1 || parent.attrs['months'] !== months) return null
  const above = doc.maybeChild($from.index(0) - 1)
  let position = $from.before()
  for (const node of doc.children.slice($from.index(0))) {
    if (node.attrs['months'] !== months) break
    tr.setNodeAttribute(position, 'months', isItem(above) ? above?.attrs['months'] : '')
    tr.setNodeAttribute(position, 'monthHeading', null)
    position += node.nodeSize
  }
  if (position === $from.after() && parent.content.size === 0)
    tr.setNodeMarkup($from.before(), doc.type.schema.nodes[NODES.paragraph], parent.attrs)
  return tr
}

const monthsAt = ({ selection }: EditorState): unknown => selection.$anchor.parent.attrs['months']

export function headingSelection(editor: Editor): Plugin {
  let marked: Element | null | undefined
  return new Plugin<BlockId | null>({
    key,
    state: {
      init: () => null,
      apply: (tr, first, before) => {
        if (first === null) return (tr.getMeta(key) as BlockId | undefined) ?? null
        const { $anchor, anchor, head } = tr.selection
        const isHeld = $anchor.parentOffset === 0 && $anchor.parent.attrs['id'] === first
        const isKept =
          isHeld && !isLocalEdit(tr) && (head > anchor || (head === anchor && before.selection.empty))
        return (tr.getMeta(key) as BlockId | undefined) ?? (isKept ? first : null)
      },
    },
    appendTransaction: (transactions, before, after) => {
      const isReplaced =
        !before.selection.empty &&
        after.selection.empty &&
        transactions.some((tr) => isLocalEdit(tr) && !tr.getMeta(SUPPLIES_NUMBERS))
      return key.getState(before) && isReplaced ? deleteHeading(after.tr, monthsAt(before)) : null
    },
    props: {
      handleKeyDown: ({ state, dispatch }, event) => {
        if (!key.getState(state) || !state.selection.empty || !['Backspace', 'Delete'].includes(event.key))
          return false
        dispatch(deleteHeading(state.tr, monthsAt(state)) ?? state.tr)
        return true
      },
    },
    view: () => ({
      update: (view) => {
        const first = key.getState(view.state)
        const line = first ? view.nodeDOM(positionOf(editor, first) ?? 0) : null
        marked?.classList.remove('heading-selected')
        marked = line instanceof Element ? line.previousElementSibling : null
        marked?.classList.add('heading-selected')
      },
    }),
  })
}
