import type { Editor } from '@tiptap/core'
import { type ReactNode, useState } from 'react'
import { isoMonth, monthIndex, monthOf, yearOf } from '#shared/plan/calendar/days.ts'
import { type MonthRange, planRange } from '#shared/plan/calendar/spans.ts'
import { setPeriod } from '../../editor/commands/period.ts'
import { commonWords } from '../../i18n/common.ts'
import { formatMonthRange } from '../../i18n/dates.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { PopoverForm } from '../../ui/PopoverForm.tsx'
import { optionsOf, SelectField } from '../../ui/Select.tsx'
import type { GridContext } from './gridContext.ts'
import { periodWords } from './periodMessages.ts'
import './planPeriod.css'

const MONTHS = Array.from({ length: 12 }, (_, index) => index + 1)
/** The years on offer, from the one that is chosen. */
const YEARS = [-2, -1, 0, 1, 2, 3, 4, 5]

type FormProps = { editor: Editor; anchor: HTMLElement; initial: MonthRange; onClose: () => void }

function PeriodForm({ editor, anchor, initial, onClose }: FormProps): ReactNode {
  const words = useMessages(periodWords)
  const common = useMessages(commonWords)
  const reading = useMessages(readingWords)
  const [range, setRange] = useState(initial)
  return (
    <PopoverForm
      {...{ anchor, onClose }}
      aria-label={words.period}
      finalFocus={() => anchor}
      hint={words.hint}
      problem={range.to < range.from ? words.backwards : undefined}
      action={common.save}
      onSubmit={() => {
        setPeriod(editor, isoMonth(range.from), isoMonth(range.to))
        onClose()
      }}
    >
      {(['from', 'to'] as const).map((end) => {
        const [year, month] = [yearOf(range[end]), monthOf(range[end])]
        return (
          <div key={end} className="plan-period-end">
            <SelectField
              label={words[`${end}Year`]}
              options={optionsOf(
                YEARS.map((step) => year + step),
                String,
              )}
              value={year}
              onChange={(next) => setRange({ ...range, [end]: monthIndex(next, month) })}
            />
            <SelectField
              label={words[`${end}Month`]}
              options={optionsOf(MONTHS, reading.month)}
              value={month}
              onChange={(next) => setRange({ ...range, [end]: monthIndex(year, next) })}
            />
          </div>
        )
      })}
    </PopoverForm>
  )
}

/** The months that the plan covers, which a writer can change. It is no text, so it cannot be suggested. */
export function PlanPeriod({ editor, typed }: Pick<GridContext, 'editor' | 'typed'>): ReactNode {
  const words = useMessages(periodWords)
  const [anchor, setAnchor] = useState<HTMLElement | null>(null)
  const [thisYear] = useState(() => new Date().getFullYear())
  const range = planRange(typed.plan)
  const months = range && formatMonthRange(isoMonth(range.from), isoMonth(range.to), currentLanguage())
  const mayChange = editor !== null && !typed.isWordsOnly
  if (months === null && !mayChange) return null
  const initial = range ?? planRange(typed.plan, thisYear)
  return (
    <div className="plan-period">
      {months !== null && <span className="soft">{words.period}</span>}
      {mayChange ? (
        <Button
          variant="link"
          aria-haspopup="dialog"
          aria-label={months === null ? words.set : words.change(months)}
          onClick={({ currentTarget }) => setAnchor(currentTarget)}
        >
          {months ?? words.set}
        </Button>
      ) : (
        <span>{months}</span>
      )}
      {mayChange && anchor && initial && (
        <PeriodForm {...{ editor, anchor, initial }} onClose={() => setAnchor(null)} />
      )}
    </div>
  )
}
