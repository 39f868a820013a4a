/** Any capitalised name, initials or role may be an owner, unless it is a time, a place or part of the task's name. */
import { matchesOf, overlap } from '../fields/spans.ts'
import { COMMITMENT } from '../goals/englishGoals.ts'
import { namesWork } from '../items/workWords.ts'
import { NOT_A_PERSON, PRONOUNS, ROLES } from '../phrases/people.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { ENGLISH_BODIES } from '../values/people.ts'
import { type Candidate, type Context, contextOf, TIME_MASK } from './candidate.ts'

const DETERMINER = /the|an?|our|their|this|every/u
const PLACING = /at|in|on|near|around|about|into|before|after|until|during|over/u
/** These have a capital only because they open a sentence. */
const GRAMMAR = withFlags(
  'i',
  pattern`^${[PRONOUNS, DETERMINER, PLACING, 'i|by|to|for|from|with|and|no|the[rs]e|then|what|ask']}(?:['’]\w+)?(?: |$)`,
)
const ROLE = withFlags('i', pattern`\b${[ROLES, ENGLISH_BODIES]}s?$`)
const WORD = /\p{Lu}[\p{Script=Latin}'’-]*/u
/** Dr. Lee, R. Alvarez, JM; the treasurer, our social committee. "The committee" alone is the plan's author. */
const NAME = withFlags(
  'g',
  pattern`\b(?:[Tt]he|[Oo]ur) (?![Cc]ommittee)(?:[\p{L}-]{1,20} ){0,2}?${[ROLES, ENGLISH_BODIES]}s?\b`,
  pattern`(?<![\w'’])(?:(?:Mrs?|Ms|Dr|Prof|\p{Lu})\. ?){0,2}${WORD}(?: ${WORD}){0,3}(?: ${ENGLISH_BODIES}(?= ?(?:$|\p{P})))?(?![\w\p{Sc}]|\. ?\d)`,
)
/** In notes a name may have no capital: "checks - caseworkers", "dave to book". */
const LOWER_CASE = withFlags(
  'g',
  pattern`
  (?<=(?:^|[,;:(\[|/&+–—${TIME_MASK}]| -) ?)[a-z]{2,}(?: [a-z]+){0,2}?(?= ?(?:$|[,;.()\]|/&+–—]|- )| (?:to|will) [a-z])`,
)
/** The other names of a list, which share its place in the sentence. */
const LIST = {
  before: pattern`(?:${WORD}(?: ${WORD})?(?: and | ?[&+/] ?))+$`,
  after: pattern`^(?:(?:, ${WORD}(?: ${WORD})?)*(?:,? and | ?[&+/] ?)${WORD}(?: ${WORD})?)+`,
}

const OBJECT = pattern`${[DETERMINER, 'it|them|after|up|out|care|s?he']}\b`
/** A verb whose subject does something: "will run", "is running", "has offered", "looks after", "to book halls". */
const ACTS = pattern`^(?:, [^,]{1,30},)? ${[
  /(?:will|shall|should|must|can|would|has|have) (?!be (?![a-z]+ing\b|in charge|responsible))/u,
  /(?:is|are) (?:[a-z]+ing|to(?! be))\b|(?:is |are )?(?:in charge|responsible)/u,
  pattern`[a-z]{3,}s ${OBJECT}|to (?!${OBJECT})[a-z]+[^s\W]\b`,
]}`
/** What may be a verb or a label's end: "Tom books halls", "Tom: book halls", unlike "Plot inspections". */
const MAY_ACT =
  /^(?: [a-z]+(?:s (?!(?:in|on|at|for|by) )[a-z]|(?:ed|ing| s?he)\b)| (?:at|from) [\w ]{1,20} will | ?(?:$|[:(–—]|-(?!\S)))/u
const OPENS_CLAUSE = /(?:^|[^\p{L}\d ])(?: and)? *$/u
const ENDS_CLAUSE = /^(?: [a-z]+ing)? *(?:$|[^\p{L} ])/u
const OPENS_SENTENCE = /[.!?;] +$/u
const IN_PLACE = withFlags('i', pattern`\b${PLACING} (?:the )?$`)
const AFTER_DETERMINER = withFlags('i', pattern`\b${DETERMINER} $`)
/** "A trip to Ely" and "a sign by Whitsun" look like "down to Sue" and "a talk by Sue". Only a participle tells. */
const AFTER_PREPOSITION = /(?<!ed|\brun) (?:to|of|for|from|with|by|or) $/u
/** Tickets, Training. */
const COMMON_NOUN = /^\p{L}+(?:[^aeiousy]s|\p{L}{3}(?:ing|tion|ment|ship|ance|ies))$/u

const isVerb = (word: string): boolean => COMMITMENT.exec(word)?.[0] === word

/** Whether a name is likely to be an owner. Null if it is none. */
function likelihoodOf({ name, ...around }: Context): boolean | null {
  const before = around.before.replace(LIST.before, '')
  const after = around.after.replace(LIST.after, '')
  const isListed = before !== around.before || after !== around.after
  const [isRole, acts] = [ROLE.test(name), ACTS.test(after)]
  const opens = OPENS_CLAUSE.test(before)
  const isFirst = !/\p{L}/u.test(before.replace(GRAMMAR, ''))
  // In "Our secretary, Jill Dean" and "Chairs: Ann", the name follows.
  if (isRole && /^[,:] \p{Lu}\p{Ll}(?!\. ?\d)/u.test(after) && (!isFirst || after.startsWith(',')))
    return null
  if (IN_PLACE.test(before) || (!isRole && (namesWork(name) || isVerb(name)))) return null
  // "The Tower Keeper will" is a subject, whatever its noun.
  if (acts && before === 'The ' && !isRole && !name.endsWith('s')) return false
  if (!isRole && AFTER_DETERMINER.test(before))
    return name.endsWith('s') && (acts || OPENS_CLAUSE.test(before.replace(AFTER_DETERMINER, '')))
      ? acts
      : null
  // Sarah Hall looks like Village Hall.
  if (!isRole && NOT_A_PERSON.test(name))
    return name.includes(' ') && (acts || (opens && !isFirst)) ? acts : null
  if (!opens) {
    if (AFTER_PREPOSITION.test(before))
      return (acts && !after.startsWith(' to ')) || (before.endsWith('with ') && /^ [a-z]+ing\b/u.test(after))
    return acts || /^['’]/u.test(after) || (ENDS_CLAUSE.test(after) && !isRole && !isVerb(before.trim()))
  }
  // "Action: Ann" and "Prizes £40" start with a label.
  if (!isFirst && (/^: \p{Lu}/u.test(after) || (/^:? ?\p{Sc}/u.test(after) && OPENS_SENTENCE.test(before))))
    return null
  if (!isFirst && ENDS_CLAUSE.test(after)) return true
  // The first word has a capital whatever it is.
  if (!isRole && COMMON_NOUN.test(name)) return acts || isListed ? false : null
  if (acts || /^['’]ll/u.test(after) || (isListed && /^ [a-z]/u.test(after))) return true
  return isRole ||
    isListed ||
    /^['’]/u.test(after) ||
    MAY_ACT.test(after) ||
    !(isFirst || OPENS_SENTENCE.test(before))
    ? false
    : null
}

/** `text` has its times masked. */
export function englishCandidates(text: string): Candidate[] {
  const names = matchesOf(text, NAME).flatMap(({ start, end }) => {
    const words = text.slice(start, end)
    const [first = ''] = words.split(' ')
    const isLed = !ROLE.test(words) && (GRAMMAR.test(first) || isVerb(first))
    const span = {
      start: isLed ? start + first.length + 1 : start,
      end: start + words.replace(/['’](?:s|ll)?$|-$/u, '').length,
    }
    const isLikely = span.end - span.start < 2 ? null : likelihoodOf(contextOf(text, span))
    return isLikely === null ? [] : { ...span, isLikely }
  })
  const notes = matchesOf(text, LOWER_CASE).flatMap((span) => {
    const { before, name, after } = contextOf(text, span)
    if (names.some((one) => overlap(one, span)) || !(/\p{L}{3}/u.test(before) || ACTS.test(after))) return []
    if (ROLE.test(name) && !COMMITMENT.test(name) && !/ .* /u.test(name)) return { ...span, isLikely: true }
    const isOther =
      GRAMMAR.test(name) ||
      NOT_A_PERSON.test(name.replace(/^\S+ (?=\S+s$)/u, '')) ||
      COMMITMENT.test(name) ||
      namesWork(name)
    return isOther || / (?!and )\S+ /u.test(name) ? [] : { ...span, isLikely: false }
  })
  return [...names, ...notes]
}
