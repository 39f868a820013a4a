import type { Plan } from '#shared/plan/plan.ts'
import { termOf } from '#shared/plan/term.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { editorWords } from '../messages/editor.ts'
import './toolbar.css'

type Props = { plan: Plan; onPick: (month: number) => void }

/** The months of the plan's period. One click picks one. */
export function MonthButtons({ plan, onPick }: Props) {
  const words = useMessages(editorWords)
  const reading = useMessages(readingWords)
  return (
    <fieldset className="month-buttons">
      <legend className="hint">{words.whichMonth}</legend>
      {termOf(plan.period, plan.monthly).map(({ month }) => (
        <Button key={month} small onClick={() => onPick(month)}>
          {reading.month(month)}
        </Button>
      ))}
    </fieldset>
  )
}
