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
import { firstIndex, Row, type RowProps } from './Row.tsx'
import type { NotesByRow, RowNotes } from './rowNotes.ts'
import type { LowerGroupKind, ShownGroup } from './rows.ts'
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
  /** False in a private copy, whose verdicts would reach nobody. */
  canJudge: boolean
  hasMenu: boolean
  /** Null for a reader. */
  actions: GroupActions | null
}

export function nameOfGroup(group: ShownGroup, table: TaskTable): string {
  const { groups } = messagesNow(tableWords)
  const hasOwnName = (one: ShownGroup): one is ShownGroup & { kind: LowerGroupKind | 'recurring' } =>
    one.kind in groups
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

function Group({ group, ...state }: GridState & { group: ShownGroup }) {
  const { table, columns, selection, notes, canJudge, hasMenu, actions } = state
  const { showMore } = useMessages(commonWords)
  const { ticks, corner } = selection
  const cursor = selection.cursor?.group === group.key ? selection.cursor : null
  const input = state.input?.group === group.key ? state.input : null
  const isAdding = state.addingTo === group.key
  const [limit, setLimit] = useState(GROUP_ROWS)
  // The keyboard asks for more rows by moving past the last one.
  if (corner?.group === group.key && group.rows[limit]?.id === corner.row) setLimit(limit + GROUP_ROWS)
  const shown = group.rows.filter(({ id }, at) => at < limit || id === cursor?.row)
  const ranges = rangesIn(group, selection)
  const width = { 'aria-colindex': 1, 'aria-colspan': firstIndex(actions !== null) + columns.length }
  const name = nameOfGroup(group, table)
  const term = table.term.map(({ month }) => month).join()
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
        planLang={table.lang}
        selected={group.rows.filter(({ id }) => ticks.has(id)).length}
        width={columns.length}
        active={cursor?.row === '' ? cursor.column : undefined}
      />
      {shown.map((row) => (
        <Row
          key={row.id}
          {...{ row, term, columns, hasMenu, canJudge }}
          editable={actions !== null}
          notes={notes.get(row.key) ?? NO_NOTES}
          isTicked={ticks.has(row.id)}
          range={ranges.get(row.id)}
          active={cursor?.row === row.id ? cursor.column : undefined}
          input={input?.row === row.id ? input : null}
        />
      ))}
      {group.rows.length > limit && (
        <div role="row" className="task-last">
          <div role="gridcell" {...width}>
            <Button tabIndex={-1} onClick={() => setLimit(limit + GROUP_ROWS)}>
              {showMore}
            </Button>
          </div>
        </div>
      )}
      {isAdding && (
        <div role="row" className="task-last" data-row="">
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
  const { table, columns, actions } = state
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
      aria-colcount={first + columns.length}
      aria-readonly={actions === null}
      data-targets={hasTargets}
      data-long={groups.flatMap(({ rows }) => rows).length > LONG_TABLE}
      style={{ '--months': table.term.length } as CSSProperties}
    >
      <div role="row" className="task-columns">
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
            {table.term.map(({ month }) => (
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
      {groups.map((group) => (
        <Group key={group.key} {...state} group={group} />
      ))}
    </div>
  )
}
