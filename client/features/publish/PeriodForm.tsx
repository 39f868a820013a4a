import { useState } from 'react'
import { deadlineDates } from '#shared/record/dates.ts'
import { MAX_CONTACT_LENGTH, MAX_PUBLICITY_DAYS, type Publication } from '#shared/record/publicity.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { publicityWords } from './messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { DateField } from '../../ui/DateField.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useTask } from '../../ui/useTask.ts'
import type { FormDraft } from '../../ui/useDraft.ts'
import { Button } from '../../ui/Button.tsx'
import { Field } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'

/** The local ISO date `days` after `at`. */
function dateAfter(at: number, days: number): string {
  const date = new Date(at)
  return new Date(Date.UTC(date.getFullYear(), date.getMonth(), date.getDate() + days))
    .toISOString()
    .slice(0, 10)
}

type Props = {
  journal: Journal
  page: Publication | null
  days: number
  id: string
  contact: FormDraft<string>
}

/** Publishes, or changes the period or contact. The dialog has the button that publishes. The day of publication does not count towards the suggested `days`. */
export function PeriodForm({ journal, page, days, id, contact }: Props) {
  const words = useMessages(publicityWords)
  const common = useMessages(commonWords)
  const task = useTask()
  const [now] = useState(Date.now)
  const earliest = dateAfter(Math.max(now, (page?.closesAt ?? 0) - 1), 0)
  const [lastDay, setLastDay] = useState(page ? earliest : dateAfter(now, days))
  return (
    <Form
      id={id}
      onSubmit={() => {
        const end = new Date(`${lastDay}T23:59:59.999`)
        task.run(async () => {
          await journal.submit({
            kind: 'published',
            // The period may have been set in another time zone.
            closesAt: Math.max(end.getTime() + 1, page?.closesAt ?? 0),
            utcOffset: -end.getTimezoneOffset(),
            contact: contact.value,
          })
          contact.discard()
        })
      }}
    >
      <DateField
        label={words.lastDay}
        limits={deadlineDates(dateAfter(now, 0))}
        stored={page ? earliest : undefined}
        required
        min={earliest}
        max={dateAfter(now, MAX_PUBLICITY_DAYS)}
        value={lastDay}
        onChange={setLastDay}
      />
      <Field
        label={words.contact}
        required
        maxLength={MAX_CONTACT_LENGTH}
        value={contact.value}
        onChange={contact.set}
      />
      {page && <Button type="submit">{common.save}</Button>}
      <ErrorNote error={task.error} />
    </Form>
  )
}
