import { type ReactNode, useState } from 'react'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import { judge } from '../../editor/commands/judge.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { navigate } from '../../lib/router.ts'
import type { Cursor } from './cursor.ts'
import type { GridContext } from './gridContext.ts'
import { type Line, lineAt } from './lines.ts'
import { answerInRow } from './review/rowQuestions.ts'
import { RowMenu } from './RowMenu.tsx'
import type { RowNotes } from './rowNotes.ts'
import type { ShownRow } from './rows.ts'
import type { ThreadsByGroup } from './useGroupThreads.ts'

/** Opens a cell, or does what the button `target` in it stands for. */
export type Activate = (at: Cursor, target: HTMLElement) => void

type Options = {
  notes: ReadonlyMap<string, RowNotes>
  groupThreads: ThreadsByGroup
  isPage: boolean
  comments: { commenting: Commenting; isOpen: boolean } | undefined
  onGo: (block: BlockId) => void
  menuItems: (line: Line) => ReactNode
}

type RowAction = (row: ShownRow, data: DOMStringMap, at: Cursor) => void

/** Rows have no handlers of their own, so their buttons are answered here. `element` is the rows' menu. */
export function useRowActions(
  grid: GridContext,
  { notes, groupThreads, isPage, comments, onGo, menuItems }: Options,
): { activate: Activate; element: ReactNode } {
  const { editor, groups, selection, cells } = grid
  const [menu, setMenu] = useState<{ at: Cursor; anchor: HTMLElement } | null>(null)
  const menuLine = menu ? lineAt(groups, menu.at) : undefined
  const menuRow = menuLine?.row
  if (menu !== null && menuRow === undefined) setMenu(null)

  const openFirst = ([thread]: readonly EventId[] = []): void => {
    if (thread !== undefined) comments?.commenting.open(thread)
  }
  /** By the `action` of a `CellButton`. */
  const actions: Record<string, RowAction> = {
    answer: (row, data, at) => answerInRow(grid, row, data, at),
    comments: ({ key }) => openFirst(notes.get(key)?.threads),
    conflict: () => navigate(`${location.pathname}#conflicts`, { replace: true }),
    reword: ({ block }) => onGo(block),
    keep: ({ key }, { field }, at) => {
      const found = notes.get(key)?.contradictions?.find((one) => one.field === field)
      if (editor && found) judge(editor, [found.judged], 'right')
      // The pressed button goes away.
      selection.moveTo(at)
    },
  }

  const activate: Activate = (at, target) => {
    const row = lineAt(groups, at)?.row
    if (row === undefined) {
      if (target.dataset['action'] === 'comments') openFirst(groupThreads.get(at.group))
    } else if (at.column === 'more') setMenu({ at, anchor: target })
    else if (at.column === 'go') onGo(row.block)
    else if (target.matches('button')) actions[target.dataset['action'] ?? '']?.(row, target.dataset, at)
    // Beside the text, a title is the way to its words.
    else if (at.column === 'title' && !isPage) onGo(row.block)
    else if (!cells.edit(at) && at.column === 'title') onGo(row.block)
  }
  const element = menu && menuRow && (
    <RowMenu
      row={menuRow}
      anchor={menu.anchor}
      editor={editor}
      commenting={comments?.isOpen ? comments.commenting : undefined}
      onClose={() => setMenu(null)}
    >
      {menuItems(menuLine)}
    </RowMenu>
  )
  return { activate, element }
}
