import { type ComponentProps, type CSSProperties, type ReactNode, useState } from 'react'
import type { TaskTable } from '#shared/reading/table/table.ts'
import { groupName, TABLE_WORDS } from '#shared/reading/table/words.ts'
import { commonWords } from '../../i18n/common.ts'
import { currentLanguage, useLanguage } from '../../i18n/language.ts'
import { messagesNow, useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import type { DataColumn } from './cursor.ts'
import type { CellInput } from './gridContext.ts'
import { type GroupActions, GroupRow } from './GroupRow.tsx'
import { tableWords } from './messages.ts'
import { firstIndex, GridRow, type RowProps } from './GridRow.tsx'
import type { NotesByRow, RowNotes } from './rowNotes.ts'
import type { LowerGroupKind, ShownGroup } from './rows.ts'
import type { ThreadsByGroup } from './useGroupThreads.ts'
import type { GridSelection } from './useSelection.ts'
import './grid.css'

const NO_NOTES: RowNotes = {}
/** More rows of one group are drawn on request. */
const GROUP_ROWS = 200
/** More rows are laid out only on screen. */
const LONG_TABLE = 60

type GridState = {
  table: TaskTable
  columns: readonly DataColumn[]
  selection: GridSelection
  input: CellInput | null
  /** The group that has a line for a new row. */
  addingTo: string | undefined
  notes: NotesByRow
  groupThreads: ThreadsByGroup
  /** The months of each row's bar. There are none where the groups are the months. */
  strip: readonly number[]
  /** False in a private copy, whose decisions would reach nobody. */
  canJudge: boolean
  hasMenu: boolean
  /** Null for a reader. */
  actions: GroupActions | null
}

export function nameOfGroup(group: ShownGroup, table: TaskTable): string {
  const { groups } = messagesNow(tableWords)
  const hasOwnName = (one: ShownGroup): one is ShownGroup & { kind: LowerGroupKind } => one.kind in groups
  return hasOwnName(group) ? groups[group.kind] : groupName(group, table, currentLanguage())
}

/** The range's part in each row of a group, by row id. */
function rangesIn(group: ShownGroup, { lines, columns }: GridSelection): Map<string, RowProps['range']> {
  const own = lines.filter((line) => line.group === group)
  return new Map(
    own.map(({ place, index }, at) => [
      place.row,
      { columns, isTop: own[at - 1]?.index !== index - 1, isBottom: own[at + 1]?.index !== index + 1 },
    ]),
  )
}

/** A group, how many of its rows are drawn, and the `aria-rowindex` of its heading and of its last line. */
type PlacedGroup = { group: ShownGroup; limit: number; top: number; bottom: number }

/** Rows that are not drawn have an index too, and so have the lines for 显示更多 and for a new row. */
function placeGroups(
  groups: readonly ShownGroup[],
  limits: ReadonlyMap<string, number>,
  addingTo: string | undefined,
): PlacedGroup[] {
  let bottom = 1
  return groups.map((group) => {
    const { key, rows } = group
    const limit = limits.get(key) ?? GROUP_ROWS
    const top = bottom + 1
    bottom = top + rows.length + Number(rows.length > limit) + Number(key === addingTo)
    return { group, limit, top, bottom }
  })
}

type GroupProps = GridState & PlacedGroup & { onMore: () => void }

function Group({ group, limit, top, bottom, onMore, ...state }: GroupProps) {
  const { table, columns, selection, notes, canJudge, hasMenu, actions } = state
  const { showMore } = useMessages(commonWords)
  const { ticks } = selection
  const cursor = selection.cursor?.group === group.key ? selection.cursor : null
  const input = state.input?.group === group.key ? state.input : null
  const isAdding = state.addingTo === group.key
  const shown = [...group.rows.entries()].filter(([at, { id }]) => at < limit || id === cursor?.row)
  const ranges = rangesIn(group, selection)
  const width = { 'aria-colindex': 1, 'aria-colspan': firstIndex(actions !== null) + columns.length }
  const name = nameOfGroup(group, table)
  const term = state.strip.join()
  return (
    <div
      role="rowgroup"
      aria-label={name}
      data-group={group.key}
      data-current={cursor !== null || input !== null || undefined}
      style={{ '--rows': shown.length } as CSSProperties}
    >
      <GroupRow
        {...{ group, name, actions }}
        rowIndex={top}
        comments={state.groupThreads.get(group.key)?.length ?? 0}
        planLang={table.lang}
        selected={group.rows.filter(({ id }) => ticks.has(id)).length}
        width={columns.length}
        active={cursor?.row === '' ? cursor.column : undefined}
      />
      {shown.map(([at, row]) => (
        <GridRow
          key={row.id}
          {...{ row, term, columns, hasMenu, canJudge }}
          rowIndex={top + 1 + at}
          editable={actions !== null}
          notes={notes.get(row.key) ?? NO_NOTES}
          isTicked={ticks.has(row.id)}
          range={ranges.get(row.id)}
          active={cursor?.row === row.id ? cursor.column : undefined}
          input={input?.row === row.id ? input : null}
        />
      ))}
      {group.rows.length > limit && (
        <div role="row" className="task-last" aria-rowindex={top + 1 + group.rows.length}>
          <div role="gridcell" {...width}>
            <Button tabIndex={-1} onClick={onMore}>
              {showMore}
            </Button>
          </div>
        </div>
      )}
      {isAdding && (
        <div role="row" className="task-last" data-row="" aria-rowindex={bottom}>
          <div role="gridcell" data-cell="add" {...width}>
            {input?.row === null && input.element}
          </div>
        </div>
      )}
    </div>
  )
}

type GridProps = { state: GridState; groups: readonly ShownGroup[] } & ComponentProps<'div'>

/** Draws the groups. A narrow container makes it a list (row.css). */
export function Grid({ state, groups, ...handlers }: GridProps) {
  const words = useMessages(tableWords)
  const names = TABLE_WORDS[useLanguage()].columns
  const { strip, columns, actions } = state
  const [limits, setLimits] = useState<ReadonlyMap<string, number>>(new Map())
  const placed = placeGroups(groups, limits, state.addingTo)
  const showMore = ({ group, limit }: PlacedGroup): void =>
    setLimits(new Map(limits).set(group.key, limit + GROUP_ROWS))
  // The keyboard asks for more rows by moving past the last one.
  const { corner } = state.selection
  const passed = placed.find(
    ({ group, limit }) => corner?.group === group.key && group.rows[limit]?.id === corner.row,
  )
  if (passed) showMore(passed)
  const hasTargets = columns.includes('target')
  const first = firstIndex(actions !== null)
  const header = (name: DataColumn, more?: ReactNode): ReactNode => (
    <div role="columnheader" data-column={name} aria-colindex={first + columns.indexOf(name)}>
      <span>{names[name]}</span>
      {more}
    </div>
  )
  return (
    <div
      {...handlers}
      role="grid"
      className="task-grid"
      aria-label={words.title}
      aria-multiselectable
      aria-rowcount={placed.at(-1)?.bottom}
      aria-colcount={first + columns.length}
      aria-readonly={actions === null}
      data-targets={hasTargets}
      data-long={groups.flatMap(({ rows }) => rows).length > LONG_TABLE}
      style={{ '--months': strip.length } as CSSProperties}
    >
      <div role="row" className="task-columns" aria-rowindex={1}>
        {actions && (
          <div role="columnheader" aria-colindex={1}>
            <span className="sr-only">{words.selectAll}</span>
          </div>
        )}
        {header('title')}
        {hasTargets && header('target')}
        {header(
          'time',
          <span className="task-months" aria-hidden>
            {strip.map((month) => (
              <span key={month}>{month}</span>
            ))}
          </span>,
        )}
        {header('owners')}
        {header('budget')}
        <div role="columnheader" aria-colindex={first + columns.length}>
          <span className="sr-only">{words.actions}</span>
        </div>
      </div>
      {placed.map((one) => (
        <Group key={one.group.key} {...state} {...one} onMore={() => showMore(one)} />
      ))}
    </div>
  )
}
