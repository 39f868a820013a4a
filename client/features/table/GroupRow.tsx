import type { ReactNode } from 'react'
import type { Plan } from '#shared/plan/plan.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { today } from '../../lib/dates.ts'
import { Button } from '../../ui/Button.tsx'
import { festivalDays } from '../months/festivalDays.ts'
import { monthWords } from '../months/messages.ts'
import { CellButton } from './CellNotes.tsx'
import type { CursorColumn } from './cursor.ts'
import { tableWords } from './messages.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import { firstIndex } from './GridRow.tsx'
import type { ShownGroup } from './rows.ts'

export type GroupActions = {
  add: (group: ShownGroup, anchor: HTMLElement) => void
  /** Without `to`, asks for the new name. */
  rename: (group: ShownGroup & { kind: 'owner' }, anchor: HTMLElement, to?: string) => void
}

type GroupRowProps = {
  group: ShownGroup
  name: string
  rowIndex: number
  /** The number of open comments on its heading in the text. */
  comments: number
  planLang: Plan['lang']
  /** The number of its rows that are ticked. */
  selected: number
  /** The number of data columns. The sum is in the last one. */
  width: number
  /** The active cell, if it is in this heading. */
  active: CursorColumn | undefined
  /** Null for a reader. */
  actions: GroupActions | null
}

function MonthNotes({ group, planLang }: { group: ShownGroup & { kind: 'month' }; planLang: Plan['lang'] }) {
  const words = useMessages(tableWords)
  const { festival: festivalName } = useMessages(monthWords)
  const [year, month] = today().split('-').map(Number)
  const festivals = planLang === 'en' ? [] : festivalDays(group)
  return (
    <>
      {group.month === month && group.year === year && <span className="panel-chip">{words.thisMonth}</span>}
      {group.isOutside && <span className="panel-chip tone-warn">{words.outside}</span>}
      {festivals.length > 0 && (
        <small className="soft">
          {festivals.map(({ festival, day }) => festivalName(festival, day, group.month)).join(' · ')}
        </small>
      )}
    </>
  )
}

const button = (text: string, onClick: (anchor: HTMLElement) => void): ReactNode => (
  <Button
    key={text}
    small
    variant="quiet"
    tabIndex={-1}
    onClick={({ currentTarget }) => onClick(currentTarget)}
  >
    {text}
  </Button>
)

/** A group's heading, with its count and sum. */
export function GroupRow(props: GroupRowProps) {
  const { group, name, rowIndex, comments, planLang, selected, width, active, actions } = props
  const words = useMessages(tableWords)
  const { list } = useMessages(readingWords)
  const headings = TABLE_WORDS[useLanguage()]
  const { rows, sums, shared } = group
  const first = firstIndex(actions !== null)
  const stop = (column: CursorColumn) => ({ 'data-cell': column, tabIndex: column === active ? 0 : -1 })
  return (
    <div role="row" className="task-group" data-row="" aria-rowindex={rowIndex}>
      {actions && (
        <div role="gridcell" className="task-select" aria-colindex={1}>
          {group.kind !== 'deleted' && (
            <label>
              <input
                type="checkbox"
                readOnly
                {...(rows.length > 0 && stop('select'))}
                aria-label={words.select(name)}
                disabled={rows.length === 0}
                checked={selected > 0 && selected === rows.length}
                ref={(box) => {
                  if (box) box.indeterminate = selected > 0 && selected < rows.length
                }}
              />
            </label>
          )}
        </div>
      )}
      <div role="rowheader" className="row" aria-colindex={first} aria-colspan={width - 1} {...stop('title')}>
        <strong>{name}</strong>
        <span className="soft task-count">
          {headings[group.kind === 'costs' ? 'countCosts' : 'count'](rows.length)}
        </span>
        {actions && group.kind !== 'deleted' && (
          <Button
            small
            variant="quiet"
            {...stop('add')}
            aria-label={words.addTo(name)}
            title={words.addTo(name)}
            onClick={({ currentTarget }) => actions.add(group, currentTarget)}
          >
            ＋
          </Button>
        )}
        {actions && group.kind === 'owner' && rows.length > 0 && (
          <>
            {button(words.rename, (anchor) => actions.rename(group, anchor))}
            {group.fuller.map((to) => button(words.join(to), (anchor) => actions.rename(group, anchor, to)))}
          </>
        )}
        {comments > 0 && <CellButton action="comments">{words.comments(comments)}</CellButton>}
        {group.kind === 'month' && <MonthNotes group={group} planLang={planLang} />}
        {shared > 0 && <small className="soft">{headings.shared(shared)}</small>}
      </div>
      <div role="gridcell" className="task-sum" aria-colindex={first + width - 1} {...stop('budget')}>
        {list(sums.map(sumText))}
      </div>
    </div>
  )
}
