import { useState } from 'react'
import { dueDates } from '#shared/record/dates.ts'
import type { DateSpan } from '#shared/record/progress/events.ts'
import { commonWords } from '../../../../i18n/common.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { today } from '../../../../lib/dates.ts'
import { Button } from '../../../../ui/Button.tsx'
import { DateField } from '../../../../ui/DateField.tsx'
import { FormDialog } from '../../../../ui/Dialog.tsx'
import { RadioRow } from '../../../../ui/Field.tsx'
import { SelectField } from '../../../../ui/Select.tsx'
import { monthOptions, monthSpan, nearestMonth } from '../page/months.ts'
import { OccurrenceField } from '../report/OccurrenceField.tsx'
import { useWords } from '../useWords.ts'
import { listWords } from './messages.ts'
import type { RowDialogProps } from './RowDialogs.tsx'

/** Work may slip past the end of the plan. */
const MONTHS_AFTER = 6

/** Moves a row, or one of its times, to other months or to a day. */
export function RetimeDialog({ progress: { baseline }, row, onChange, onClose }: RowDialogProps) {
  const { terms, lang } = useWords()
  const common = useMessages(commonWords)
  const list = useMessages(listWords)
  const spanOf = (wanted: string): DateSpan =>
    (row.occurrences.find(({ key }) => key === wanted) ?? row).span ??
    monthSpan(nearestMonth(baseline.span, today()))
  const [key, setKey] = useState(row.key)
  const [{ first, last }, setSpan] = useState(spanOf(key))
  const [day, setDay] = useState(first === last ? first : null)
  const [from, to] = [first.slice(0, 7), last.slice(0, 7)]
  const months = monthOptions(baseline.span, [first, last], lang, MONTHS_AFTER)
  const move = (span: DateSpan | null): void => onChange({ kind: 'row-retimed', row: key, span })
  const wanted = day === null ? monthSpan(from, to) : { first: day, last: day }
  const current = (row.occurrences.find((one) => one.key === key) ?? row).span
  // A move is disclosed, so saving the same time must not record one.
  const isSame = wanted.first === current?.first && wanted.last === current.last
  const run = async (): Promise<void> => (isSame ? onClose() : move(wanted))
  const choose = (next: string): void => {
    const span = spanOf(next)
    setKey(next)
    setSpan(span)
    setDay(span.first === span.last ? span.first : null)
  }
  return (
    <FormDialog
      title={list.retime + terms.colon + row.title}
      action={{ label: common.save, run }}
      onClose={onClose}
    >
      <OccurrenceField row={row} value={key} onChange={choose} />
      <RadioRow
        label={terms.column.when}
        options={list.timeAs}
        value={day === null ? 'months' : 'day'}
        onChange={(unit) => setDay(unit === 'day' ? first : null)}
      />
      {day === null ? (
        <div className="columns report-pair">
          <SelectField
            label={list.from}
            options={months}
            value={from}
            onChange={(month) => setSpan(monthSpan(month, from === to || month > to ? month : to))}
          />
          <SelectField
            label={list.to}
            options={months}
            value={to}
            onChange={(month) => setSpan(monthSpan(month < from ? month : from, month))}
          />
        </div>
      ) : (
        <DateField
          required
          label={terms.column.date}
          limits={dueDates(baseline.span, today())}
          value={day}
          onChange={setDay}
        />
      )}
      <p className="soft">{list.retimeHint}</p>
      {row.moves.some((one) => one.key === key) && (
        <Button onClick={() => move(null)}>{list.resetTime}</Button>
      )}
    </FormDialog>
  )
}
