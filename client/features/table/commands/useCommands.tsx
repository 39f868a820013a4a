import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { toolbarWords } from '../../../editor/messages/toolbar.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { isShortcut, type Shortcut } from '../../../lib/shortcuts.ts'
import { Button } from '../../../ui/Button.tsx'
import { Menu, MenuItem, MenuSeparator } from '../../../ui/Menu.tsx'
import { cursorAt } from '../cursor.ts'
import type { GridContext, GridHandlers } from '../gridContext.ts'
import type { GridLine } from '../lines.ts'
import { commandWords } from './messages.ts'
import { RowAnswers } from './RowAnswers.tsx'
import { runCommand, type RunCommand } from './runCommand.ts'
import { clearCells, fillDown } from './setCells.ts'
import { useClipboard } from './useClipboard.ts'
import { useDeleting } from './useDeleting.tsx'
import { useReordering } from './useReordering.ts'

export type Commands = {
  handlers: GridHandlers
  /** For the ⋯ menu of a row. */
  menuItems: (line: GridLine, onSum: (sum: Sum) => void) => ReactNode
  /** For the bar of the ticked rows. */
  barButtons: ReactNode
  dialog: ReactNode
}

/** A spreadsheet's commands on the selection: copy, cut, paste, fill down, clear, delete and reorder, and a change of kind. */
export function useCommands(grid: GridContext): Commands {
  const { editor, typed, columns, selection } = grid
  const { kind, rows, group } = selection
  const words = useMessages(commandWords)
  const { lineMenu } = useMessages(toolbarWords)
  const drawn = useRef(grid)
  useLayoutEffect(() => {
    drawn.current = grid
  })
  const run: RunCommand = (command) => runCommand(() => drawn.current, command)
  const { deleteRows, dropRows, dialog } = useDeleting(grid, run)
  const { shift, dragging } = useReordering(grid, run)
  // A row cannot be left without any words, so clearing all its cells deletes it.
  const remove = (): void =>
    selection.columns.length === columns.length ? deleteRows(rows) : run(clearCells)
  const pastePreview = useClipboard(grid, run, remove)

  const onKeyDown = (event: KeyboardEvent): void => {
    if (editor === null || rows.length === 0 || !cursorAt(event.target)) return
    const is = (name: Shortcut): boolean => isShortcut(event.nativeEvent, name)
    // In one cell, Backspace starts typing. A Mac has no other key that deletes.
    const isTyping = event.key === 'Backspace' && kind === 'cell'
    if (is('clear') && !isTyping && selection.columns.length > 0) remove()
    else if (is('fillDown')) run(fillDown)
    else if (group && is('moveUp')) shift(group, rows, -1)
    else if (group && is('moveDown')) shift(group, rows, 1)
    else return
    event.preventDefault()
  }

  const menuItems = ({ group: own, row }: GridLine, onSum: (sum: Sum) => void): ReactNode =>
    editor &&
    row && (
      <>
        {row !== own.rows[0] && <MenuItem onClick={() => shift(own, [row], -1)}>{words.moveUp}</MenuItem>}
        {row !== own.rows.at(-1) && (
          <MenuItem onClick={() => shift(own, [row], 1)}>{words.moveDown}</MenuItem>
        )}
        <MenuSeparator />
        <RowAnswers rows={[row]} {...{ typed, run, dropRows, onSum }} />
        <MenuSeparator />
        <MenuItem onClick={() => deleteRows([row])}>{words.delete}</MenuItem>
      </>
    )
  return {
    handlers: { onKeyDown, ...dragging },
    menuItems,
    barButtons: (
      <>
        <Menu trigger={<Button>{lineMenu}</Button>}>
          <RowAnswers {...{ rows, typed, run, dropRows }} />
        </Menu>
        <Button onClick={() => deleteRows(rows)}>{words.delete}</Button>
      </>
    ),
    dialog: dialog ?? pastePreview,
  }
}
