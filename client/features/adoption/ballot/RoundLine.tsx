import type { Round } from '#shared/record/adoption/rounds.ts'
import { commonWords } from '../../../i18n/common.ts'
import { formatTime } from '../../../i18n/dates.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import { useMe } from '../../../ui/useMe.ts'
import { ballotWords } from '../messages/ballot.ts'
import { awaitedTellers, isVoter } from '../steps.ts'

function OwnPart({ round }: { round: Round }) {
  const { id } = useMe().user
  const words = useMessages(ballotWords)
  const { noted } = useMessages(commonWords)
  const { list } = useMessages(readingWords)
  if (round.method === 'meeting')
    return round.tally
      ? words.awaitingTellers(list(awaitedTellers(round).map(({ name }) => name)))
      : words.awaitingTally
  const vote = round.votes.get(id)
  if (!vote) return isVoter(round, id) ? words.pleaseVote : words.observer
  const cast = words.yourVote(words.choices[vote.choice])
  if (vote.at === null) return noted(cast, words.unsent)
  return vote.byTelephone ? noted(cast, words.byTelephone) : cast
}

/** One's own part in an open round. */
export function RoundLine({ round }: { round: Round }) {
  const words = useMessages(ballotWords)
  return (
    <strong role="status">
      {round.opensAt !== null && words.opensAt(formatTime(round.opensAt))} <OwnPart round={round} />
    </strong>
  )
}
