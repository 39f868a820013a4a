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
import { Field } from '../../ui/Field.tsx'
import { useSubmission } from './useSubmission.ts'

type DialogProps = { plan: PlanId; status: SubmissionStatus; onChange: () => void; onClose: () => void }

function SubmissionDialog({ plan, status, onChange, onClose }: DialogProps) {
  const words = useMessages(affiliationWords)
  const [year, setYear] = useState(String(status.year))
  const [params, body] = [{ plan }, { year: Number(year) }]
  if (status.submittedAt !== null)
    return (
      <ConfirmDialog
        title={words.withdrawAsk}
        action={words.withdraw}
        onConfirm={() => call(affiliationApi.withdraw, { params }).then(onChange)}
        onClose={onClose}
      >
        {words.withdrawBody}
      </ConfirmDialog>
    )
  return (
    <ConfirmDialog
      title={words.submitAsk(status.federation)}
      action={words.confirm}
      isReady={affiliationApi.submit.body.safeParse(body).success}
      onConfirm={() => call(affiliationApi.submit, { params, body }).then(onChange)}
      onClose={onClose}
    >
      <p>{words.submitBody}</p>
      <Field label={words.year} type="number" min={MIN_YEAR} max={MAX_YEAR} value={year} onChange={setYear} />
    </ConfirmDialog>
  )
}

/** An adopted document's 报送 status, with the chair's button. Shows nothing without a federation. */
export default function SubmissionLine({ plan }: { plan: PlanId }) {
  const me = useMe()
  const words = useMessages(affiliationWords)
  const terms = useMessages(FEDERATION_WORDS)
  const { status, refresh } = useSubmission(plan)
  const [isOpen, setOpen] = useState(false)
  if (!status) return null
  const { federation, submittedAt, year, deadline, returned } = status
  return (
    <div className="row">
      {mayInvite(me.role) && (
        <Button small onClick={() => setOpen(true)}>
          {submittedAt === null ? words.submit : words.withdraw}
        </Button>
      )}
      <span role="status">
        {submittedAt !== null && returned === null
          ? words.submitted(federation, dayOf(submittedAt), year)
          : deadline && `${federation} · ${terms.due(dayOfDate(deadline))}`}
      </span>
      {isOpen && (
        <SubmissionDialog
          plan={plan}
          status={status}
          onChange={() => void refresh()}
          onClose={() => setOpen(false)}
        />
      )}
    </div>
  )
}
