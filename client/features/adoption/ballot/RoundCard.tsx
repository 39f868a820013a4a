import type { ReactNode } from 'react'
import { codeOf } from '../../../../shared/adoption/code.ts'
import type { Round, Rounds } from '../../../../shared/adoption/rounds.ts'
import type { UserId } from '../../../../shared/plan/ids.ts'
import { ballotWords } from '../messages/ballot.ts'
import { commonWords } from '../../../i18n/common.ts'
import { type Language, useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import { formatDate, formatTime } from '../../../i18n/dates.ts'
import { awaitedTellers, isVoter } from '../steps.ts'
import { RoundDetails } from './RoundDetails.tsx'

type Props = { round: Round; user: UserId }

function caption({ meeting, end }: Round, language: Language): string {
  const when = end?.date ? formatDate(end.date, language) : end?.at && formatTime(end.at, language)
  return [when, meeting, end?.reason].filter(Boolean).join(' · ')
}

function Progress({ round, user }: Props) {
  const words = useMessages(ballotWords)
  const common = useMessages(commonWords)
  const { list } = useMessages(readingWords)
  const language = useLanguage()
  const { opensAt, closesAt } = round
  const status = (): string => {
    if (round.method === 'meeting')
      return round.tally
        ? words.awaitingTellers(list(awaitedTellers(round).map(({ name }) => name)))
        : words.awaitingTally
    const vote = round.votes.get(user)
    if (!vote) return isVoter(round, user) ? words.pleaseVote : words.observer
    const cast = words.yourVote(words.choices[vote.choice])
    if (vote.at === null) return common.noted(cast, words.unsent)
    return vote.byTelephone ? common.noted(cast, words.byTelephone) : cast
  }
  return (
    <p>
      {words.locked} {opensAt !== null && words.opensAt(formatTime(opensAt, language))}{' '}
      {closesAt !== null && words.closesAt(formatTime(closesAt, language))}{' '}
      <strong role="status">{status()}</strong>
    </p>
  )
}

/** The open or adopted round, above the text. */
export function RoundCard({ round, user, children }: Props & { children: ReactNode }) {
  const words = useMessages(ballotWords)
  const common = useMessages(commonWords)
  const language = useLanguage()
  const status = words.status[round.status]
  return (
    <section className="round-card" data-status={round.status} aria-label={status}>
      <h2>{(round.end ?? round).at === null ? common.noted(status, words.unsent) : status}</h2>
      <p>{caption(round, language)}</p>
      {round.status === 'open' && <Progress round={round} user={user} />}
      <p>
        {words.code} <code className="plan-code">{codeOf(round.fingerprint)}</code>
      </p>
      <details>
        <summary>
          {round.method === 'named' ? words.progress(round.votes.size, round.eligible) : words.details}
        </summary>
        <RoundDetails round={round} />
      </details>
      {children}
    </section>
  )
}

/** Failed and withdrawn rounds, newest first. */
export function PastRounds({
  rounds,
  renderActions,
}: {
  rounds: Rounds
  renderActions: (round: Round) => ReactNode
}) {
  const words = useMessages(ballotWords)
  const language = useLanguage()
  const past = rounds.filter(({ status }) => status !== 'open' && status !== 'adopted').reverse()
  const [last] = past
  if (last === undefined) return null
  const label = last === rounds.at(-1) ? words.lastRound : words.earlierRound
  return (
    <details className="past-rounds">
      <summary>{[label(words.status[last.status]), last.end?.reason].filter(Boolean).join(' · ')}</summary>
      {past.map((round) => (
        <div key={round.id}>
          <p>
            <strong>{words.status[round.status]}</strong> · {caption(round, language)}
          </p>
          <RoundDetails round={round} />
          <div className="row round-actions">{renderActions(round)}</div>
        </div>
      ))}
    </details>
  )
}
