import { useState, useSyncExternalStore } from 'react'
import { adoptionApi } from '../../../../shared/wire/routes/adoption.ts'
import { call } from '../../../api/call.ts'
import { amendmentWords } from '../messages/amendment.ts'
import { useMessages } from '../../../i18n/messages.ts'
import type { Owner, PlanSession, RejectedWork } from '../../../sync/planSession.ts'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { navigate } from '../../../lib/router.ts'
import { StepDialog } from '../../../ui/StepDialog.tsx'
import type { PlanProps } from '../steps.ts'

/** Opens the amendment in progress or a new one, taking `work` along. */
async function amend(me: Owner, session: PlanSession, work: readonly RejectedWork[] = []): Promise<void> {
  const { plan } = await call(adoptionApi.amend, {
    params: { plan: session.plan },
    from: me.user.id,
  })
  if (work.length > 0) await (await import('./carryEdits.ts')).carryEdits(me, session, work, plan.id)
  navigate(`/plan/${plan.id}`)
}

export function AmendButton({ session }: PlanProps) {
  const me = useMe()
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
          action={{ label: words.start, run: () => amend(me, session) }}
          onClose={() => setIsAsking(false)}
        >
          <p>{words.startBody}</p>
        </StepDialog>
      )}
    </>
  )
}

/** Edits that reached the server after the freeze. */
export function LateEdits({ mayCarry, session }: PlanProps & { mayCarry: boolean }) {
  const me = useMe()
  const words = useMessages(amendmentWords)
  const { rejectedEdits } = session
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
    void amend(me, session, work)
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
