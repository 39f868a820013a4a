import type { Editor } from '@tiptap/core'
import { type KeyboardEvent, type MouseEvent, useEffect, useMemo, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { hasKeptBudgets, withYearBudgets } from '#shared/reading/budget/kept.ts'
import type { Grouping } from '#shared/reading/table/groups.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import { judge } from '../../editor/commands/judge.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { useTypedPlan } from '../../editor/readings/planStore.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { UndoButtons } from '../../editor/toolbar/UndoButtons.tsx'
import { UndoNotice } from '../../editor/toolbar/UndoNotice.tsx'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import { navigate } from '../../lib/router.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { Button } from '../../ui/Button.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { useMemberNames } from '../../ui/useNames.ts'
import { useFrozenCopy } from '../export/frozenCopy.ts'
import { useKeptBudgets } from '../export/keptBudgets.ts'
import { TaskTableExport } from '../export/TaskTableExport.tsx'
import { type Column, type Cursor, cursorAt, destination } from './cursor.ts'
import { Grid, nameOfGroup } from './Grid.tsx'
import { tableWords } from './messages.ts'
import { RowMenu } from './RowMenu.tsx'
import { useContradictions, useRowNotes } from './rowNotes.ts'
import { type ShownRow, tableOf, useGroups } from './rows.ts'
import { TableHead } from './TableHead.tsx'
import { useBulkEditing } from './useBulkEditing.tsx'
import { type OpenCell, useCellEditing } from './useCellEditing.tsx'
import { useCursor } from './useCursor.ts'
import './table.css'

export type TaskTableProps = {
  session: PlanSession
  /** The plan's, or in 建议模式 that of the private copy. */
  editor: Editor
  editable: boolean
  /** False for the panel beside the text. */
  isPage: boolean
  /** Absent for a private copy, which has no comments and is not exported. */
  comments?: { commenting: Commenting; isOpen: boolean }
  yearPage?: string | undefined
  onGo: (block: BlockId) => void
}

/** A look at the text, or a replaced text, leaves the table as it was. The journal outlasts both. */
const lastView = new WeakMap<Journal, { grouping: Grouping; cursor: Cursor | null }>()

type TasksProps = TaskTableProps & { live: TypedPlanState }

function Tasks({ live, ...props }: TasksProps) {
  const { session, editable, isPage, comments, yearPage, onGo } = props
  const editor = editable ? props.editor : null
  const words = useMessages(tableWords)
  const { yearView } = useMessages(commonWords)
  const [last] = useState(() => lastView.get(session.journal))
  const [chosenGrouping, setGrouping] = useState(last?.grouping ?? 'month')
  const [open, setOpen] = useState<OpenCell | null>(null)
  if (open !== null && editor === null) setOpen(null)
  const [menu, setMenu] = useState<{ row: ShownRow; anchor: HTMLElement } | null>(null)
  const typed = open?.typed ?? live
  const grouping = open?.grouping ?? chosenGrouping
  const table = tableOf(typed)
  const members = useMemberNames(session.journal, editable)
  const writers = useMemberNames(session.journal, editable, 'writers')
  const all = useGroups(typed, grouping, writers, editable)
  const addingTo = open?.newRow && open.cursor.group
  const groups = useMemo(
    () => all.filter(({ key, kind, rows }) => rows.length > 0 || kind === 'owner' || key === addingTo),
    [all, addingTo],
  )
  const notes = useRowNotes(typed, session, comments?.commenting)
  const contradictions = useContradictions(typed, members, editable)
  const focus = useCursor(groups, isPage ? (last?.cursor ?? null) : null)
  const { cursor } = focus
  useEffect(() => {
    lastView.set(session.journal, { grouping, cursor: cursor?.row ? cursor : null })
  })
  const groupAt = (at: Cursor) => groups.find(({ key }) => key === at.group)
  const rowAt = (at: Cursor): ShownRow | undefined => groupAt(at)?.rows.find(({ key }) => key === at.row)
  const cells = useCellEditing({
    journal: session.journal,
    editor,
    typed,
    grouping,
    members,
    rowAt,
    focus,
    open,
    setOpen,
  })
  const bulk = useBulkEditing({ journal: session.journal, editor, plan: typed.plan, members, groups, focus })

  const keepBoth = (at: Cursor, field: string | undefined): void => {
    const found = contradictions.get(at.row)?.find((one) => one.field === field)
    if (editor && found) judge(editor, [found.judged], 'right')
    // The pressed button goes away.
    focus.moveTo(at)
  }
  const activate = (at: Cursor, target: HTMLElement, isRange: boolean): void => {
    const row = rowAt(at)
    const [thread] = notes.get(at.row)?.threads ?? []
    const { action, field } = target.dataset
    if (at.column === 'select') bulk.toggle(row ? [row] : (groupAt(at)?.rows ?? []), isRange)
    else if (row === undefined) return
    else if (action === 'comments' && thread !== undefined) comments?.commenting.open(thread)
    else if (action === 'conflict') navigate(`${location.pathname}#conflicts`, { replace: true })
    else if (action === 'reword') onGo(row.block)
    else if (action === 'keep') keepBoth(at, field)
    else if (at.column === 'more') setMenu({ row, anchor: target })
    // Beside the text, a title is the way to its words.
    else if (at.column === 'go' || (at.column === 'title' && !isPage)) onGo(row.block)
    else if (!cells.edit(at) && at.column === 'title') onGo(row.block)
  }
  const onClick = ({ target, shiftKey }: MouseEvent): void => {
    const at = cursorAt(target)
    if (at !== null && target instanceof HTMLElement) activate(at, target, shiftKey)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target, shiftKey, ctrlKey, metaKey, altKey } = event
    const at = cursorAt(target)
    if (at === null || !(target instanceof HTMLElement) || altKey || isImeKey(event.nativeEvent)) return
    const [row, cell] = [rowAt(at), target.closest<HTMLElement>('[data-cell]')]
    const next = cell && destination(cell, key, ctrlKey || metaKey)
    const isControl = target.matches('button, [type=checkbox]')
    if (next) {
      const to = cursorAt(next)
      if (shiftKey && to && to.row !== at.row) bulk.add([row, rowAt(to)].filter((one) => one !== undefined))
      next.focus()
    } else if (key === 'F2') cells.edit(at)
    else if (key === 'Enter' && !isControl) activate(at, target, false)
    else if (key === ' ' && shiftKey && row && !isControl) bulk.toggle([row], false)
    else if (key === 'a' && (ctrlKey || metaKey) && editor) bulk.add(table.rows)
    else if (key === 'Escape' && bulk.selection.size > 0) bulk.clear()
    else return
    event.preventDefault()
  }
  const onUndoKey = (event: KeyboardEvent): void => {
    const { ctrlKey, metaKey, shiftKey, currentTarget, target } = event
    const key = event.key.toLowerCase()
    // A popover's events arrive through a portal.
    const isInside = target instanceof Node && currentTarget.contains(target)
    if (editor === null || !isInside || !(ctrlKey || metaKey) || (key !== 'z' && key !== 'y')) return
    event.preventDefault()
    event.stopPropagation()
    editor.commands[key === 'y' || shiftKey ? 'redo' : 'undo']()
  }
  const findNext = (found: readonly ShownRow[], column: Column): void => {
    const keys = new Set(found.map(({ key }) => key))
    const stops = groups.flatMap(({ key: group, rows }) =>
      rows.map(({ key: row }) => ({ group, row, column })),
    )
    const from = stops.findIndex(({ group, row }) => group === cursor?.group && row === cursor.row) + 1
    const next = [...stops.slice(from), ...stops].find(({ row }) => keys.has(row))
    if (next) focus.moveTo(next)
  }

  const unused = all.filter(
    (group) => !groups.includes(group) && ['goals', 'recurring', 'month'].includes(group.kind),
  )
  return (
    <div className="tasks" data-page={isPage} onKeyDown={onUndoKey}>
      <TableHead
        {...{ table, editable, grouping }}
        isKept={hasKeptBudgets(typed.plan)}
        onGrouping={setGrouping}
        onFind={findNext}
      >
        {isPage && editor && comments && <UndoButtons editor={editor} />}
        {yearPage !== undefined && (
          <PageLink className="quiet" to={yearPage}>
            {yearView}
          </PageLink>
        )}
        {comments && table.rows.length > 0 && <TaskTableExport session={session} grouping={grouping} />}
      </TableHead>
      {table.rows.length === 0 && (
        <div className="panel-empty">
          <p>{words.empty}</p>
          {editor && grouping === 'month' && <p>{words.emptyHint}</p>}
        </div>
      )}
      {groups.length > 0 && (
        <Grid
          ref={focus.grid}
          groups={groups}
          state={{
            table,
            cursor,
            notes,
            contradictions,
            canJudge: comments !== undefined,
            input: cells.input,
            selection: bulk.selection,
            hasMenu: editor !== null || comments?.isOpen === true,
            actions: editor && { add: cells.add, rename: bulk.rename },
          }}
          onFocus={focus.onFocus}
          onBlur={focus.onBlur}
          onClick={onClick}
          onKeyDown={onKeyDown}
        />
      )}
      {bulk.element}
      {editor && unused.length > 0 && (
        <div className="row gap-1 task-unused">
          <span className="hint">{words.addElsewhere}</span>
          {unused.map((group) => (
            <Button
              key={group.key}
              small
              aria-label={words.addTo(nameOfGroup(group, table))}
              onClick={({ currentTarget }) => cells.add(group, currentTarget)}
            >
              {nameOfGroup(group, table)}
            </Button>
          ))}
        </div>
      )}
      {menu && (
        <RowMenu
          {...menu}
          canJudge={comments !== undefined}
          editor={editor}
          commenting={comments?.isOpen ? comments.commenting : undefined}
          onClose={() => setMenu(null)}
        />
      )}
      {isPage && editor && <UndoNotice editor={editor} />}
    </div>
  )
}

/** The rows that were voted on, as the paper has them. A later version may read the same text differently. */
function FrozenTasks({ round, live, ...props }: TasksProps & { round: Round }) {
  const { copy } = useFrozenCopy(props.session, round)
  const kept = useKeptBudgets(props.session)
  // A text whose amounts were misread no longer gives its fingerprint, so it never counts as local.
  const frozen = copy && (copy.isLocal || kept) ? copy.frozen : undefined
  const typed = useMemo(
    () => (frozen ? { ...live, plan: withYearBudgets(frozen, kept) } : live),
    [live, frozen, kept],
  )
  return <Tasks {...props} live={typed} />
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
