import { useSyncExternalStore } from 'react'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { call } from '../../../api/call.ts'
import { amendmentWords } from '../messages/amendment.ts'
import { correctionWords } from '../messages/correction.ts'
import { stageWords } from '../../stage/messages.ts'
import { useMessages } from '../../../i18n/messages.ts'
import type { CopyOwner, PlanSession, SetAsideWork } from '../../../sync/planSession.ts'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { Button } from '../../../ui/Button.tsx'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { useTask } from '../../../ui/useTask.ts'
import { navigate } from '../../../lib/router.ts'
import type { PlanProps } from '../steps.ts'

/** Opens the amendment in progress or a new one, taking `work` along. */
async function amend(me: CopyOwner, session: PlanSession, work: readonly SetAsideWork[] = []): Promise<void> {
  const { plan } = await call(adoptionApi.amend, {
    params: { plan: session.plan },
    from: me.user.id,
  })
  if (work.length > 0) await (await import('./carryEdits.ts')).carryEdits(me, session, work, plan.id)
  navigate(`/plan/${plan.id}`)
}

type Props = PlanProps & { isVoid: boolean; onClose: () => void }

/** After a void adoption, the next version is a new draft. */
export function AmendDialog({ session, isVoid, onClose }: Props) {
  const me = useMe()
  const amending = useMessages(amendmentWords)
  const { redraftBody } = useMessages(correctionWords)
  const { redraft } = useMessages(stageWords).step
  const words = isVoid ? { startTitle: redraft, start: redraft, startBody: redraftBody } : amending
  return (
    <FormDialog
      help="corrections"
      title={words.startTitle}
      action={{ label: words.start, run: () => amend(me, session) }}
      onClose={onClose}
    >
      <p>{words.startBody}</p>
    </FormDialog>
  )
}

/** Edits that reached the server after the freeze. */
export function LateEdits({ mayCarry, session }: PlanProps & { mayCarry: boolean }) {
  const me = useMe()
  const words = useMessages(amendmentWords)
  const { setAsideEdits } = session
  const work = useSyncExternalStore(setAsideEdits.subscribe, setAsideEdits.get).filter(
    ({ reason }) => reason === 'plan-frozen',
  )
  const task = useTask()
  if (work.every(({ edits }) => edits.length === 0)) return null

  return (
    <div className="plan-banner">
      <span role="status">{words.kept}</span>
      {mayCarry && (
        <Button disabled={task.isRunning} onClick={() => task.run(() => amend(me, session, work))}>
          {words.carry}
        </Button>
      )}
      <ErrorNote error={task.error} />
    </div>
  )
}
