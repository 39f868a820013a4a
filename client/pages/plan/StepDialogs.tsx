import { useRoute } from 'wouter'
import type { PlanId } from '#shared/plan/ids.ts'
import { AmendDialog } from '../../features/adoption/amendment/AmendDialog.tsx'
import { RoundDialog } from '../../features/adoption/RoundDialog.tsx'
import { SubmitDialog, type TextLinks } from '../../features/adoption/submit/SubmitDialog.tsx'
import { usePrefill } from '../../features/adoption/submit/usePrefill.ts'
import { StartConsultationDialog, ProgressDialog } from '../../features/consultation/dialogs.ts'
import { navigate } from '../../lib/router.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import type { PlanScreen } from './usePlanScreen.ts'
import { tabAddress } from './views.ts'
import '../../features/adoption/adoption.css'

const CorrectionDialog = lazyDialog(() => import('../../features/adoption/correction/CorrectionDialog.tsx'))
const ReopenDialog = lazyDialog(() => import('../../features/adoption/correction/ReopenDialog.tsx'))
const TellerDialog = lazyDialog(() => import('../../features/adoption/correction/TellerDialog.tsx'))
const MeetingMode = lazyDialog(() => import('../../features/meeting/MeetingMode.tsx'))
const PublishDialog = lazyDialog(() => import('../../features/publish/PublishDialog.tsx'))
const SummaryDialog = lazyDialog(() => import('../../features/summary/SummaryDialog.tsx'))

/** The dialog of the step that was started. */
export function StepDialogs({ screen, original }: { screen: PlanScreen; original: PlanId | undefined }) {
  const { session, round, step, setStep } = screen
  const { role } = useMe()
  const rounds = useRecord(session.journal, 'rounds').state
  const [isProjected] = useRoute('/plan/:id/meeting')
  const isSubmitting = step === 'submit' || step === 'record'
  const prefill = usePrefill(isSubmitting || (role === 'chair' && round === null), isSubmitting, original)
  const dialog = { session, onClose: () => setStep(null) }
  const leave = (): void =>
    isProjected ? navigate(tabAddress(session.plan, 'text'), { replace: true }) : setStep(null)
  const links: TextLinks = {
    session,
    editor: screen.editor,
    onGo(block, thread) {
      leave()
      screen.goTo(block)
      // On a phone the card covers the text, and leads on to it.
      if (thread !== undefined) screen.commenting.open(thread)
    },
    onPanel(panel) {
      leave()
      if (panel === 'comments') screen.commenting.answer()
      else screen.showPanel(panel)
    },
    onNextYear() {
      leave()
      screen.reuse.actions[0]?.run()
    },
  }
  if (isProjected) return <MeetingMode {...links} original={original} onClose={leave} />
  switch (step) {
    case 'consult':
    case 'deadline':
      return <StartConsultationDialog {...dialog} />
    case 'remind':
      return <ProgressDialog {...dialog} />
    case 'submit':
    case 'record':
      return (
        <SubmitDialog
          {...links}
          {...prefill}
          isHeld={step === 'record'}
          onAdopted={() => setStep('download')}
          onClose={leave}
        />
      )
    case 'vote':
    case 'revote':
    case 'telephone':
    case 'announce':
    case 'tally':
    case 'confirm':
    case 'withdraw':
    case 'download':
      return <RoundDialog key={step} {...dialog} step={step} rounds={rounds} />
    case 'publish':
    case 'notice':
    case 'objections':
    case 'object':
      return round && <PublishDialog {...dialog} round={round} />
    case 'teller':
      return round && <TellerDialog {...dialog} round={round} />
    case 'correct':
      return <CorrectionDialog {...dialog} />
    case 'reopen':
      return <ReopenDialog {...dialog} />
    case 'amend':
    case 'redraft':
      return <AmendDialog {...dialog} isVoid={step === 'redraft'} />
    case 'summary':
    case 'halfYear':
      return (
        <SummaryDialog
          plan={session.plan}
          kind={step === 'summary' ? 'year-end' : 'half-year'}
          onClose={dialog.onClose}
        />
      )
    default:
      return null
  }
}
