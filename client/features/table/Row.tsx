import { memo, type ReactNode } from 'react'
import { FIELD_NAMES } from '#shared/plan/fields.ts'
import type { Amount } from '#shared/plan/plan.ts'
import type { Contradiction } from '#shared/reading/proofreading/contradictions/contradictions.ts'
import { isCompleteTime } from '#shared/reading/reader/values/time.ts'
import { amountWords, isCorrected } from '../../editor/readings/targetWords.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { contradictionText } from '../check/contradictions.ts'
import { findingWords } from '../check/messages.ts'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import { exactWords } from '../fieldEditor/readingText.ts'
import { isEditable } from './cellFields.ts'
import type { Column } from './cursor.ts'
import { tableWords } from './messages.ts'
import type { ShownRow } from './rows.ts'

export type RowProps = {
  row: ShownRow
  /** The months of the strip, joined by commas. */
  term: string
  hasTargets: boolean
  editable: boolean
  hasMenu: boolean
  isSelected: boolean
  comments: number
  hasConflict: boolean
  contradictions: readonly Contradiction[] | undefined
  canJudge: boolean
  /** Only the cursor's row is in the tab order. */
  isCurrent: boolean
  input: { column: Column; element: ReactNode } | null
}

export const sumText = (amount: Amount): string => amountWords(amount, exactWords())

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

/** What the row's sentence states instead of its values, with the two answers. */
function Contradictions({ contradictions = [], canJudge, isCurrent }: RowProps) {
  const words = useMessages(findingWords)
  const button = { type: 'button', className: 'panel-chip', tabIndex: isCurrent ? 0 : -1 } as const
  return contradictions.map((one) => (
    <small key={one.field} className="text-warn task-doubt">
      {contradictionText(one)}{' '}
      <button {...button} data-action="reword">
        {words.reword}
      </button>{' '}
      {canJudge && (
        <button {...button} data-action="keep" data-field={one.field}>
          {words.bothRight}
        </button>
      )}
    </small>
  ))
}

function RowView(props: RowProps) {
  const { row, term, hasTargets, editable, hasMenu, isSelected, comments, hasConflict, isCurrent, input } =
    props
  const words = useMessages(tableWords)
  const reading = useMessages(readingWords)
  const fix = useMessages(fieldFormWords)
  const lang = usePlanLang()
  const { entry, cells, cost, leftOut, months } = row
  const item = entry && 'task' in entry ? entry : undefined
  const tabIndex = isCurrent ? 0 : -1
  const cell = (column: Column, isEmpty: boolean, content: ReactNode, name?: string): ReactNode => {
    const canEdit = editable && isEditable(row, column)
    const hasInput = input?.column === column
    return (
      <div
        role={column === 'title' ? 'rowheader' : 'gridcell'}
        data-cell={column}
        data-empty={isEmpty ? (canEdit ? name : '') : undefined}
        aria-readonly={!canEdit}
        tabIndex={hasInput ? -1 : tabIndex}
      >
        {hasInput && input.element}
        {content}
      </div>
    )
  }
  const own = (text: string): ReactNode => text !== '' && <span lang={lang}>{text}</span>
  return (
    <div
      role="row"
      className="task-row"
      data-row={row.key}
      data-kind={row.kind}
      data-current={input !== null || undefined}
      aria-selected={editable ? isSelected : undefined}
    >
      {editable && (
        <div role="gridcell" className="task-select">
          <label>
            <input
              type="checkbox"
              readOnly
              data-cell="select"
              tabIndex={tabIndex}
              aria-label={words.select(cells.title)}
              checked={isSelected}
            />
          </label>
        </div>
      )}
      {cell(
        'title',
        false,
        <>
          <span className="task-title" lang={lang}>
            {cells.title}
          </span>
          {item?.pending && <span className="panel-chip tone-warn">{fix.pending}</span>}
          {entry && FIELD_NAMES.some((name) => isCorrected(entry, name)) && (
            <span className="panel-chip outlined">{fix.fixed}</span>
          )}
          {comments > 0 && (
            <button type="button" className="panel-chip" data-action="comments" tabIndex={tabIndex}>
              {words.comments(comments)}
            </button>
          )}
          {hasConflict && (
            <button type="button" className="panel-chip tone-bad" data-action="conflict" tabIndex={tabIndex}>
              {words.conflict}
            </button>
          )}
          {entry?.doubt && (
            <small className="text-warn task-doubt">
              <span className="panel-chip tone-warn">{reading.doubt}</span>{' '}
              {reading.why(entry.doubt.reason, entry.doubt.readings)}
            </small>
          )}
          {props.contradictions && <Contradictions {...props} />}
        </>,
      )}
      {hasTargets && cell('target', cells.target === '', own(cells.target), fix.figure)}
      {cell(
        'time',
        cells.time + cells.frequency === '',
        <>
          <span className="task-when">
            {own([cells.time, cells.frequency].filter(Boolean).join(' '))}
            {item?.expected != null && <small className="soft"> {fix.times(item.expected)}</small>}
            {editable &&
              cells.time !== '' &&
              cells.frequency === '' &&
              months.length === 0 &&
              !isCompleteTime(entry?.words?.due) && <small className="text-warn"> {words.whichMonth}</small>}
          </span>
          <span className="task-strip" style={{ backgroundImage: stripOf(term, months) }} />
        </>,
        row.kind === 'goal' ? fix.deadline : fix.months,
      )}
      {cell('owners', cells.owners === '', own(cells.owners), fix.owners)}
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
        fix.amount,
      )}
      <div role="gridcell" className="task-actions">
        <button
          type="button"
          className="icon"
          data-cell="go"
          tabIndex={tabIndex}
          aria-label={reading.goTo(cells.title)}
          title={reading.goTo(cells.title)}
        />
        {hasMenu && (
          <button
            type="button"
            className="icon"
            data-cell="more"
            tabIndex={tabIndex}
            aria-label={words.more(cells.title)}
            aria-haspopup="menu"
          />
        )}
      </div>
    </div>
  )
}

const isSameRow = (a: ShownRow, b: ShownRow): boolean =>
  a.key === b.key &&
  a.entry === b.entry &&
  a.cells === b.cells &&
  a.leftOut === b.leftOut &&
  a.cost?.value === b.cost?.value &&
  a.months.join() === b.months.join()

/** Has no handlers: the grid listens for all its rows, so an edit renders only the rows that it changed. */
export const Row = memo(
  RowView,
  (a, b) =>
    isSameRow(a.row, b.row) &&
    (Object.keys(a) as (keyof RowProps)[]).every((name) => name === 'row' || a[name] === b[name]),
)
