import { explainResult } from '#shared/record/adoption/explain.ts'
import { type VoteResult, type VotingRule, votesCast } from '#shared/record/adoption/rule.ts'
import { ballotWords } from './messages/ballot.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import './adoption.css'

type Props = { rule: VotingRule; result: VoteResult }

export function Arithmetic({ rule, result }: Props) {
  return explainResult(rule, result, useLanguage()).map((line) => <p key={line}>{line}</p>)
}

export function Forecast({ rule, result }: Props) {
  const passes = result.outcome === 'adopted'
  return (
    <div className={`note forecast ${passes ? 'tone-good' : 'tone-warn'}`}>
      <Arithmetic rule={rule} result={result} />
    </div>
  )
}

/** What confirming this count will do. It belongs beside the button, where it cannot scroll out of view. */
export function Consequence({ rule, result }: { rule: VotingRule; result: VoteResult | null | undefined }) {
  const words = useMessages(ballotWords)
  if (!result) return null
  const passes =
    rule.passing.base === 'cast'
      ? words.passesAmongCast(result.yes, votesCast(result))
      : words.passes(result.yes, result.eligible)
  return (
    <p className="small strong" role="status">
      {result.outcome === 'adopted' ? passes + words.isFinal : words.willFail}
    </p>
  )
}
