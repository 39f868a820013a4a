import { GripVertical, Pencil } from 'lucide-react'
import { memo } from 'react'
import type { MonthlyItem } from '../../../shared/plan/plan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { requestFix, type FixField } from '../../editor/readings/fixRequest.ts'
import { commonWords } from '../../i18n/common.ts'
import { fixWords } from '../fix/messages.ts'
import { monthWords } from './messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { Button } from '../../ui/Button.tsx'
import { amountWords } from '../../editor/readings/targetWords.ts'
import type { ItemDrag } from './dragItem.ts'
import type { MoveTarget } from './MovePopover.tsx'

/** What a row can do; null where the text may not be changed. */
export type ItemEdits = {
  startDrag: ItemDrag['start']
  askMove: (target: MoveTarget) => void
  /** Makes the text that an item was found in a monthly item. */
  make: (item: MonthlyItem) => void
}

type ItemRowProps = {
  item: MonthlyItem
  edits: ItemEdits | null
  /** One click can make this found item a monthly item. */
  convertible: boolean
  isInCell: boolean
  /** What its expected count is counted over where it names no months. */
  span: 'year' | 'period' | undefined
  onGo: (item: MonthlyItem) => void
}

/** One item: its words lead to the place, its chips say what was read, its menu moves it. */
export const ItemRow = memo(function ItemRow({
  item,
  edits,
  convertible,
  isInCell,
  span,
  onGo,
}: ItemRowProps) {
  const words = useMessages(monthWords)
  const reading = useMessages(readingWords)
  const make = edits !== null && convertible ? () => edits.make(item) : null
  const fix = useMessages(fixWords)
  const common = useMessages(commonWords)
  const lang = usePlanLang()
  const movable = edits !== null && item.source === 'block'
  const owners = reading.list(item.owners)
  const chip = (field: FixField, look: string, name: string, value: string) => {
    const said = item.fixed.includes(field) ? common.noted(value, fix.fixed) : value
    return edits === null ? (
      <span className={`panel-chip ${look}`}>{said}</span>
    ) : (
      <button
        type="button"
        className={`panel-chip ${look} months-value`}
        aria-label={fix.change(name, said)}
        aria-haspopup="dialog"
        onClick={({ currentTarget }) => requestFix(currentTarget, item.block, field)}
      >
        {said}
      </button>
    )
  }
  return (
    <li className="row start nowrap gap-1 months-item" data-item={item.block}>
      {movable && (
        <span
          className="months-handle"
          title={words.drag(item.task)}
          onPointerDown={(event) => edits.startDrag(event, item)}
        >
          <GripVertical size={16} aria-hidden />
        </span>
      )}
      <div className="grow">
        <Button variant="bare" lang={lang} onClick={() => onGo(item)}>
          {item.task === '' ? item.quote : item.task}
        </Button>
        <div className="row gap-1">
          {item.pending && chip('pending', 'tone-warn', fix.pending, words.pending)}
          {item.doubt !== null && <span className="panel-chip tone-warn">{reading.doubt}</span>}
          {item.recurrence !== null &&
            chip(
              'recurrence',
              '',
              fix.recurrence,
              item.expected === null
                ? item.recurrence.text
                : words.expected(item.recurrence.text, item.expected, span ?? 'months'),
            )}
          {item.time !== null && item.recurrence?.text.includes(item.time) !== true && (
            <span className="panel-chip outlined">{item.time}</span>
          )}
          {item.owners.length > 0 && chip('owners', 'outlined', fix.owners, owners)}
          {item.amount !== null && chip('amount', 'outlined', fix.amount, amountWords(item.amount, reading))}
          {item.source === 'prose' && (
            <span className="panel-chip">{isInCell ? reading.inTable : reading.inProse}</span>
          )}
          {make !== null && (
            <Button small aria-label={`${words.makeItem}: ${item.task}`} onClick={make}>
              {words.makeItem}
            </Button>
          )}
        </div>
        {item.doubt !== null && (
          <p className="hint text-warn">{reading.why(item.doubt.reason, item.doubt.readings)}</p>
        )}
      </div>
      {movable && (
        <Button
          small
          className="months-fix"
          aria-label={fix.changeItem(item.task)}
          title={fix.changeItem(item.task)}
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => requestFix(currentTarget, item.block, 'owners')}
        >
          <Pencil size={14} aria-hidden />
        </Button>
      )}
      {movable && (
        <Button
          small
          className="months-move"
          aria-label={`${words.move} ${item.task}`}
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => edits.askMove({ item, anchor: currentTarget })}
        >
          {words.move}
        </Button>
      )}
    </li>
  )
})
