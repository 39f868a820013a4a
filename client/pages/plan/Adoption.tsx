import { type ComponentProps, useState } from 'react'
import { mayCreatePlan, mayWrite } from '../../../shared/record/permissions.ts'
import { frontOf } from '../../../shared/text/fromDoc.ts'
import { adoptionApi } from '../../../shared/wire/routes/adoption.ts'
import { call } from '../../api/call.ts'
import ConsultationCard, { ReportButton } from '../../features/consultation/ConsultationCard.tsx'
import { BulkAnswerDialog, DeadlineDialog } from '../../features/consultation/dialogs.ts'
import { useMessages } from '../../i18n/messages.ts'
import { stepWords } from '../../features/adoption/messages/steps.ts'
import { SubmissionLine } from '../../features/federation/SubmissionLine.tsx'
import PublicityLine from '../../features/publish/PublicityLine.tsx'
import { useRecord } from '../../sync/record/useRecord.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { navigate } from '../../lib/router.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { AmendButton, LateEdits } from '../../features/adoption/amendment/AmendButton.tsx'
import { AmendedNote, AmendmentCard } from '../../features/adoption/amendment/AmendmentNotes.tsx'
import { PastRounds, RoundCard } from '../../features/adoption/ballot/RoundCard.tsx'
import { useFrozenCopy } from '../../features/export/frozenCopy.ts'
import { FrozenText } from '../../features/adoption/FrozenText.tsx'
import { OutboxNotes } from '../../features/adoption/OutboxNotes.tsx'
import { RoundDialog } from '../../features/adoption/RoundDialog.tsx'
import { StepButton } from '../../features/adoption/StepButton.tsx'
import { type PlanProps, type RoundProps, type Step, stepsFor } from '../../features/adoption/steps.ts'
import { SubmitDialog } from '../../features/adoption/submit/SubmitDialog.tsx'
import { usePrefill } from '../../features/adoption/submit/usePrefill.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { useFindings } from './OpenIssues.tsx'
import '../../features/adoption/adoption.css'

const PapersDialog = lazyDialog(() => import('../../features/publish/PapersDialog.tsx'))

export type AdoptionProps = PlanProps & {
  /** The step whose dialog is open. */
  step: Step | null
  onStep: (step: Step | null) => void
  onPanel: (panel: 'check') => void
}

/** Stands in for the editor when this device's text, or its reading of it, is not the frozen one. */
function FrozenSheet({ session, round }: RoundProps) {
  const state = useFrozenCopy(session, round)
  if (state.problem) return <FrozenText {...state} />
  return (
    state.copy?.isLocal === false && (
      <div className="sheet frozen-sheet">
        <FrozenText {...state} />
      </div>
    )
  )
}

/** Reads the findings only while its dialog is open. */
function SubmitStep(props: Omit<ComponentProps<typeof SubmitDialog>, 'findings'>) {
  return <SubmitDialog {...props} findings={useFindings()} />
}

/** A meeting that adopted nothing still needs its minutes. */
function PastPapersButton(props: RoundProps) {
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <StepButton step="papers" onStep={() => setOpen(true)} />
      {isOpen && <PapersDialog {...props} onClose={() => setOpen(false)} />}
    </>
  )
}

/** Where the plan stands on its way to adoption, shown above the text, and the dialogs that move it on. */
export default function Adoption({ step, onStep, onPanel, ...props }: AdoptionProps) {
  const me = useMe()
  const { session } = props
  const words = useMessages(stepWords)
  const { round, stage } = useStage(session)
  const rounds = useRecord(session.journal, 'rounds').state
  const { data: info } = useServerData('adoption', () =>
    call(adoptionApi.info, { params: { plan: session.plan } }),
  )
  const steps = stepsFor(round, me.user.id, me.role)
  const isSealed = round?.status === 'adopted' && round.end?.at !== null
  const mayAmend = isSealed && stage !== 'closed' && mayCreatePlan(me.role)
  const original = info?.amends ?? round?.amends?.plan
  const dialog = { ...props, onClose: () => onStep(null), onAdopted: () => onStep('download') }
  const prefill = usePrefill(steps.includes('submit') || step === 'submit', step === 'submit', original)
  const showCheck = (): void => {
    onStep(null)
    onPanel('check')
  }
  const pastRounds = (
    <PastRounds
      rounds={rounds}
      renderActions={(past) => mayWrite(me.role, 'draft') && <PastPapersButton {...props} round={past} />}
    />
  )
  const openDialog = () => {
    switch (step) {
      case null:
        return null
      case 'submit':
        return <SubmitStep {...dialog} {...prefill} onStep={onStep} onCheck={showCheck} />
      case 'answer':
        return <BulkAnswerDialog {...props} onClose={() => onStep('submit')} />
      case 'consult':
        return <DeadlineDialog {...dialog} />
      case 'papers':
        return <PapersDialog {...dialog} round={round} />
      default:
        return <RoundDialog key={step} {...dialog} step={step} rounds={rounds} />
    }
  }
  return (
    <>
      <OutboxNotes {...props} available={steps} onStep={onStep} />
      <ConsultationCard {...props} />
      {round === null ? (
        pastRounds
      ) : (
        <>
          <RoundCard round={round} user={me.user.id}>
            {pastRounds}
            {info?.amendment && <AmendedNote {...info.amendment} />}
            <div className="row round-actions">
              {isSealed && (
                <Button
                  onClick={() =>
                    navigate(`/plan/${frontOf(session.doc).summary?.plan ?? session.plan}/progress`)
                  }
                >
                  {words.progress}
                </Button>
              )}
              {steps.slice(1).map((other) => (
                <StepButton key={other} step={other} onStep={onStep} />
              ))}
              <ReportButton {...props} />
              {mayAmend && !info?.amendment && <AmendButton {...props} />}
              {isSealed && <PublicityLine {...props} round={round} />}
              {isSealed && <SubmissionLine plan={session.plan} />}
            </div>
          </RoundCard>
          <LateEdits {...props} mayCarry={mayAmend} />
        </>
      )}
      {original && <AmendmentCard original={original} doc={session.doc} startsOpen={!isSealed} />}
      {round !== null && <FrozenSheet {...props} round={round} />}
      {openDialog()}
    </>
  )
}
