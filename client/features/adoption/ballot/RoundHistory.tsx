import type { Reopening } from '#shared/record/adoption/corrections.ts'
import { reopeningLine } from '#shared/record/adoption/explainCorrections.ts'
import type { Round, Rounds } from '#shared/record/adoption/rounds.ts'
import { formatScreenDate, formatTime } from '../../../i18n/dates.ts'
import { browserEnglish, type Language, useLanguage } from '../../../i18n/language.ts'
import { ballotWords } from '../messages/ballot.ts'
import { RoundDetails } from './RoundDetails.tsx'

function caption({ meeting, end }: Round, language: Language): string {
  const when = end?.date ? formatScreenDate(end.date, language) : end?.at && formatTime(end.at, language)
  return [when, meeting, end?.reason].filter(Boolean).join(' · ')
}

/** A plan's reopenings and rounds, newest first. */
export function RoundHistory({ rounds, reopenings }: { rounds: Rounds; reopenings: readonly Reopening[] }) {
  const language = useLanguage()
  const words = ballotWords[language]
  return (
    <div className="divided round-history">
      {reopenings.toReversed().map((reopening, index) => (
        <section key={index}>
          <p>{reopeningLine(reopening, language, browserEnglish())}</p>
        </section>
      ))}
      {rounds.toReversed().map((round) => (
        <section key={round.id}>
          <h2>{words.status[round.status]}</h2>
          <p className="soft">{caption(round, language)}</p>
          <RoundDetails round={round} />
        </section>
      ))}
    </div>
  )
}
