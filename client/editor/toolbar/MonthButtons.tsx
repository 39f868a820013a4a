import type { KeyboardEvent } from 'react'
import type { Plan } from '#shared/plan/plan.ts'
import { monthOrder } from '#shared/plan/calendar/term.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { editorWords } from '../messages/editor.ts'
import './toolbar.css'

type Props = {
  plan: Plan
  /** Given beside a text field, whose months these are. The keyboard types them instead. */
  chosen?: readonly number[]
  onPick: (month: number) => void
}

/** A click leaves the focus on a month, where Enter would take it out again instead of saving. */
function submitOnEnter(event: KeyboardEvent<HTMLButtonElement>): void {
  if (event.key !== 'Enter') return
  event.preventDefault()
  event.currentTarget.form?.requestSubmit()
}

/** The month picker, starting with the plan's first month. */
export function MonthButtons({ plan, chosen, onPick }: Props) {
  const words = useMessages(editorWords)
  const reading = useMessages(readingWords)
  return (
    <fieldset className="month-buttons" data-compact={chosen !== undefined}>
      <legend className={chosen ? 'sr-only' : 'hint'}>{words.whichMonth}</legend>
      {monthOrder(plan).map((month) => (
        <Button
          key={month}
          small
          tabIndex={chosen && -1}
          aria-pressed={chosen?.includes(month)}
          onClick={() => onPick(month)}
          onKeyDown={chosen && submitOnEnter}
        >
          {chosen ? reading.month(month).slice(0, 3) : reading.month(month)}
        </Button>
      ))}
    </fieldset>
  )
}
