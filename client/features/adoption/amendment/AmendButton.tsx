import { useState, useSyncExternalStore } from 'react'
import { adoptionApi } from '../../../../shared/wire/routes/adoption.ts'
import { call } from '../../../api/call.ts'
import { amendmentWords } from '../messages/amendment.ts'
import { useMessages } from '../../../i18n/messages.ts'
import type { RejectedWork } from '../../../sync/planSession.ts'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { navigate } from '../../../lib/router.ts'
import { StepDialog } from '../../../ui/StepDialog.tsx'
import type { PlanProps } from '../steps.ts'

/** Opens the amendment in progress or a new one, taking `work` along. */
async function amend(props: PlanProps, work: readonly RejectedWork[] = []): Promise<void> {
  const { plan } = await call(adoptionApi.amend, {
    params: { plan: props.session.plan },
    from: props.me.user.id,
  })
  if (work.length > 0) await (await import('./carryEdits.ts')).carryEdits(props, work, plan.id)
  navigate(`/plan/${plan.id}`)
}

export function AmendButton(props: PlanProps) {
  const words = useMessages(amendmentWords)
  const [isAsking, setIsAsking] = useState(false)
  return (
    <>
      <button type="button" className="plain" onClick={() => setIsAsking(true)}>
        {words.start}
      </button>
      {isAsking && (
        <StepDialog
          title={words.startTitle}
          action={{ label: words.start, run: () => amend(props) }}
          onClose={() => setIsAsking(false)}
        >
          <p>{words.startBody}</p>
        </StepDialog>
      )}
    </>
  )
}

/** Edits that reached the server after the freeze. */
export function LateEdits({ mayCarry, ...props }: PlanProps & { mayCarry: boolean }) {
  const words = useMessages(amendmentWords)
  const { rejectedEdits } = props.session
  const work = useSyncExternalStore(rejectedEdits.subscribe, rejectedEdits.get).filter(
    ({ reason }) => reason === 'plan-frozen',
  )
  const [busy, setBusy] = useState(false)
  const [error, setError] = useState<unknown>(null)
  const count = work.flatMap(({ edits }) => edits).length
  if (count === 0) return null
  const carry = (): void => {
    setBusy(true)
    setError(null)
    void amend(props, work)
      .catch(setError)
      .finally(() => setBusy(false))
  }
  return (
    <div className="plan-banner">
      <span role="status">{words.kept(count)}</span>
      {mayCarry && (
        <button type="button" className="plain" disabled={busy} onClick={carry}>
          {words.carry}
        </button>
      )}
      <ErrorNote error={error} />
    </div>
  )
}
