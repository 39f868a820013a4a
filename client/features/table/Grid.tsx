import type { ComponentProps, CSSProperties, ReactNode } from 'react'
import type { Contradiction } from '#shared/reading/proofreading/contradictions/contradictions.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import { groupName, TABLE_WORDS } from '#shared/reading/table/words.ts'
import { currentLanguage, useLanguage } from '../../i18n/language.ts'
import { messagesNow, useMessages } from '../../i18n/messages.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import type { Cursor } from './cursor.ts'
import { type GroupActions, GroupRow } from './GroupRow.tsx'
import { tableWords } from './messages.ts'
import { Row } from './Row.tsx'
import type { RowNotes } from './rowNotes.ts'
import type { ShownGroup } from './rows.ts'

/** More rows of one group are drawn on request. */
const GROUP_ROWS = 200
/** More rows are laid out only on screen. */
const LONG_TABLE = 60

/** The cell that has an input. A `row` of null is a new row at the end of the group. */
export type CellInput = Omit<Cursor, 'row'> & { row: string | null; element: ReactNode }

type GridState = {
  table: TaskTable
  cursor: Cursor | null
  input: CellInput | null
  selection: ReadonlySet<string>
  notes: ReadonlyMap<string, RowNotes>
  contradictions: ReadonlyMap<string | undefined, readonly Contradiction[]>
  /** False in a private copy, whose verdicts would reach nobody. */
  canJudge: boolean
  hasMenu: boolean
  /** Null for a reader. */
  actions: GroupActions | null
}

export const nameOfGroup = (group: ShownGroup, table: TaskTable): string =>
  group.kind === 'measures' ? messagesNow(tableWords).measures : groupName(group, table, currentLanguage())

function Group({ group, hasTargets, ...state }: GridState & { group: ShownGroup; hasTargets: boolean }) {
  const { table, selection, notes, contradictions, canJudge, hasMenu, actions } = state
  const cursor = state.cursor?.group === group.key ? state.cursor : null
  const input = state.input?.group === group.key ? state.input : null
  const { shown, moreButton } = usePaged(group.rows, GROUP_ROWS)
  const later = group.rows.slice(shown.length).filter(({ key }) => key === cursor?.row)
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
        selected={group.rows.filter(({ key }) => selection.has(key)).length}
        isCurrent={cursor?.row === ''}
      />
      {[...shown, ...later].map((row) => (
        <Row
          key={row.key}
          {...{ row, term, hasTargets, hasMenu, canJudge }}
          editable={actions !== null}
          isSelected={selection.has(row.key)}
          comments={notes.get(row.key)?.threads.length ?? 0}
          hasConflict={notes.get(row.key)?.hasConflict ?? false}
          contradictions={contradictions.get(row.key)}
          isCurrent={cursor?.row === row.key}
          input={input?.row === row.key ? input : null}
        />
      ))}
      {(input?.row === null || moreButton) && (
        <div role="row" className="task-last">
          <div role="gridcell">{input?.row === null ? input.element : moreButton}</div>
        </div>
      )}
    </div>
  )
}

type GridProps = { state: GridState; groups: readonly ShownGroup[] } & ComponentProps<'div'>

/** Draws the groups. A narrow container makes it a list (table.css). */
export function Grid({ state, groups, ...handlers }: GridProps) {
  const words = useMessages(tableWords)
  const { columns } = TABLE_WORDS[useLanguage()]
  const { table, actions } = state
  const hasTargets = table.rows.some(({ kind }) => kind === 'goal')
  const header = (name: keyof typeof columns, more?: ReactNode): ReactNode => (
    <div role="columnheader" data-column={name}>
      <span>{columns[name]}</span>
      {more}
    </div>
  )
  return (
    <div
      {...handlers}
      role="grid"
      className="task-grid"
      aria-label={words.title}
      aria-multiselectable={actions !== null}
      aria-readonly={actions === null}
      data-targets={hasTargets}
      data-long={groups.flatMap(({ rows }) => rows).length > LONG_TABLE}
      style={{ '--months': table.term.length } as CSSProperties}
    >
      <div role="row" className="task-columns">
        {actions && (
          <div role="columnheader">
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
        <div role="columnheader">
          <span className="sr-only">{words.actions}</span>
        </div>
      </div>
      {groups.map((group) => (
        <Group key={group.key} {...state} {...{ group, hasTargets }} />
      ))}
    </div>
  )
}
