import { useSyncExternalStore } from 'react'
import { type AdoptionEvent, isAdoptionEvent } from '#shared/record/adoption/events.ts'
import type { StepName } from '#shared/record/standing.ts'
import { ballotWords } from './messages/ballot.ts'
import { useMessages } from '../../i18n/messages.ts'
import { refusals } from '../../i18n/refusals.ts'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { stageWords } from '../stage/messages.ts'
import type { PlanProps } from './steps.ts'

const STEP_OF: Record<
  Exclude<AdoptionEvent['kind'], 'participant-left'>,
  Exclude<StepName, 'nextYear' | 'record'>
> = {
  'meeting-recorded': 'submit',
  'round-opened': 'submit',
  'vote-cast': 'vote',
  'tally-entered': 'tally',
  'tally-confirmed': 'confirm',
  'round-closed': 'announce',
  'round-withdrawn': 'withdraw',
  'teller-replaced': 'teller',
  'meeting-corrected': 'correct',
}
const MAY_ADOPT = new Set(['meeting-recorded', 'tally-entered', 'round-closed', 'meeting-corrected'])

type Props = PlanProps & { available: readonly StepName[]; onStep: (step: StepName) => void }

/** Steps taken offline: those still to be sent, and those that the server then refused. */
export function OutboxNotes({ session: { journal }, available, onStep }: Props) {
  const me = useMe()
  const words = useMessages(ballotWords)
  const steps = useMessages(stageWords).step
  const sentences = useMessages(refusals)
  const waiting = useSyncExternalStore(journal.waiting.subscribe, journal.waiting.get)
  const unsent = waiting.findLast(({ body, refused }) => refused === null && isAdoptionEvent(body))
  return (
    <>
      {waiting.map(({ id, body, refused }) => {
        if (refused === null || !isAdoptionEvent(body) || body.kind === 'participant-left') return null
        const step = 'voter' in body && body.voter !== me.user.id ? 'telephone' : STEP_OF[body.kind]
        return (
          <div key={id} className="plan-banner plan-refused">
            <p role="alert">
              {words.refused(steps[step])}{' '}
              {refused === 'text-changed' ? words.refusedTextChanged : sentences[refused]}{' '}
              {MAY_ADOPT.has(body.kind) && words.discardFile}
            </p>
            {available.includes(step) && <Button onClick={() => onStep(step)}>{words.resubmit}</Button>}
            <Button onClick={() => journal.drop(id)}>{words.dismiss}</Button>
          </div>
        )
      })}
      {unsent && (
        <p className="plan-banner">
          {/* A recovery file carries no votes or decisions to the new address. */}
          {me.movingTo === undefined ? words.unsentHint : sentences.moving}
          {!unsent.tried && <Button onClick={() => journal.drop(unsent.id)}>{words.undo}</Button>}
        </p>
      )}
    </>
  )
}
