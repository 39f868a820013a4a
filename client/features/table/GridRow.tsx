import { memo, type ReactNode } from 'react'
import { isCompleteTime } from '#shared/reading/reader/values.ts'
import type { Cells } from '#shared/reading/table/cells.ts'
import { shortTitle } from '#shared/reading/table/shortTitle.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import { isEditable } from './cellFields.ts'
import { CELL_NOTES, type CellNotesProps } from './CellNotes.tsx'
import { commandWords } from './commands/messages.ts'
import type { CursorColumn, DataColumn } from './cursor.ts'
import { tableWords } from './messages.ts'
import { moneyWords } from './moneyMessages.ts'
import type { ShownRow } from './rows.ts'
import './row.css'

export type RowProps = CellNotesProps & {
  /** The months of the strip, joined by commas. Empty if there is no strip. */
  term: string
  columns: readonly DataColumn[]
  hasMenu: boolean
  isTicked: boolean
  /** The row's part of the range, and whether the range's border runs above and below it. */
  range: { columns: readonly DataColumn[]; isTop: boolean; isBottom: boolean } | undefined
  /** The active cell, if it is in this row. It is the grid's only tab stop. */
  active: CursorColumn | undefined
  input: { column: CursorColumn; element: ReactNode } | null
}

/** The `aria-colindex` of the first data column. Those who can edit have the ticks before it. */
export const firstIndex = (editable: boolean): number => (editable ? 2 : 1)

/** One element draws all the months, because a plan may have a thousand rows. */
function stripOf(term: string, months: readonly number[]): string {
  const all = term.split(',').map(Number)
  const stops = all.map(
    (month, at) => `var(${months.includes(month) ? '--on' : '--fill'}) 0 ${((at + 1) * 100) / all.length}%`,
  )
  return `linear-gradient(to right, ${stops.join(', ')})`
}

/** Whether the budget's words say more than its sum: 100元×40人. */
function hasWorking({ entry, cells, cost }: ShownRow): boolean {
  const figures = cells.budget.match(/\d[\d,.]*/gu)?.length ?? 0
  return entry?.amount?.per !== undefined || figures > (cost?.valueMax == null ? 1 : 2)
}

const wordsIn = (cells: Cells, column: DataColumn): string =>
  column === 'time' ? [cells.time, cells.frequency].filter(Boolean).join(' ') : cells[column]

/** The sides of a cell on which the range ends; undefined outside the range. */
function edgesOf(range: RowProps['range'], column: DataColumn): string | undefined {
  if (!range?.columns.includes(column)) return undefined
  const { columns, isTop, isBottom } = range
  return [
    isTop && 'top',
    isBottom && 'bottom',
    columns[0] === column && 'left',
    columns.at(-1) === column && 'right',
  ]
    .filter(Boolean)
    .join(' ')
}

function CellsView(props: RowProps) {
  const { row, notes, term, columns, editable, canJudge, hasMenu, isTicked, range, active, input } = props
  const words = useMessages(tableWords)
  const reading = useMessages(readingWords)
  const names = TABLE_WORDS[useLanguage()].columns
  const fix = useMessages(fieldFormWords)
  const { untitled } = useMessages(moneyWords)
  const { drag } = useMessages(commandWords)
  const lang = usePlanLang()
  const { entry, cells, cost, leftOut, months } = row
  const item = entry && 'task' in entry ? entry : undefined
  // The cell's editor has the line's whole words, so a new title keeps the owner and the sum.
  const title = entry && row.isLine ? shortTitle({ ...row, entry }) : cells.title
  const tabIndexOf = (column: CursorColumn): number =>
    column === active && input?.column !== column ? 0 : -1
  const cell = (column: DataColumn, isEmpty: boolean, content: ReactNode): ReactNode => {
    const canEdit = editable && isEditable(row, column)
    const edges = edgesOf(range, column)
    const Notes = CELL_NOTES[column]
    const old = notes.before && wordsIn(notes.before, column)
    const isChanged = old !== undefined && old !== wordsIn(cells, column)
    return (
      <div
        role={column === 'title' ? 'rowheader' : 'gridcell'}
        data-cell={column}
        data-empty={isEmpty ? (canEdit ? names[column] : '') : undefined}
        data-range={edges}
        data-changed={isChanged || undefined}
        aria-colindex={firstIndex(editable) + columns.indexOf(column)}
        aria-selected={edges !== undefined || isTicked || column === active}
        aria-readonly={!canEdit}
        tabIndex={tabIndexOf(column)}
      >
        {input?.column === column && input.element}
        {(row.columns?.includes(column) ?? true) && content}
        {isChanged && (
          <small className="task-before">
            <span className="sr-only">{old === '' ? words.suggested : words.suggestedFor}</span>
            {old !== '' && <del lang={lang}>{old}</del>}
          </small>
        )}
        {Notes && <Notes {...{ row, notes, editable, canJudge }} />}
      </div>
    )
  }
  const own = (text: string): ReactNode => text !== '' && <span lang={lang}>{text}</span>
  return (
    <>
      {editable && (
        <div role="gridcell" className="task-select" aria-colindex={1}>
          {!row.isDeleted && (
            <label>
              <input
                type="checkbox"
                readOnly
                data-cell="select"
                tabIndex={tabIndexOf('select')}
                aria-label={words.select(cells.title)}
                checked={isTicked}
              />
            </label>
          )}
          {!row.isDeleted && <span className="task-grip" draggable aria-hidden title={drag} />}
        </div>
      )}
      {cell(
        'title',
        false,
        <span className="task-title" lang={lang}>
          {title || (row.kind === 'cost' && <span className="soft">{untitled}</span>)}
        </span>,
      )}
      {columns.includes('target') && cell('target', cells.target === '', own(cells.target))}
      {cell(
        'time',
        cells.time + cells.frequency === '',
        <>
          <span className="task-when">
            {own(wordsIn(cells, 'time'))}
            {/* A daily count assumes weekdays, which the words may not mean. */}
            {item?.expected != null && item.recurrence?.every !== 'day' && (
              <small className="soft"> {fix.times(item.expected)}</small>
            )}
            {editable &&
              cells.time !== '' &&
              cells.frequency === '' &&
              months.length === 0 &&
              !isCompleteTime(entry?.words?.due) && <small className="text-warn"> {words.whichMonth}</small>}
          </span>
          {term !== '' && <span className="task-strip" style={{ backgroundImage: stripOf(term, months) }} />}
        </>,
      )}
      {cell('owners', cells.owners === '', own(cells.owners))}
      {cell(
        'budget',
        cells.budget === '',
        cost === null ? (
          <>
            {own(cells.budget)}
            {leftOut && (
              <small className="text-warn"> {editable ? words.why[leftOut] : words.notCounted}</small>
            )}
          </>
        ) : (
          <>
            {hasWorking(row) && <small className="soft">{own(cells.budget)} </small>}
            <span className="task-sum">{sumText(cost)}</span>
          </>
        ),
      )}
      <div role="gridcell" className="task-actions" aria-colindex={firstIndex(editable) + columns.length}>
        <button
          type="button"
          className="icon"
          data-cell="go"
          tabIndex={tabIndexOf('go')}
          aria-label={reading.goTo(cells.title)}
          title={reading.goTo(cells.title)}
        />
        {hasMenu && !row.isDeleted && (
          <button
            type="button"
            className="icon"
            data-cell="more"
            tabIndex={tabIndexOf('more')}
            aria-label={words.more(cells.title)}
            aria-haspopup="menu"
          />
        )}
      </div>
    </>
  )
}

const isSameRow = (a: ShownRow, b: ShownRow): boolean =>
  a.id === b.id &&
  a.entry === b.entry &&
  a.cells === b.cells &&
  a.isLine === b.isLine &&
  a.leftOut === b.leftOut &&
  a.cost?.value === b.cost?.value &&
  a.months.join() === b.months.join()

const isSameValue = (a: unknown, b: unknown): boolean =>
  a === b ||
  (Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((one, at) => one === b[at]))

const hasSameFields = (a: Record<string, unknown> = {}, b: Record<string, unknown> = {}): boolean =>
  a === b || Object.keys({ ...a, ...b }).every((name) => isSameValue(a[name], b[name]))

const hasSameProps = (a: RowProps, b: RowProps): boolean =>
  (Object.keys(a) as (keyof RowProps)[]).every((name) => {
    if (name === 'row') return isSameRow(a.row, b.row)
    return name === 'notes' || name === 'range' ? hasSameFields(a[name], b[name]) : a[name] === b[name]
  })

/** A new row changes the index of all rows below it, whose cells need not render again. */
const RowCells = memo(CellsView, hasSameProps)

function RowView({ rowIndex, ...props }: RowProps & { rowIndex: number }): ReactNode {
  const { row, input, editable, isTicked } = props
  return (
    <div
      role="row"
      className="task-row"
      data-row={row.id}
      data-kind={row.kind}
      data-deleted={row.isDeleted}
      data-current={input !== null || undefined}
      aria-rowindex={rowIndex}
      aria-selected={editable ? isTicked : undefined}
    >
      <RowCells {...props} />
    </div>
  )
}

/** Has no handlers: the grid listens for all its rows, so an edit or a move renders only the rows that it changed. */
export const GridRow = memo(RowView, hasSameProps)
