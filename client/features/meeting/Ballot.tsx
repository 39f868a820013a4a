import { useSyncExternalStore } from 'react'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { VoteChoice } from '#shared/record/adoption/events.ts'
import { explainRule } from '#shared/record/adoption/explain.ts'
import { roundResult, type Round } from '#shared/record/adoption/rounds.ts'
import { nextStep } from '#shared/record/nextStep.ts'
import { stepsOf } from '#shared/record/standing.ts'
import { commonWords } from '../../i18n/common.ts'
import { formatTime } from '../../i18n/dates.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { QrCode } from '../../ui/QrCode.tsx'
import { useMe } from '../../ui/useMe.ts'
import { Arithmetic } from '../adoption/Arithmetic.tsx'
import { ballotWords } from '../adoption/messages/ballot.ts'
import { awaitedTellers, type RoundProps, type RoundStep } from '../adoption/steps.ts'
import { JoinRequestList } from '../committee/JoinRequestList.tsx'
import { stageWords } from '../stage/messages.ts'
import { meetingWords } from './messages.ts'

const ROOM_STEPS: readonly RoundStep[] = ['vote', 'confirm', 'announce', 'tally', 'telephone', 'withdraw']

/** The address is the plan's own: it holds no token, so a photograph of the screen lets nobody in. */
function NamedVote({ session, round: { votes, eligible } }: RoundProps) {
  const { url, shareable } = useMe()
  const words = useMessages(meetingWords)
  return (
    <>
      <h2>{shareable ? words.scan : words.localTitle}</h2>
      {shareable ? (
        <QrCode text={`${url}/plan/${session.plan}`} label={words.qr} />
      ) : (
        <p className="warning-note">{words.localOnly}</p>
      )}
      <p role="status">
        <strong className="room-figure">{votes.size}</strong> {words.voted(eligible)}
      </p>
      <progress aria-label={words.turnout} value={votes.size} max={eligible} />
      <p className="soft">
        {words.named} · {words.hidden}
      </p>
    </>
  )
}

function PaperVote({ round }: { round: Round }) {
  const words = useMessages(meetingWords)
  const { awaitingTellers, status } = useMessages(ballotWords)
  const { list } = useMessages(readingWords)
  const language = useLanguage()
  return (
    <>
      <h2>{round.rule.secret && round.tally === null ? words.paper : status.open}</h2>
      <p className="strong" role="status">
        {round.tally
          ? awaitingTellers(list(awaitedTellers(round).map(({ name }) => name)))
          : words.eligible(round.eligible)}
      </p>
      <p className="soft">{explainRule(round.rule, language)}</p>
    </>
  )
}

/** An open round: the turnout, and never the count. */
export function Ballot({ session, round, onStep }: RoundProps & { onStep: (step: RoundStep) => void }) {
  const { user, role } = useMe()
  const words = useMessages(ballotWords)
  const steps = useMessages(stageWords).step
  const language = useLanguage()
  const { requests } = useMessages(meetingWords)
  const isNamed = round.method === 'named'
  const state = useSyncExternalStore(session.journal.state.subscribe, session.journal.state.get)
  // An open round's steps do not depend on the time.
  const offered = stepsOf(nextStep(state, { user: user.id, role }, 0))
  const [first, ...rest] = ROOM_STEPS.filter((step) => offered.includes(step))
  const button = (step: RoundStep) => (
    <Button
      key={step}
      variant={step === first ? 'primary' : 'quiet'}
      small={step !== first}
      aria-haspopup="dialog"
      onClick={() => onStep(step)}
    >
      {steps[step]}
    </Button>
  )
  return (
    <>
      <div className="stack gap-2 grow room-vote">
        {isNamed ? <NamedVote session={session} round={round} /> : <PaperVote round={round} />}
        {round.opensAt !== null && <p>{words.opensAt(formatTime(round.opensAt, language))}</p>}
        {round.closesAt !== null && <p>{words.closesAt(formatTime(round.closesAt, language))}</p>}
      </div>
      {first && button(first)}
      <div className="row gap-1 room-steps">{rest.map(button)}</div>
      {isNamed && <JoinRequestList summary={requests} />}
    </>
  )
}

export function RoundOutcome({ round }: { round: Round }) {
  const words = useMessages(ballotWords)
  const common = useMessages(commonWords)
  const result = roundResult(round)
  const status = words.status[round.status]
  return (
    <div className="stack grow room-vote" role="status">
      <h2 className="room-outcome" data-status={round.status}>
        {round.end?.at === null ? common.noted(status, words.unsent) : status}
      </h2>
      <div className="row nowrap">
        {VoteChoice.options.map((choice) => (
          <p key={choice} className="grow room-count">
            <strong className="room-figure">{result[choice]}</strong> {words.choices[choice]}
          </p>
        ))}
      </div>
      <div className="stack gap-2 soft room-arithmetic">
        <Arithmetic rule={round.rule} result={result} />
      </div>
      {round.status === 'adopted' && (
        <p>
          {words.code} <code className="plan-code">{checkCodeOf(round.fingerprint)}</code>
        </p>
      )}
    </div>
  )
}
