import { useState } from 'react'
import { flushSync } from 'react-dom'
import type { Plan } from '#shared/plan/plan.ts'
import type { Grouping } from '#shared/reading/table/groups.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import type { CostRef } from '#shared/writing/operations.ts'
import { requestEntry } from '../../editor/format/entries.ts'
import type { EntryRef, NewEntry } from '../../editor/readings/fixRequest.ts'
import { planStoreOf } from '../../editor/readings/planStore.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { newBlockId } from '../../editor/schema/ids.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { commonWords } from '../../i18n/common.ts'
import type { FormChanges } from '../fieldEditor/draft.ts'
import { openEntry } from '../fieldEditor/openEntry.ts'
import { type CellContent, CellEditor, type CellExit } from './CellEditor.tsx'
import { isEditable, undecidedTime } from './cellFields.ts'
import { costCell } from './costCell.tsx'
import { type Cursor, isTouch } from './cursor.ts'
import { entryCell } from './entryCell.tsx'
import type { CellEditing, GridContext } from './gridContext.ts'
import { destination, lineAt } from './lines.ts'
import type { ShownGroup } from './rows.ts'

type NewRow = ((EntryRef & { adding: NewEntry }) | CostRef) & { preset: FormChanges }
/** The table keeps its reading and grouping while a cell is open, so that nothing moves or hides that cell. */
export type OpenCell = { typed: TypedPlanState; grouping: Grouping; cursor: Cursor; newRow?: NewRow }

type Options = Omit<GridContext, 'columns' | 'cells' | 'notices'> & {
  /** The newest reading, with which a cell opens. */
  live: TypedPlanState
  grouping: Grouping
  open: OpenCell | null
  setOpen: (open: OpenCell | null) => void
}

export function newRowIn(group: ShownGroup, lang: Plan['lang']): NewRow {
  if (group.kind === 'costs') return { block: newBlockId(), kind: 'cost', index: 0, preset: {} }
  const last = group.rows.at(-1)
  const isSection = group.kind === 'section' && last !== undefined
  const kind = (isSection ? last.kind === 'goal' : group.kind === 'goals') ? 'goal' : 'monthlyItem'
  const months = group.kind === 'month' ? [group.month] : []
  return {
    block: newBlockId(),
    kind,
    index: 0,
    adding: { kind, months, atCursor: false, ...(isSection && { after: last.block }) },
    preset:
      group.kind === 'owner'
        ? { owners: group.name }
        : group.kind === 'undated'
          ? { due: undecidedTime(lang) }
          : {},
  }
}

/** The input of the current cell, or of a new row. */
export function useCellEditing({
  journal,
  editor,
  typed,
  live,
  grouping,
  members,
  groups,
  selection,
  open,
  setOpen,
  latest,
}: Options): CellEditing {
  const { columns } = TABLE_WORDS[useLanguage()]
  const { noted } = useMessages(commonWords)
  /** Each edit starts with a new input. */
  const [serial, setSerial] = useState(0)
  // On a phone, a waiting input would keep the keyboard open.
  const wanted = open?.cursor ?? (selection.hasFocus && !isTouch() ? selection.cursor : null)
  const line = wanted ? lineAt(groups, wanted) : undefined
  const at = wanted && line ? { ...line.place, column: wanted.column } : null
  const row = line?.row
  const newRow = open?.newRow
  const column = newRow ? 'title' : row && at && isEditable(row, at.column) ? at.column : null
  const ref = editor === null || column === null ? undefined : (newRow ?? row)
  const opened = ref && ref.kind !== 'cost' ? openEntry(typed, ref) : null
  const isCost = ref?.kind === 'cost'

  // A cell that was pressed on the held rows may be gone from the newest reading.
  if (open !== null && !opened && !isCost) setOpen(null)

  const reset = (): void => {
    planStoreOf(editor).flush()
    setOpen(null)
    setSerial(serial + 1)
  }
  const close = (move: CellExit, isSaved: boolean): void => {
    if (at === null || move === 'away') return reset()
    // Found before the row moves, so that Enter works down a group whose rows are leaving it.
    const next = newRow
      ? isSaved && { ...at, row: `${newRow.block} ${newRow.kind} 0`, column: 'title' as const }
      : destination(groups, selection.grid.current, at, move, { skipsHeadings: true })
    flushSync(() => {
      reset()
      selection.moveTo(next || at)
    })
    // Costs are typed as a list. With the cursor on the new row, the next name would replace its own.
    const now = editor && typedPlanOf(editor.state)
    if (now && open && isSaved && newRow?.kind === 'cost' && move === 'ArrowDown')
      setOpen({ ...open, typed: now, newRow: { ...newRow, block: newBlockId() } })
  }
  const contentOf = (): CellContent | null => {
    if (!editor || !ref || !column) return null
    const heading = columns[column]
    const cell = { editor, label: row ? noted(heading, row.cells.title) : heading }
    const title = row?.cells.title ?? ''
    if (opened) return entryCell({ ...cell, opened, column, members, heading, title, preset: newRow?.preset })
    const own = column === 'title' ? column : 'budget'
    return isCost ? costCell({ ...cell, row, latest, text: typed, block: ref.block, column: own }) : null
  }
  const content = contentOf()
  const element = content && at && (
    <CellEditor
      key={serial}
      {...{ journal, content }}
      isOpen={open !== null}
      onOpen={() => setOpen(open ?? { typed: live, grouping, cursor: at })}
      onClose={close}
    />
  )
  return {
    input: element && at ? { ...at, row: newRow ? null : at.row, element } : null,
    isOpen: open !== null,
    cancel: reset,
    edit: (cursor) => {
      const own = lineAt(groups, cursor)?.row
      if (editor === null || !own || !isEditable(own, cursor.column)) return false
      if (own.kind !== 'cost' && !openEntry(typed, own)) return false
      // A cell that could not be saved stays open.
      if (open === null) setOpen({ typed: live, grouping, cursor })
      return true
    },
    add: (group, anchor) => {
      // It needs a frequency, which only the form asks for.
      if (group.kind === 'recurring') requestEntry(anchor, 'monthlyItem')
      else if (open === null)
        setOpen({
          typed: live,
          grouping,
          cursor: { group: group.key, row: '', column: 'add' },
          newRow: newRowIn(group, live.plan.lang),
        })
    },
  }
}
