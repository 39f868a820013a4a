import { withoutLabelled } from '#shared/plan/fields.ts'
import { GripVertical, Pencil } from 'lucide-react'
import { memo } from 'react'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { useMessages } from '../../i18n/messages.ts'
import { requestFix, type FixField } from '../../editor/readings/fixRequest.ts'
import { commonWords } from '../../i18n/common.ts'
import { fixWords } from '../fix/messages.ts'
import { monthWords } from './messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { Button } from '../../ui/Button.tsx'
import { amountWords } from '../../editor/readings/targetWords.ts'
import type { ItemDrag } from './useItemDrag.ts'
import type { MoveTarget } from './MovePopover.tsx'

/** A row's editing actions. */
export type ItemEdits = {
  startDrag: ItemDrag['start']
  openMovePopover: (target: MoveTarget) => void
  /** Converts the paragraph that an item was found in to a monthly item block. */
  convert: (item: MonthlyItem) => void
}

type ItemRowProps = {
  item: MonthlyItem
  edits: ItemEdits | null
  /** The item was found in prose that `convert` accepts. */
  convertible: boolean
  isInCell: boolean
  /** What the expected count covers if the item names no months. */
  span: 'year' | 'period' | undefined
  onGo: (item: MonthlyItem) => void
}

/** One item: a link to its block, its chips, and controls to correct or move it. */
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
  const convert = edits !== null && convertible ? () => edits.convert(item) : null
  const fix = useMessages(fixWords)
  const common = useMessages(commonWords)
  const lang = usePlanLang()
  const movable = edits !== null && item.source === 'block'
  const owners = reading.list(item.owners)
  const chip = (field: FixField, className: string, name: string, value: string) => {
    const label = item.fixed.includes(field) ? common.noted(value, fix.fixed) : value
    return edits === null ? (
      <span className={`panel-chip ${className}`}>{label}</span>
    ) : (
      <button
        type="button"
        className={`panel-chip ${className} months-value`}
        aria-label={fix.change(name, label)}
        aria-haspopup="dialog"
        onClick={({ currentTarget }) => requestFix(currentTarget, item.block, field)}
      >
        {label}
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
          {item.task === '' ? item.quote : withoutLabelled(item.task)}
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
          {convert !== null && (
            <Button variant="quiet" small aria-label={`${words.makeItem}: ${item.task}`} onClick={convert}>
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
          variant="quiet"
          small
          className="months-fix"
          aria-label={fix.changeItem(item.task)}
          title={fix.changeItem(item.task)}
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => requestFix(currentTarget, item.block, null)}
        >
          <Pencil size={14} aria-hidden />
        </Button>
      )}
      {movable && (
        <Button
          variant="quiet"
          small
          className="months-move"
          aria-label={`${words.move} ${item.task}`}
          aria-haspopup="dialog"
          onClick={({ currentTarget }) => edits.openMovePopover({ item, anchor: currentTarget })}
        >
          {words.move}
        </Button>
      )}
    </li>
  )
})
