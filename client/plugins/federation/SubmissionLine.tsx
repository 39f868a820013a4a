import { useState } from 'react'
import { MIN_YEAR, MAX_YEAR } from '#shared/documents/export/formats.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { FEDERATION_WORDS } from '#shared/plugins/federation/words.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { affiliationApi, type SubmissionStatus } from '#shared/plugins/federation/routes/affiliation.ts'
import { call } from '../../api/call.ts'
import { affiliationWords } from './messages/affiliation.ts'
import { dayOf, dayOfDate } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { Checkbox, Field } from '../../ui/Field.tsx'
import { useSubmission } from './useSubmission.ts'

type DialogProps = { plan: PlanId; status: SubmissionStatus; onChange: () => void; onClose: () => void }

/** Submits a document, or changes which added work the federation sees by its title. */
function SubmitDialog({ plan, status, onChange, onClose }: DialogProps) {
  const words = useMessages(affiliationWords)
  const { federation, submittedAt, addedWork = [] } = status
  const [year, setYear] = useState(String(status.year))
  const [included, setIncluded] = useState(
    addedWork.flatMap(({ key, isIncluded }) => (isIncluded ? key : [])),
  )
  const body = { year: Number(year), includedWork: included }
  const isNew = submittedAt === null
  return (
    <ConfirmDialog
      title={isNew ? words.submitAsk(federation) : words.addedWork}
      action={isNew ? words.confirm : words.save}
      isReady={affiliationApi.submit.body.safeParse(body).success}
      onConfirm={() => call(affiliationApi.submit, { params: { plan }, body }).then(onChange)}
      onClose={onClose}
    >
      {isNew && (
        <>
          <p>{words.submitBody}</p>
          <Field
            label={words.year}
            type="number"
            min={MIN_YEAR}
            max={MAX_YEAR}
            value={year}
            onChange={setYear}
          />
        </>
      )}
      {addedWork.length > 0 && (
        <div className="stack gap-1" role="group" aria-label={words.addedWork}>
          <p>{words.includeWork}</p>
          {addedWork.map(({ key, title }) => (
            <Checkbox
              key={key}
              label={title}
              checked={included.includes(key)}
              onChange={(isOn) =>
                setIncluded(isOn ? [...included, key] : included.filter((one) => one !== key))
              }
            />
          ))}
        </div>
      )}
    </ConfirmDialog>
  )
}

function WithdrawDialog({ plan, onChange, onClose }: DialogProps) {
  const words = useMessages(affiliationWords)
  return (
    <ConfirmDialog
      title={words.withdrawAsk}
      action={words.withdraw}
      onConfirm={() => call(affiliationApi.withdraw, { params: { plan } }).then(onChange)}
      onClose={onClose}
    >
      {words.withdrawBody}
    </ConfirmDialog>
  )
}

/** An adopted document's 报送 status, with the chair's button. Shows nothing without a federation. */
export default function SubmissionLine({ plan }: { plan: PlanId }) {
  const me = useMe()
  const words = useMessages(affiliationWords)
  const terms = useMessages(FEDERATION_WORDS)
  const { status, refresh } = useSubmission(plan)
  const [dialog, setDialog] = useState<'submit' | 'withdraw' | null>(null)
  if (!status) return null
  const { federation, submittedAt, year, deadline, returned, addedWork } = status
  const Opened = dialog === 'submit' ? SubmitDialog : WithdrawDialog
  return (
    <div className="row">
      {mayInvite(me.role) && (
        <Button small onClick={() => setDialog(submittedAt === null ? 'submit' : 'withdraw')}>
          {submittedAt === null ? words.submit : words.withdraw}
        </Button>
      )}
      {addedWork && submittedAt !== null && returned === null && (
        <Button small onClick={() => setDialog('submit')}>
          {words.addedWork}
        </Button>
      )}
      <span role="status">
        {submittedAt !== null && returned === null
          ? words.submitted(federation, dayOf(submittedAt), year)
          : deadline && `${federation} · ${terms.due(dayOfDate(deadline))}`}
      </span>
      {dialog !== null && (
        <Opened plan={plan} status={status} onChange={() => void refresh()} onClose={() => setDialog(null)} />
      )}
    </div>
  )
}
