import type { Command, Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import { columnWords } from '../messages/columns.ts'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { ColumnRoleSelect } from './ColumnRoleSelect.tsx'
import { currentColumnRole, setColumnRole } from '../format/columnRole.ts'
import { mergeSelectedCells, mergeWithNext, splitMergedCell } from '../format/tables.ts'
import { addMissingCells } from '../schema/tables.ts'
import { asOneUndo } from '../yjs/undo.ts'

/** Without a mouse, cells cannot be selected by dragging, so they are merged with a neighbour. */
const CELL_TOOLS: readonly {
  name: 'mergeCells' | 'mergeRight' | 'mergeDown' | 'splitCell'
  command: Command
  isForTouch?: true
}[] = [
  { name: 'mergeCells', command: mergeSelectedCells },
  { name: 'mergeRight', command: mergeWithNext('horiz'), isForTouch: true },
  { name: 'mergeDown', command: mergeWithNext('vert'), isForTouch: true },
  { name: 'splitCell', command: splitMergedCell },
]

/** Row, column and cell actions for the current table. */
export function TableTools({ editor, onChoosing }: { editor: Editor; onChoosing: (is: boolean) => void }) {
  const words = useMessages(editorWords)
  const cellWords = useMessages(toolbarWords)
  const possible = useEditorState({
    editor,
    selector: ({ editor: now }) => CELL_TOOLS.map(({ command }) => now.can().command(command)),
  })
  const { thisColumn } = useMessages(columnWords)
  const role = useEditorState({ editor, selector: ({ editor: now }) => currentColumnRole(now.state) })
  const tools: { name: string; className?: string | undefined; run: () => void }[] = [
    { name: words.rowAbove, run: () => editor.chain().focus().addRowBefore().run() },
    { name: words.rowBelow, run: () => editor.chain().focus().addRowAfter().run() },
    { name: words.columnBefore, run: () => editor.chain().focus().addColumnBefore().run() },
    { name: words.columnAfter, run: () => editor.chain().focus().addColumnAfter().run() },
    { name: words.headerRow, run: () => editor.chain().focus().toggleHeaderRow().run() },
    { name: words.rowDelete, run: () => editor.chain().focus().deleteRow().run() },
    { name: words.columnDelete, run: () => editor.chain().focus().deleteColumn().run() },
    { name: words.tableDelete, run: () => editor.chain().focus().deleteTable().run() },
    ...CELL_TOOLS.filter((_, index) => possible[index]).map(({ name, command, isForTouch }) => ({
      name: cellWords[name],
      className: isForTouch && 'touch-only',
      run: () => asOneUndo(editor, () => editor.commands.command(command)),
    })),
  ]
  return (
    <div
      className="toolbar table-tools"
      role="toolbar"
      aria-label={words.tableTools}
      onClickCapture={() => addMissingCells(editor.view)}
    >
      {tools.map(({ name, className, run }) => (
        <button
          key={name}
          type="button"
          className={className}
          // A press must not take the focus, or a phone's keyboard goes away.
          onMouseDown={(event) => event.preventDefault()}
          onClick={run}
        >
          {name}
        </button>
      ))}
      {role !== undefined && (
        <div onMouseDownCapture={() => onChoosing(true)}>
          <ColumnRoleSelect
            label={thisColumn}
            finalFocus={() => editor.view.dom}
            onClose={() => onChoosing(false)}
            value={role}
            onChange={(chosen) =>
              asOneUndo(editor, () => editor.chain().focus().command(setColumnRole(chosen)).run())
            }
          />
        </div>
      )}
    </div>
  )
}
