import type { Editor } from '@tiptap/core'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Grouping } from '#shared/reading/table/groups.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { useTypedPlan } from '../../editor/readings/planStore.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { UndoButtons } from '../../editor/toolbar/UndoButtons.tsx'
import { UndoNotice } from '../../editor/toolbar/UndoNotice.tsx'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import { AddRowMenu } from './AddRowMenu.tsx'
import { useCommands } from './commands/useCommands.tsx'
import { type Cursor, dataColumns } from './cursor.ts'
import { Grid } from './Grid.tsx'
import { chainHandlers, type GridContext } from './gridContext.ts'
import { gridKeys } from './gridKeys.ts'
import { IncomeList } from './IncomeList.tsx'
import { tableWords } from './messages.ts'
import { NoTotalNote } from './NoTotalNote.tsx'
import { OpenCount } from './OpenCount.tsx'
import { PlanPeriod } from './PlanPeriod.tsx'
import { useQuestions } from './review/useQuestions.ts'
import { WrongTotalNotes } from './review/WrongTotalNotes.tsx'
import { type FrontAndBlocks, useRowChanges } from './rowChanges.ts'
import { useOwnerOffers } from './ownerOffers/useOwnerOffers.ts'
import { mergeNotes, useOpenComments, useRowNotes } from './rowNotes.ts'
import { type KnownRows, taskTableOfState, useGroups } from './rows.ts'
import { TableHead } from './TableHead.tsx'
import { TableTotal } from './TableTotal.tsx'
import { onUndoKey } from './undoKey.ts'
import { useBulkEditing } from './useBulkEditing.tsx'
import { type OpenCell, useCellEditing } from './useCellEditing.tsx'
import { useFrozenReading } from './useFrozenReading.ts'
import { useGridMouse, useHeld } from './useGridMouse.ts'
import { useGroupThreads } from './useGroupThreads.ts'
import { useNotices } from './useNotices.tsx'
import { useRowActions } from './useRowActions.tsx'
import { useSelection } from './useSelection.ts'
import './table.css'

export type TaskTableProps = {
  session: PlanSession
  /** The plan's, or in 建议模式 that of the private copy. */
  editor: Editor
  editable: boolean
  /** False for the panel beside the text. */
  isPage: boolean
  /** Absent for a private copy, which has no comments. */
  comments?: { commenting: Commenting; isOpen: boolean }
  /** The text that a private copy began with. */
  base?: FrontAndBlocks
  yearPage?: string | undefined
  onGo: (block: BlockId) => void
}

/** A look at the text, or a replaced text, leaves the table as it was. The journal outlasts both. */
const lastView = new WeakMap<Journal, { grouping: Grouping; cursor: Cursor | null; known: KnownRows }>()

type TasksProps = TaskTableProps & { live: TypedPlanState; isFrozen?: boolean }

function Tasks({ live, isFrozen = false, ...props }: TasksProps) {
  const { session, editable, isPage, comments, yearPage, onGo } = props
  const editor = editable ? props.editor : null
  const words = useMessages(tableWords)
  const [last] = useState(() => lastView.get(session.journal))
  const [chosenGrouping, setGrouping] = useState(last?.grouping ?? 'month')
  const [open, setOpen] = useState<OpenCell | null>(null)
  if (open !== null && editor === null) setOpen(null)
  const { held, hold, release } = useHeld<{ typed: TypedPlanState; addingTo: string | undefined }>()
  const typed = open?.typed ?? held?.typed ?? live
  const grouping = open?.grouping ?? chosenGrouping
  const addingTo = open?.newRow ? open.cursor.group : held?.addingTo
  const table = taskTableOfState(typed)
  const columns = dataColumns(table.rows.some(({ kind }) => kind === 'goal'))
  const isEmpty = table.rows.length + table.costs.length === 0
  const { journal } = session
  const members = useMemberNames(journal, editable)
  const writers = useMemberNames(journal, editable, 'writers')
  const changes = useRowChanges(typed, session, props.base)
  const { all, known, follow } = useGroups(typed, {
    grouping,
    members: writers,
    deleted: changes.deleted,
    earlier: last?.known,
  })
  const groups = useMemo(
    () => all.filter(({ key, kind, rows }) => rows.length > 0 || kind === 'owner' || key === addingTo),
    [all, addingTo],
  )
  const selection = useSelection(groups, columns, isPage ? (last?.cursor ?? null) : null)
  const { cursor } = selection
  useEffect(() => {
    lastView.set(journal, { grouping, cursor: cursor?.row ? cursor : null, known })
  })
  const latest: GridContext['latest'] = (rows) => follow(rows, typedPlanOf(props.editor.state) ?? typed)
  const shared = { journal, editor, typed, members, groups, selection, latest }
  const cells = useCellEditing({ ...shared, live, grouping, open, setOpen })
  const notices = useNotices()
  const grid: GridContext = { ...shared, columns, cells, notices }

  const offers = useOwnerOffers(grid)
  const root = useRef<HTMLDivElement>(null)
  const questions = useQuestions(grid, root, isFrozen, onGo)
  const openComments = useOpenComments(journal, comments?.commenting)
  // What rows show besides their words. `CELL_NOTES` draws it.
  const notes = mergeNotes(changes.notes, offers.notes, questions.notes, useRowNotes(typed, openComments))
  const groupThreads = useGroupThreads(grid, openComments)
  const commands = useCommands(grid)
  const rowActions = useRowActions(grid, {
    notes,
    groupThreads,
    isPage,
    comments,
    onGo,
    menuItems: commands.menuItems,
  })
  const bulk = useBulkEditing(grid, commands.barButtons)
  // The grid's event handlers. A command that comes earlier takes an event by preventing its default.
  const handlers = chainHandlers([
    { onFocus: selection.onFocus, onBlur: selection.onBlur },
    offers.handlers,
    commands.handlers,
    gridKeys(grid, rowActions.activate),
    useGridMouse(grid, rowActions.activate, ({ column }) => column === 'title' && !isPage),
  ])

  return (
    <div
      ref={root}
      className="tasks"
      data-page={isPage}
      onKeyDown={(event) => onUndoKey(editor, event)}
      onMouseDownCapture={(event) => hold(event, { typed, addingTo })}
      onClick={release}
    >
      <TableHead {...{ grouping, yearPage }} onGrouping={setGrouping}>
        {isPage && editor && comments && <UndoButtons editor={editor} />}
        <OpenCount {...{ grid, questions, onGo }} />
        <PlanPeriod {...grid} />
        <TableTotal {...grid} onFindSums={questions.goToSums} />
      </TableHead>
      {!isFrozen && <WrongTotalNotes {...{ grid, onGo }} />}
      <NoTotalNote {...{ editor, typed, onGo }} />
      {isEmpty && (
        <div className="panel-empty">
          <p>{words.empty}</p>
          {editor && grouping === 'month' && <p>{words.emptyHint}</p>}
        </div>
      )}
      {groups.length > 0 && (
        <Grid
          ref={selection.grid}
          groups={groups}
          state={{
            table,
            columns,
            selection,
            addingTo,
            notes,
            groupThreads,
            strip: grouping === 'month' ? [] : table.term.map(({ month }) => month),
            canJudge: comments !== undefined,
            input: cells.input,
            hasMenu: editor !== null || comments?.isOpen === true,
            actions: editor && { add: cells.add, rename: bulk.rename },
          }}
          {...handlers}
        />
      )}
      {bulk.element}
      {editor && <AddRowMenu {...{ grid, all }} />}
      <IncomeList {...{ typed, onGo }} />
      {rowActions.element}
      {commands.dialog}
      {isPage && editor && <UndoNotice editor={editor} />}
    </div>
  )
}

function FrozenTasks({ round, live, ...props }: TasksProps & { round: Round }) {
  return <Tasks {...props} isFrozen live={useFrozenReading(props.session, round, live)} />
}

/** 任务表: the plan's goals and items as rows. It stores nothing; each edit is written into the text. */
export default function TaskTable(props: TaskTableProps) {
  const live = useTypedPlan(props.editor)
  const { round } = useStage(props.session)
  if (live === null) return null
  // A private copy is its author's own text.
  if (round !== null && props.comments) return <FrozenTasks {...props} {...{ live, round }} />
  return <Tasks {...props} live={live} editable={props.editable && !live.front.summary} />
}
