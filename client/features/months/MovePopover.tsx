import { useId, useState } from 'react'
import type { MonthlyItem, Part } from '#shared/plan/plan.ts'
import type { TermMonth } from '#shared/plan/term.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { monthWords } from './messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { Popover, PopoverClose } from '../../ui/Popover.tsx'
import { Tile } from '../../ui/Field.tsx'
import './months.css'

const PARTS = [null, 'early', 'mid', 'late'] as const satisfies readonly (Part | null)[]

type Movable = Pick<MonthlyItem, 'task' | 'months' | 'part'>

export type MoveTarget<Item = MonthlyItem> = { item: Item; anchor: HTMLElement }

type MovePopoverProps<Item> = {
  align?: 'start' | 'end'
  /** Focused on closing; the anchor by default. */
  finalFocus?: HTMLElement
  target: MoveTarget<Item> | null
  term: readonly TermMonth[]
  onMove: (item: Item, month: number | null, part: Part | null) => void
  onClose: () => void
}

/** 改到…: picks a month and a part of the month. All rows share one instance. */
export function MovePopover<Item extends Movable>({
  target,
  term,
  align = 'end',
  finalFocus,
  onMove,
  onClose,
}: MovePopoverProps<Item>) {
  const words = useMessages(monthWords)
  if (target === null) return null
  const { item, anchor } = target
  return (
    <Popover
      sticky
      anchor={anchor}
      align={align}
      onClose={onClose}
      className="months-popup"
      aria-label={words.moveOf(item.task)}
      finalFocus={() => finalFocus ?? anchor}
    >
      <MoveForm
        item={item}
        term={term}
        onMove={(month, part) => {
          onClose()
          onMove(item, month, part)
        }}
      />
    </Popover>
  )
}

type MoveFormProps = {
  item: Movable
  term: readonly TermMonth[]
  onMove: (month: number | null, part: Part | null) => void
}

function MoveForm({ item, term, onMove }: MoveFormProps) {
  const words = useMessages(monthWords)
  const common = useMessages(commonWords)
  const reading = useMessages(readingWords)
  const name = useId()
  const [month, setMonth] = useState<number | null>(item.months[0] ?? null)
  const [part, setPart] = useState<Part | null>(item.part)
  const destination =
    month === null ? words.noMonth : part === null ? reading.month(month) : reading.monthPart(month, part)
  return (
    <form
      className="stack"
      onSubmit={(event) => {
        event.preventDefault()
        onMove(month, month === null ? null : part)
      }}
    >
      <fieldset className="tiles">
        <legend className="hint">{words.pickMonth}</legend>
        {[...term.map((at) => at.month), null].map((choice) => (
          <Tile
            key={choice ?? 0}
            label={choice === null ? words.noMonth : reading.month(choice)}
            type="radio"
            name={`${name}-month`}
            checked={month === choice}
            onChange={() => setMonth(choice)}
          />
        ))}
      </fieldset>
      <fieldset className="tiles" disabled={month === null}>
        <legend className="hint">{words.pickPart}</legend>
        {PARTS.map((choice) => (
          <Tile
            key={choice ?? 'none'}
            label={choice === null ? words.noPart : reading.part(choice)}
            type="radio"
            name={`${name}-part`}
            checked={part === choice}
            onChange={() => setPart(choice)}
          />
        ))}
      </fieldset>
      <div className="dialog-footer">
        <PopoverClose>{common.cancel}</PopoverClose>
        <Button type="submit" variant="primary" small>
          {words.moveTo(destination)}
        </Button>
      </div>
    </form>
  )
}
