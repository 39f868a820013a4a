/**
 * What each step does. Its label is the entry of the same name in `stageWords.step`, because Home shows labels and
 * must not load the dialogs.
 */
import type { ReactNode } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import type { Rounds } from '#shared/record/adoption/rounds.ts'
import type { StepName } from '#shared/record/standing.ts'
import { beginComment } from '../../editor/comments/beginComment.ts'
import { AmendDialog } from '../../features/adoption/amendment/AmendDialog.tsx'
import { RoundDialog } from '../../features/adoption/RoundDialog.tsx'
import type { PlanProps, RoundStep } from '../../features/adoption/steps.ts'
import { SubmitDialog, type TextLinks } from '../../features/adoption/submit/SubmitDialog.tsx'
import type { usePrefill } from '../../features/adoption/submit/usePrefill.ts'
import { ProgressDialog, StartConsultationDialog } from '../../features/consultation/dialogs.ts'
import { navigate } from '../../lib/router.ts'
import { Slot } from '../../plugins/Slot.tsx'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import type { PlanScreen } from './usePlanScreen.ts'
import { type Tab, tabAddress } from './views.ts'

const CorrectionDialog = lazyDialog(() => import('../../features/adoption/correction/CorrectionDialog.tsx'))
const ReopenDialog = lazyDialog(() => import('../../features/adoption/correction/ReopenDialog.tsx'))
const TellerDialog = lazyDialog(() => import('../../features/adoption/correction/TellerDialog.tsx'))
const PublishDialog = lazyDialog(() => import('../../features/publish/PublishDialog.tsx'))

type DialogContext = Pick<PlanScreen, 'round'> & {
  /** The props that every dialog takes. */
  props: PlanProps & { onClose: () => void }
  rounds: Rounds
  links: TextLinks
  prefill: ReturnType<typeof usePrefill>
}

type Run = (screen: PlanScreen, amendment: PlanId | undefined) => void
type Dialog = (context: DialogContext) => ReactNode

/** An effect, a dialog, or an effect and then a dialog. */
type Step = { run: Run; dialog?: Dialog } | { run?: Run; dialog: Dialog }

const tabStep = (tab: Tab): Step => ({ run: ({ session }) => navigate(tabAddress(session.plan, tab)) })

const roundStep = (step: RoundStep): Step => ({
  dialog: ({ props, rounds }) => <RoundDialog key={step} {...props} step={step} rounds={rounds} />,
})

const summaryStep = (kind: SummaryKind): Step => ({
  dialog: ({ props }) => (
    <Slot name="summaryDialog" plan={props.session.plan} kind={kind} onClose={props.onClose} />
  ),
})

function downloadAdopted({ session }: PlanProps): void {
  const address = tabAddress(session.plan, 'materials')
  navigate(address, { state: 'adopted', replace: location.pathname === address })
}

const submitStep = ({ isHeld }: { isHeld: boolean }): Step => ({
  run(screen) {
    // The last look reads and corrects the text, and opens a panel where one is needed.
    screen.showText()
    screen.closePanel()
  },
  dialog: ({ props, links, prefill }) => (
    <SubmitDialog
      {...props}
      {...links}
      {...prefill}
      isHeld={isHeld}
      onAdopted={() => {
        props.onClose()
        downloadAdopted(props)
      }}
    />
  ),
})

const consultation: Step = { dialog: ({ props }) => <StartConsultationDialog {...props} /> }

export const publicityStep: Step = {
  dialog: ({ props, round }) => round && <PublishDialog {...props} round={round} />,
}

const openAmendment: Step = {
  run: ({ session }, amendment) => navigate(tabAddress(amendment ?? session.plan, 'text')),
}

export const STEPS: Record<StepName, Step> = {
  import: { run: (screen) => screen.setDialog('import') },
  consult: consultation,
  remind: { dialog: ({ props }) => <ProgressDialog {...props} /> },
  deadline: consultation,
  comment: { run: ({ commenting }) => beginComment(commenting) },
  agree: {
    run: ({ session, setError }) =>
      void session.journal.submit({ kind: 'consultation-no-comment' }).catch(setError),
  },
  answer: { run: ({ commenting }) => commenting.answer() },
  submit: submitStep({ isHeld: false }),
  record: submitStep({ isHeld: true }),
  meeting: { run: ({ session }) => navigate(`/plan/${session.plan}/meeting`) },
  vote: roundStep('vote'),
  revote: roundStep('revote'),
  telephone: roundStep('telephone'),
  announce: roundStep('announce'),
  tally: roundStep('tally'),
  confirm: roundStep('confirm'),
  teller: { dialog: ({ props, round }) => round && <TellerDialog {...props} round={round} /> },
  withdraw: roundStep('withdraw'),
  download: { run: downloadAdopted },
  materials: tabStep('materials'),
  publish: publicityStep,
  notice: publicityStep,
  objections: publicityStep,
  object: publicityStep,
  progress: tabStep('progress'),
  summary: summaryStep('year-end'),
  halfYear: summaryStep('half-year'),
  nextYear: { run: ({ reuse }) => reuse.actions.nextYear?.run() },
  amend: { dialog: ({ props }) => <AmendDialog {...props} isVoid={false} /> },
  amendment: openAmendment,
  correct: { dialog: ({ props }) => <CorrectionDialog {...props} /> },
  redraft: { dialog: ({ props }) => <AmendDialog {...props} isVoid /> },
  newDraft: openAmendment,
  reopen: { dialog: ({ props }) => <ReopenDialog {...props} /> },
}
