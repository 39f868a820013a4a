import { bodyOf } from '#shared/record/adoption/bodies.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { explainRule } from '#shared/record/adoption/explain.ts'
import { correctionLines } from '#shared/record/adoption/explainCorrections.ts'
import { roundResult, type Round, type Vote } from '#shared/record/adoption/rounds.ts'
import { ballotWords } from '../messages/ballot.ts'
import { correctionWords } from '../messages/correction.ts'
import { commonWords } from '../../../i18n/common.ts'
import { browserEnglish, useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import { Arithmetic } from '../Arithmetic.tsx'
import { RuleSource } from '../submit/RuleFields.tsx'

/** A round's count, rule, roster and code. */
export function RoundDetails({ round }: { round: Round }) {
  const words = useMessages(ballotWords)
  const common = useMessages(commonWords)
  const { list } = useMessages(readingWords)
  const language = useLanguage()
  const { rule, tally, votes, roster } = round
  const { left } = useMessages(correctionWords)
  const nameOf = ({ id, name }: Round['roster'][number]): string =>
    id !== null && round.left.includes(id) ? common.noted(name, left) : name
  const tellers = [...round.tellers.map(nameOf), ...(tally?.signedBy ?? [])]
  const observers = tally?.observers ?? []
  const describe = (vote: Vote | undefined): string => {
    if (vote === undefined) return words.notVoted
    const choice = words.choices[vote.choice]
    return vote.byTelephone ? common.noted(choice, words.byTelephone) : choice
  }
  return (
    <>
      {tally !== null || votes.size > 0 ? (
        <Arithmetic rule={rule} result={roundResult(round)} />
      ) : (
        <p>{explainRule(rule, language)}</p>
      )}
      {correctionLines(round, language, browserEnglish()).map((line, index) => (
        <p key={index} className="note tone-neutral">
          {line}
        </p>
      ))}
      <RuleSource rule={rule} body={bodyOf(round)} />
      <ul className="list row round-roster">
        {roster.map(({ id, name }, index) => (
          <li key={id ?? index} className="badge tone-neutral">
            {round.method === 'named' && id !== null
              ? `${nameOf({ id, name })} · ${describe(votes.get(id))}`
              : name}
          </li>
        ))}
      </ul>
      {tellers.length > 0 && <p>{words.tellers(list(tellers))}</p>}
      {observers.length > 0 && <p>{words.observers(list(observers))}</p>}
      <p>
        {words.code} <code className="plan-code">{checkCodeOf(round.fingerprint)}</code>
      </p>
    </>
  )
}
