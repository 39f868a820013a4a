import { useSyncExternalStore } from 'react'
import { nextStep } from '#shared/record/nextStep.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { stepsOf } from '#shared/record/standing.ts'
import { isAdopted, seesAllPlans } from '#shared/record/visibility.ts'
import { LateEdits } from '../../features/adoption/amendment/AmendDialog.tsx'
import { CorrectionNote } from '../../features/adoption/correction/CorrectionNote.tsx'
import { FrozenTextView } from '../../features/adoption/FrozenTextView.tsx'
import { OutboxNotes } from '../../features/adoption/OutboxNotes.tsx'
import type { RoundProps } from '../../features/adoption/steps.ts'
import { useReadReceipt } from '../../features/consultation/useReadReceipt.ts'
import { useFrozenCopy } from '../../features/export/frozenCopy.ts'
import { Slot } from '../../plugins/Slot.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useNames } from '../../ui/useNames.ts'
import { useNow } from '../../ui/useNow.ts'
import type { PlanScreen } from './usePlanScreen.ts'

/** Stands in for the editor when this device's text, or its reading of it, is not the frozen one. */
function FrozenSheet({ session, round }: RoundProps) {
  const state = useFrozenCopy(session, round)
  if (state.problem) return <FrozenTextView {...state} />
  return (
    state.copy?.isLocal === false && (
      <div className="sheet frozen-sheet">
        <FrozenTextView {...state} />
      </div>
    )
  )
}

/** Steps and edits that did not reach the record. Usually there are none. */
export function RecordNotes({ screen: { session, stage, round, setStep } }: { screen: PlanScreen }) {
  const { user, role } = useMe()
  const { journal } = session
  const state = useSyncExternalStore(journal.state.subscribe, journal.state.get)
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const available = stepsOf(nextStep(state, { user: user.id, role }, useNow()))
  useReadReceipt(session)
  // Stores the authors' names, for answering offline.
  useNames(journal, stage === 'consultation' && mayWrite(role, stage) ? threads : [])
  return (
    <>
      <OutboxNotes session={session} available={available} onStep={setStep} />
      {seesAllPlans(role) && (
        <Slot
          name="planNotes"
          plan={session.plan}
          isAdopted={isAdopted(stage)}
          onAmend={available.includes('amend') ? () => setStep('amend') : undefined}
        />
      )}
      {round !== null && (
        <>
          <CorrectionNote round={round} />
          <LateEdits
            session={session}
            mayCarry={available.includes('amend') || available.includes('redraft')}
          />
          <FrozenSheet session={session} round={round} />
        </>
      )}
    </>
  )
}
