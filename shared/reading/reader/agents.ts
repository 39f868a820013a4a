/** Who a sentence says will do its work. These names are too unsure to be read, so they are offered or compared. */
import { matchesOf, overlap } from './fields/spans.ts'
import { COMMITMENT } from './goals/englishGoals.ts'
import { namesWork, startsWithAction } from './items/workWords.ts'
import { maskQuoted, type Span } from './text/clauses.ts'
import { pattern, withFlags } from './text/patterns.ts'
import { toSimplified } from './text/toSimplified.ts'
import { ENGLISH_BODIES, isPerson, namesIn } from './values/people.ts'
import { parseTime } from './values/time.ts'
import { datesIn } from './phrases/dates.ts'
import { isSubject, LEADING_TIME, NOT_A_PERSON, PERSON, PRONOUNS, ROLES } from './phrases/people.ts'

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

/** The treasurer, our social committee. "The committee" alone is the plan's author. */
const OFFICE = pattern`
  (?:(?:[Tt]he|[Oo]ur) (?![Cc]ommittee)(?:[\p{L}-]{1,20} ){0,2}?|(?<=[,(–—-] ?))${[ROLES, ENGLISH_BODIES]}s?\b`
/** A word that has a capital only because it opens its sentence. */
const OPENER = pattern`${[PRONOUNS, 'The|Our|There|These|Then|Every|Some(?:one|body)|In|On|By|At|From|Ask|Contact']}\b`
const ONE = pattern`${[OFFICE, pattern`(?!${OPENER})${PERSON}`]}`
const NAMES = withFlags('g', pattern`\b${ONE}(?:(?:, ${ONE}){0,4},? (?:and|[&+]) ${ONE})?`)
const OBJECT = /(?:the|an?|our|it|this|them|after|up|out|care)\b/u
/** What follows a subject: "will be running", "has offered to", "looks after", "to book the hall", "in charge". */
const PREDICATE = pattern`^(?:, [^,]{1,30},)? ${[
  /(?:will|shall|should|must|can|would) (?!be (?![a-z]+ing\b|in charge|responsible))/u,
  /(?:is|are) (?:[a-z]+ing|to(?! be))\b|(?:is |are )?(?:in charge|responsible)/u,
  /(?:has|have) [a-z]+ed to\b/u,
  pattern`(?:[a-z]{3,}s|to [a-z]+) ${OBJECT}`,
]}`
/** "Sarah to order compost", "Mike: order compost", "Ann and Bo organise the picnic". The verb's object tells them from "Trip to the zoo". */
const TO_DO = pattern`^(?: to|:) (?!${OBJECT}|all\b)[a-z]+[^s\W] [a-z]`
const PLURAL_PREDICATE = pattern`^ (?!for |from |with )[a-z]{3,} ${OBJECT}`
/** "It is Ken's job". */
const POSSESSIVE = /['’]s$/u
const OPENS_CLAUSE = /(?:^|[,;:.(–—•-]|\b(?:and|but|with|which|while|then))\s*$/u
const APPOINTS = /\b(?:ask(?:ed)?|contact:?|who:|by|(?:down|up|falls|assigned) to) $/iu
/** "A sign by Whitsun", unlike "run by Sue": only a participle makes "by" name an agent. */
const DEADLINE_BY = /(?<!ed|en|\b(?:run|done|made|kept|sent|held|out|up)) by $/u
/** The name is a clause of its own: "Bake sale - Lucy", "Plant sale, Ann Lee, £40". */
const SET_OFF = { before: /\S\s*(?:,| [–—-]|[–—]) ?$/u, after: /^\s*(?:$|[,;.()\p{Sc}–—-])/u }
/** "Blitz night Omar": no preposition ties the name to the work. */
const AFTER_NOUN = /\b(?!from|near|into|over|about|around|before|after|until)[a-z]{4,} $/u
/** Tickets, Training: the subject is a thing. */
const COMMON_NOUN = /^\p{L}+(?:[^aeiousy]s|\p{L}{3}(?:ing|tion|ment|ship|ance))$/u
/** A name is judged by this much of the text on either side. */
const CONTEXT = 60

/** "Send members a letter" starts with a verb, and "by Easter" names a time. */
const isEnglishName = (name: string): boolean =>
  /^(?:the|our) /iu.test(name) ||
  !(
    NOT_A_PERSON.test(name) ||
    COMMON_NOUN.test(name) ||
    COMMITMENT.exec(name)?.[0] === name ||
    namesWork(name) ||
    parseTime(name)
  )

function englishOwners(text: string): string[] {
  const agents = agentsIn(text)
  return matchesOf(text, NAMES).flatMap((span) => {
    const before = text.slice(Math.max(0, span.start - CONTEXT), span.start)
    const after = text.slice(span.end, span.end + CONTEXT)
    const names = text.slice(span.start, span.end)
    // "Our secretary, Jill Dean, will" names one person.
    if (/^(?:the|our) /iu.test(names) && /^, \p{Lu}/u.test(after)) return []
    if (DEADLINE_BY.test(before)) return []
    const isActing =
      PREDICATE.test(after) || TO_DO.test(after) || (names.includes(' and ') && PLURAL_PREDICATE.test(after))
    const isOwner =
      agents.some((agent) => overlap(agent, span)) ||
      APPOINTS.test(before) ||
      (OPENS_CLAUSE.test(before) && isActing) ||
      (POSSESSIVE.test(names) && /\b(?:is|be) $/u.test(before)) ||
      (SET_OFF.before.test(before) && /^ [a-z]{3,}ing\b/u.test(after)) ||
      ((SET_OFF.before.test(before) || AFTER_NOUN.test(before)) && SET_OFF.after.test(after))
    return isOwner ? namesIn(names.replace(POSSESSIVE, '')).filter(isEnglishName) : []
  })
}

/** Hands the work to the name after it. */
const HANDS_TO = /由(?![于此])|(?<![申邀聘])请|交给|[归让找]|联系人[：:]?/gu
/** Otherwise a name opens its clause, or follows the time that does: 开学后王芳…. */
const SUBJECT_STARTS = [
  /(?<=^|[^\p{Script=Han}、]|\d、)/gu,
  /\p{Script=Han}{2}[前后]/gu,
  withFlags('g', LEADING_TIME),
]
/** Chinese has no spaces, so a name ends where a time, an auxiliary or a light verb starts. */
const AFTER_NAME = /^(?:[\d一二三四五六七八九十]{1,2}月|每|[来去在将要带管办做搞把给]|负责|牵头|具体)/u
const MAX_NAME = 6
const MAX_NAMES = 4
/** 王芳主席. */
const MAX_PERSON = 4
/** These surnames start ordinary words too (方案, 任务, 张贴), so they need a known verb after the name. */
const ALSO_A_WORD = /^(?:[高方任严于夏周马龙许程范钱余曾顾雷陆江田林史陶毛段小老]|张[贴榜罗]|陈列|黄金)/u

/** These end like a department or an office, or start with a surname, but are the plan's author, those whom it serves, or an occasion. */
const NO_OWNER = /(?:工会|会员|教师)$|^[我全每]|^高温|^[月日]|.[前后]../u

/** 运动会 also ends like a department, and is the work itself. */
const isChineseName = (name: string): boolean =>
  /^\p{Script=Han}+$/u.test(name) &&
  isSubject(name) &&
  !namesWork(name) &&
  name.search(HANDS_TO) < 0 &&
  !NO_OWNER.test(name)

/** The names that a text starts with, from an offset. One that ends its clause counts only if `mayEnd`. */
function namesFrom(text: string, start: number, mayEnd: boolean, left: number = MAX_NAMES): Span[] {
  for (let end = start + 2; end <= Math.min(text.length, start + MAX_NAME); end++) {
    const [name, after] = [text.slice(start, end), text.slice(end, end + MAX_NAME)]
    if (!isChineseName(name)) continue
    const others = left > 1 && /^[、和与]/u.test(after) ? namesFrom(text, end + 1, mayEnd, left - 1) : []
    const endsClause = mayEnd && !/^[\p{Script=Han}\d、]/u.test(after) && name.length <= 4
    if (others.length > 0 || endsClause || AFTER_NAME.test(after) || startsWithAction(after))
      return [{ start, end }, ...others]
  }
  return []
}

/** 由张建宏主责, 请周敏订车: before an unknown verb, a name has three characters only if just two more follow. */
function personFrom(text: string, start: number): Span[] {
  const [clause = ''] = /^\p{Script=Han}{4,16}/u.exec(text.slice(start, start + CONTEXT)) ?? []
  const name = clause.slice(0, clause.length === 5 ? 3 : 2)
  return isPerson(name) && isChineseName(name) ? [{ start, end: start + name.length }] : []
}

/** The work, perhaps its date, and a separator. A date alone comes before the work: 3月，…. */
const AFTER_WORK = /(?:\p{L}(?<![月份日])|\p{L}{2}[，,：:（(—–\s-].{1,8}[月份日])[，,（(—–\s-]{1,3}$/u

function chineseOwners(written: string): string[] {
  const text = toSimplified(written)
  const appointed = matchesOf(text, HANDS_TO).flatMap(({ end }) => {
    const names = namesFrom(text, end, true)
    return names.length > 0 ? names : personFrom(text, end)
  })
  const subjects = SUBJECT_STARTS.flatMap((rule) => matchesOf(text, rule)).flatMap(({ end }) => {
    // 羽毛球赛——陈刚: a name that is set off after the work needs no verb.
    const isSetOff = AFTER_WORK.test(text.slice(Math.max(0, end - CONTEXT), end))
    const names = namesFrom(text, end, isSetOff)
    const [person] = ALSO_A_WORD.test(text.slice(end, end + 2)) ? [] : personFrom(text, end)
    // 刘洋联系医院 ends like the name of a body.
    return person && (names[0]?.end ?? Infinity) > end + MAX_PERSON ? person : names
  })
  return (appointed.length > 0 ? appointed : subjects).map(({ start, end }) => written.slice(start, end))
}

/** @小林, as in a chat. An email address has a letter or a digit before the sign. */
const MENTION = /(?<=(?<![\w.])@)(?:\p{Script=Han}{2,4}(?!\p{L})|[A-Za-z]{2,20})/gu

/** An owner is looked for in this much of a task's words. */
const MAX_WORDS = 400

/** The whole names of the agents, and the names in other places where a sentence may give its owner. */
export function possibleOwners(words: string): string[] {
  const text = maskQuoted(words.slice(0, MAX_WORDS))
  const mentioned = text.match(MENTION)
  if (mentioned !== null) return [...mentioned]
  if (/\p{Script=Han}/u.test(text)) return chineseOwners(text)
  // "In May Tom will" has no May Tom.
  return englishOwners(
    datesIn(text).reduce(
      (rest, { start, end }) => rest.slice(0, start) + ';'.padEnd(end - start) + rest.slice(end),
      text,
    ),
  )
}
