import type { PlanId } from '#shared/plan/ids.ts'
import type { TextLinks } from '../../features/adoption/submit/SubmitDialog.tsx'
import { usePrefill } from '../../features/adoption/submit/usePrefill.ts'
import { navigate } from '../../lib/router.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import { STEPS } from './steps.tsx'
import type { PlanScreen } from './usePlanScreen.ts'
import { tabAddress } from './views.ts'
import '../../features/adoption/adoption.css'

const MeetingMode = lazyDialog(() => import('../../features/meeting/MeetingMode.tsx'))

/** The dialog of the step that was started. */
export function StepDialogs({ screen, original }: { screen: PlanScreen; original: PlanId | undefined }) {
  const { session, round, step, setStep, isProjected } = screen
  const { role } = useMe()
  const rounds = useRecord(session.journal, 'rounds').state
  const isSubmitting = step === 'submit' || step === 'record'
  const prefill = usePrefill(isSubmitting || (role === 'chair' && round === null), isSubmitting, original)
  const leave = (): void =>
    isProjected ? navigate(tabAddress(session.plan, 'text'), { replace: true }) : setStep(null)
  const links: TextLinks = {
    session,
    editor: screen.editor,
    onGo(block, thread) {
      setStep(null)
      screen.goTo(block, thread === undefined)
      if (thread !== undefined) screen.commenting.open(thread, 'scroll')
    },
    onPanel(panel) {
      setStep(null)
      if (panel === 'comments') screen.commenting.answer()
      // A phone has the table only as a tab.
      else if (panel === 'table' && !isProjected) navigate(tabAddress(session.plan, 'table'))
      else screen.showPanel(panel)
    },
    onNextYear() {
      leave()
      screen.reuse.actions.nextYear?.run()
    },
  }
  if (isProjected) return <MeetingMode {...links} original={original} onClose={leave} />
  const props = { session, onClose: leave }
  return step && STEPS[step].dialog?.({ props, round, rounds, links, prefill })
}
