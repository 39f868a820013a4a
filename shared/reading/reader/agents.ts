/** Who a sentence says will do its work. These names are too unsure to be read, so they are offered or compared. */
import { matchesOf } from './fields/spans.ts'
import { soundsLikeWork } from './items/workWords.ts'
import { NOT_A_PERSON, PRONOUNS } from './phrases/people.ts'
import { timesIn } from './phrases/times.ts'
import type { Span } from './text/clauses.ts'
import { pattern, withFlags } from './text/patterns.ts'
import { INCOME_WORD, MONEY_WORD, SPENDING_WORD } from './values/budgetWords.ts'

const LATIN_NAME = /\p{Lu}\p{Ll}+(?: \p{Lu}[\p{L}'’-]+)?/u
const AGENT = withFlags(
  'g',
  /(?<=(?:^|[，,；;。（(\s])由)(?![于於此])\p{Script=Han}{2,16}/u,
  pattern`(?<=[a-z] by )${LATIN_NAME}`,
  pattern`\b(?!${PRONOUNS}\b|The )${LATIN_NAME}(?= (?:will (?!be )|(?:is|are) [a-z]+ing\b))`,
  pattern`(?<=[,;(–—-] ?)${LATIN_NAME}(?= to [a-z])`,
)

/** Who does the work, whatever the verb: 由张建宏主责, "run by Sunita", "Tom will ask", "£40, Dev to book". */
export const agentsIn = (text: string): Span[] => matchesOf(text, AGENT)

const DETERMINER = /(?:[Tt]he|[Aa]n?|[Oo]ur|[Tt]heir|[Tt]his|[Ee]very) /u
/** The whole subject of an active "will". After a determiner it is a thing or a body. */
const BEFORE_WILL = withFlags(
  'g',
  pattern`(?<!\b${DETERMINER}|\p{Lu}\p{L}* |[\p{L}-])(?!${DETERMINER}|${PRONOUNS}\b)${LATIN_NAME}(?= will (?!be |not ))`,
)
const MONEY = withFlags('i', /\bmoney\b/u, MONEY_WORD, SPENDING_WORD, INCOME_WORD)
/** Tickets, Training. */
const NOUN_ENDING = /(?:[^aeiousy]s|\p{L}{3}(?:ing|tion|ment|ship|ance|ies))$/u
/** "will book the hall", unlike "will come from" and "will start". */
const TAKES_OBJECT = pattern`^ will (?:[a-z]+ly |also )?[a-z]+ (?:${DETERMINER}|\d|[a-z]+[^s\W]s\b)`

/**
 * The X of "X will", if X looks like a person. Any word has a capital at the start of a sentence, so there a lone word
 * has to act on something, and must not be a common word, which the plan also writes in lower case.
 */
export function subjectsOfWill(written: string, isCommonWord: (word: string) => boolean): Span[] {
  if (!written.includes(' will ')) return []
  // The month of "In May Tom will" is no part of the name.
  const text = timesIn(written).reduce(
    (rest, { start, end }) => rest.slice(0, start).padEnd(end) + rest.slice(end),
    written,
  )
  return matchesOf(text, BEFORE_WILL).filter(({ start, end }) => {
    const name = text.slice(start, end)
    if (NOT_A_PERSON.test(name) || MONEY.test(name) || soundsLikeWork(name)) return false
    if (name.includes(' ')) return !name.split(' ').every(isCommonWord)
    const opensSentence = !/[\p{L},] *$/u.test(written.slice(0, start))
    return (
      !isCommonWord(name) &&
      (!opensSentence || (!NOUN_ENDING.test(name) && TAKES_OBJECT.test(written.slice(end))))
    )
  })
}
