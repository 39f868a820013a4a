import { type ReactNode, useId, useState } from 'react'
import type { MonthlyItem } from '../../../shared/plan/plan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { monthWords } from './messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import type { FoundIn } from '../fix/foundIn.ts'
import { DROP, type ItemDrag } from './dragItem.ts'
import type { FestivalDay } from './festivalDays.ts'
import { ItemRow, type ItemEdits } from './ItemRow.tsx'
import type { MonthPlace } from './layMonths.ts'
import { Button } from '../../ui/Button.tsx'

type MonthCardProps = {
  place: MonthPlace
  festivals: readonly FestivalDay[]
  isNow: boolean
  edits: ItemEdits | null
  dragging: ItemDrag['now']
  found: FoundIn
  onAdd: ((month: number) => void) | null
  onGo: (item: MonthlyItem) => void
}

/** One month: its festivals, and its items in lanes; lanes without an item are not drawn. */
export function MonthCard({ place, festivals, isNow, edits, dragging, found, onAdd, onGo }: MonthCardProps) {
  const words = useMessages(monthWords)
  const reading = useMessages(readingWords)
  const { month, year, lanes } = place
  const named = reading.month(month)
  const divided = lanes.some(({ lane }) => lane !== 'undivided')
  return (
    <DropGroup
      month={month}
      dragging={dragging}
      isNow={isNow}
      heading={year === null ? named : words.yearMonth(year, month)}
    >
      <div className="row gap-1">
        {isNow && <span className="panel-chip tone-accent">{words.thisMonth}</span>}
        {place.outside && <span className="panel-chip tone-warn">{words.outside}</span>}
        {festivals.map(({ festival, day }) => (
          <span key={festival} className="panel-chip months-festival">
            {words.festival(festival, day, month)}
          </span>
        ))}
      </div>
      {lanes.length === 0 && <p className="hint">{words.nothing}</p>}
      {lanes.map(({ lane, items }) => (
        <div key={lane} className="months-lane">
          {divided && (
            <h4 className="hint">
              {lane === 'undivided' ? words.undivided : reading.monthPart(month, lane)}
            </h4>
          )}
          <ItemList items={items} edits={edits} found={found} onGo={onGo} />
        </div>
      ))}
      {onAdd !== null && (
        <Button small className="months-add" aria-label={words.addTo(named)} onClick={() => onAdd(month)}>
          <span aria-hidden>＋ </span>
          {words.add}
        </Button>
      )}
    </DropGroup>
  )
}

type DropGroupProps = {
  /** What an item dropped here gets; null is "no month yet", undefined takes no drop. */
  month: number | null | undefined
  heading: string
  dragging: ItemDrag['now']
  isNow?: boolean
  children: ReactNode
}

/** A headed group of items that may take a dropped one. */
export function DropGroup({ month, heading, dragging, isNow = false, children }: DropGroupProps) {
  const id = useId()
  const key = month === null ? '' : `${month}`
  const over = month !== undefined && dragging?.over === key
  const drop = month === undefined ? {} : { [DROP]: key }
  return (
    <section
      {...drop}
      className={`box padded stack gap-1 months-card${isNow ? ' months-now' : ''}${over ? ' months-over' : ''}`}
      aria-labelledby={id}
      aria-current={isNow ? 'date' : undefined}
    >
      <h3 id={id}>{heading}</h3>
      {children}
    </section>
  )
}

type ItemListProps = {
  items: readonly MonthlyItem[]
  edits: ItemEdits | null
  found: FoundIn
  /** What the expected counts of recurring items without months are counted over. */
  span?: 'year' | 'period'
  onGo: (item: MonthlyItem) => void
}

/** This many items of a lane are drawn at first: a hundred pages have thousands, and nobody reads them at once. */
const SHOWN = 30

export function ItemList({ items, edits, found, span, onGo }: ItemListProps) {
  const words = useMessages(monthWords)
  const [all, setAll] = useState(false)
  const shown = all ? items : items.slice(0, SHOWN)
  return (
    <>
      <ul className="list divided">
        {shown.map((item, index) => (
          // Several items may stand in one block, and twins share an id.
          <ItemRow
            key={`${item.block} ${index}`}
            item={item}
            edits={edits}
            convertible={item.source === 'prose' && found.asItem.has(item.block)}
            isInCell={found.cells.has(item.block)}
            span={span}
            onGo={onGo}
          />
        ))}
      </ul>
      {shown.length < items.length && (
        <Button small className="months-add" onClick={() => setAll(true)}>
          {words.rest(items.length - shown.length)}
        </Button>
      )}
    </>
  )
}
