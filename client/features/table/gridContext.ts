/** What the hooks that act on the grid are given, and how their event handlers are combined. */
import type { Editor } from '@tiptap/core'
import type { DOMAttributes, ReactNode, SyntheticEvent } from 'react'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import type { Journal } from '../../sync/record/journal.ts'
import type { Cursor, DataColumn } from './cursor.ts'
import type { ShownGroup, ShownRow } from './rows.ts'
import type { TableNotices } from './useNotices.tsx'
import type { GridSelection } from './useSelection.ts'

/** The cell that has an input. A `row` of null is a new row at the end of the group. */
export type CellInput = Omit<Cursor, 'row'> & { row: string | null; element: ReactNode }

export type CellEditing = {
  input: CellInput | null
  /** A cell or a new row is being edited. */
  isOpen: boolean
  /** Closes it without saving. */
  cancel: () => void
  /** False if the cell cannot be edited. */
  edit: (cursor: Cursor) => boolean
  add: (group: ShownGroup, anchor: HTMLElement) => void
}

export type GridContext = {
  journal: Journal
  /** Null for a reader. */
  editor: Editor | null
  /** The reading on the screen. */
  typed: TypedPlanState
  members: readonly string[]
  groups: readonly ShownGroup[]
  /** The columns on the screen, from left to right. */
  columns: readonly DataColumn[]
  selection: GridSelection
  cells: CellEditing
  notices: TableNotices
  /**
   * These rows as the editor has them now; undefined for one that is gone. The screen can be two seconds behind a
   * colleague's edit, so a command takes its entries from here.
   */
  latest: (rows: readonly ShownRow[]) => (ShownRow | undefined)[]
}

export type GridHandlers = Omit<DOMAttributes<HTMLDivElement>, 'children' | 'dangerouslySetInnerHTML'>

type Handler = (event: SyntheticEvent) => void

/** Calls the handlers of each event in order, until one prevents its default. */
export function chainHandlers(all: readonly GridHandlers[]): GridHandlers {
  const chained: Record<string, Handler> = {}
  for (const [name, handler] of all.flatMap((one) => Object.entries(one as Record<string, Handler>))) {
    const earlier = chained[name]
    chained[name] = (event) => {
      earlier?.(event)
      if (!event.isDefaultPrevented()) handler(event)
    }
  }
  return chained
}
