import { useState } from 'react'
import { daysFromNow, today } from '../../lib/dates.ts'
import type { PlanProps } from '../adoption/steps.ts'
import { consultationWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { PlanAudience } from '../share/PlanAudience.tsx'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { Button } from '../../ui/Button.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { Field } from '../../ui/Field.tsx'

const DEFAULT_DAYS = 7

/** Starts a consultation, or changes its deadline. */
export default function DeadlineDialog({
  session: { journal, plan },
  onClose,
}: PlanProps & { onClose: () => void }) {
  const words = useMessages(consultationWords)
  const [{ stage, consultation }] = useState(journal.state.get)
  const isOpen = stage === 'consultation'
  const [date, setDate] = useState(
    () => (isOpen && consultation.deadline?.date) || daysFromNow(DEFAULT_DAYS).slice(0, 10),
  )
  const [isReturning, setReturning] = useState(false)
  const run = async (): Promise<void> => {
    const closesAt = new Date(`${date}T23:59:59.999`).getTime() + 1
    await journal.submit({ kind: 'consultation-opened', deadline: { date, closesAt } })
    onClose()
  }
  return (
    <FormDialog
      title={isOpen ? words.changeDeadline : words.title}
      action={{ label: isOpen ? words.save : words.start, run }}
      onClose={onClose}
    >
      <p>{words.intro}</p>
      <Field
        label={words.deadline}
        type="date"
        required
        min={today()}
        max="9999-12-31"
        value={date}
        onChange={setDate}
      />
      {!isOpen && <PlanAudience plan={plan} />}
      {isOpen && <Button onClick={() => setReturning(true)}>{words.backToDraft}</Button>}
      {isReturning && (
        <ConfirmDialog
          title={words.backToDraft}
          action={words.backToDraft}
          onConfirm={async () => void (await journal.submit({ kind: 'stage', stage: 'draft' }))}
          onClose={() => setReturning(false)}
        >
          {words.backToDraftHint}
        </ConfirmDialog>
      )}
    </FormDialog>
  )
}
