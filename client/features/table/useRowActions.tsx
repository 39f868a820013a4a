import { type ReactNode, useState } from 'react'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import type { Sum } from '#shared/plan/plan.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { navigate } from '../../lib/router.ts'
import { SumMenu } from '../answers/SumMenu.tsx'
import { type Cursor, elementAt } from './cursor.ts'
import type { GridContext } from './gridContext.ts'
import { type GridLine, lineAt } from './lines.ts'
import { pressAnswer } from './review/answers.ts'
import type { Asked } from './review/asked.ts'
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
  menuItems: (line: GridLine, onSum: (sum: Sum) => void) => ReactNode
}

type RowAction = (row: ShownRow, button: HTMLElement, at: Cursor) => void

/** Rows have no handlers of their own, so their buttons are answered here. `element` is the open menu of a row or a sum. */
export function useRowActions(
  grid: GridContext,
  { notes, groupThreads, isPage, comments, onGo, menuItems }: Options,
): { activate: Activate; element: ReactNode } {
  const { editor, groups, selection, cells } = grid
  const [menu, setMenu] = useState<{ at: Cursor; anchor: HTMLElement } | null>(null)
  const menuLine = menu ? lineAt(groups, menu.at) : undefined
  const menuRow = menuLine?.row
  if (menu !== null && menuRow === undefined) setMenu(null)

  const [sumMenu, setSumMenu] = useState<{ sum: Sum; at: Cursor; anchor: HTMLElement } | null>(null)
  if (sumMenu !== null && editor === null) setSumMenu(null)

  const questionOf = ({ key }: ShownRow, { dataset }: HTMLElement): Asked | undefined =>
    notes.get(key)?.questions?.find((one) => one.key === dataset['question'])
  const openFirst = ([thread]: readonly EventId[] = []): void => {
    if (thread !== undefined) comments?.commenting.open(thread)
  }
  /** By the `action` of a `CellButton`. */
  const actions: Record<string, RowAction> = {
    answer: (row, button, at) => {
      const [question, cell] = [questionOf(row, button), elementAt(selection.grid.current, at)]
      // The pressed button goes away, so its cell takes the focus and anchors a form.
      cell?.focus({ preventScroll: true })
      if (question && cell) pressAnswer(grid, question, button.dataset['label'] ?? '', cell)
    },
    sum: (row, anchor, at) => {
      const question = questionOf(row, anchor)
      if (question?.kind === 'sum') setSumMenu({ sum: question.sum, at, anchor })
    },
    comments: ({ key }) => openFirst(notes.get(key)?.threads),
    conflict: () => navigate(`${location.pathname}#conflicts`, { replace: true }),
  }

  const activate: Activate = (at, target) => {
    const row = lineAt(groups, at)?.row
    if (row === undefined) {
      if (target.dataset['action'] === 'comments') openFirst(groupThreads.get(at.group))
    } else if (at.column === 'more') setMenu({ at, anchor: target })
    else if (at.column === 'go') onGo(row.block)
    else if (target.matches('button')) actions[target.dataset['action'] ?? '']?.(row, target, at)
    // Beside the text, a title is the way to its words.
    else if (at.column === 'title' && !isPage) onGo(row.block)
    else if (!cells.edit(at) && at.column === 'title') onGo(row.block)
  }
  const rowMenu = menu && menuRow && (
    <RowMenu
      row={menuRow}
      anchor={menu.anchor}
      editor={editor}
      commenting={comments?.isOpen ? comments.commenting : undefined}
      onClose={() => setMenu(null)}
    >
      {menuItems(menuLine, (sum) => setSumMenu({ ...menu, sum }))}
    </RowMenu>
  )
  const element = (
    <>
      {rowMenu}
      {sumMenu && editor && (
        <SumMenu
          editor={editor}
          sum={sumMenu.sum}
          anchor={sumMenu.anchor}
          // An answer may remove the row too: a goal whose figure is the total budget.
          finalFocus={() =>
            elementAt(selection.grid.current, sumMenu.at) ??
            document.querySelector<HTMLElement>('.task-total button') ??
            false
          }
          onClose={() => setSumMenu(null)}
        />
      )}
    </>
  )
  return { activate, element }
}
