import { pattern, withFlags, words } from '../text/patterns.ts'
import { isWholeName, namesIn } from '../values/people.ts'
import type { Span } from '../text/clauses.ts'
import { englishDates } from './english.ts'
import { toSimplified } from '../text/toSimplified.ts'

/** The people and bodies that a text names as leading or helping. Each capture group is a name. */

const NAME = /[^，,。；;：:（）()由以\s]{2,24}?/u
/** Not part of the name: 由宣传部具体负责. */
const ADVERB = words`具体 全面 全权 主要 统一 共同 专门`
const LEADING_VERBS = words`为牵头单位 作为牵头 牵头 负责 主办 主抓 承办 組織 颁发 担任召集人`
const OWNER_LABELS = words`
  牵头(?:单位|部门|人)? 责任(?:人|部门|单位|领导|科室) 負責人 责任者 責任人 负责(?:人|部门|单位) 主办(?:单位|方|学校)?
  承办(?:单位|人|方|学校|分会)? 主持人?`
/** One name, or two separated by a space. */
const LABELLED_NAME = /[^，,。；;（(）)\s]{2,30}(?: [^，,。；;:：）)\s\d]{2,12}(?=[，,。；;）)]|$))?/u
const ENGLISH_LABEL = /led by|organi[sz]ed by|(?:[Ll]ead|[Oo]wner|[Rr]esponsible|[Ii]n charge)\s?:/u
export const PRONOUNS = words`Who Everyone Everybody It They We You Each All This That He She Nobody`
const CAPITALISED_NAME = /[A-Z][\w’'-]*(?: [A-Z][\w’'-]*){0,3}/u
const OWNER = withFlags(
  'dg',
  // 由宣传部负责
  pattern`(?:由|以)(${NAME})${ADVERB}?${LEADING_VERBS}`,
  // 以女工委为主, but not 以“我参与、我健康”为主题 or 慰问品以饮料为主
  pattern`(?:由|(?<=^|[，,。；;（(])以)(${NAME})为主(?![题线要导体旋渠阵攻])`,
  // 责任人：王红
  pattern`${OWNER_LABELS}\s?[:：]\s?(${LABELLED_NAME})`,
  // （文体部承办）
  pattern`[（(][由以]?([^（）()，。；:：]{2,16}?)${ADVERB}?(?:负责|牵头|承办|主办)[）)]`,
  // led by Dr. Lee
  pattern`\b${ENGLISH_LABEL}\s?((?:(?:Mr|Mrs|Ms|Dr|Prof)\.\s)?[^,.;:()]{2,40})`,
  // Anna Berg is responsible
  pattern`(?<=^|[,;.(] ?)(?!${PRONOUNS}\b)(${CAPITALISED_NAME})(?= (?:is|are) (?:responsible|in charge))`,
)
const HELPER = withFlags(
  'dg',
  // 协办单位：团委
  /(?:协助|协办|配合|参与)(?:单位|部门|人)\s?[:：]\s?([^，,。；;）)\s]{2,30})/u,
  // …，各科室配合
  pattern`(?<=[，,；;])(${NAME})(?:协助|配合)(?=[，,。；;）)]|$)`,
)
/** 主办：文体部；协办：团委. It counts only beside a lead, so that adopted rows keep their first owner. */
const SHORT_HELPER = /(?:协助|协办|配合)\s?[:：]\s?([^，,。；;）)\s]{2,30})/dgu
/** A label without a colon: 负责人张老师. */
const AFTER_BARE_LABEL =
  /(?:负责人|责任人|牵头人)([^\s，,。；;：:、的和是由在为与及须要应]{2,4}?)(?=[\d，,。；;、）)]|$)/du
const NOT_NAMES = words`全面 具体 认真 主要 亲自 共同 分工 专人 切实`
/** A clause of just a name and a verb: 女工委负责, 各科室牵头. */
const BEFORE_BARE_VERB = withFlags(
  'd',
  pattern`(?:^|[，,；;\s])(?!${NOT_NAMES})([^，,。；;：:（）()\s的]{2,12}?)${ADVERB}?(?:负责|牵头)(?=[，,。；;]|$)`,
)

/** A fast test: most texts name nobody. */
const MENTIONS_OWNER = withFlags(
  'i',
  words`负责 牵头 责任 主办 主抓 承办 主持 为主 颁发 召集人 由.{1,24}组织 协助 协办 配合 参与(?:单位|部门|人)`,
  /led by|organi[sz]ed by|(?:lead|owner|responsible|in charge)\s?:|(?:is|are) (?:responsible|in charge)/u,
)

const captured = (match: RegExpExecArray): Span[] =>
  (match.indices ?? []).slice(1).flatMap((place) => (place ? { start: place[0], end: place[1] } : []))

type PeopleSpans = { leads: Span[]; helpers: Span[] }

/** The people whom a marker or a label names. The rows of adopted plans depend on what this finds. */
function markedSpans(text: string): PeopleSpans {
  const simplified = toSimplified(text)
  if (!MENTIONS_OWNER.test(simplified)) return { leads: [], helpers: [] }
  const leads = [...simplified.matchAll(OWNER)].flatMap(captured)
  const bare =
    leads.length > 0 ? null : (BEFORE_BARE_VERB.exec(simplified) ?? AFTER_BARE_LABEL.exec(simplified))
  const helpers = (leads.length > 0 ? [HELPER, SHORT_HELPER] : [HELPER])
    .flatMap((rule) => [...simplified.matchAll(rule)].flatMap(captured))
    .toSorted((a, b) => a.start - b.start)
  return { leads: bare ? captured(bare) : leads, helpers }
}

/** The end of a time that opens a clause: 6月底前, 每季度, 教师节期间. */
const LEADING_TIME =
  /(?:[^，,。；;：:\s]{0,16}(?:[月日号年节]|季度|学期)份?(?:[上中下]旬|[初中底末])?|每周|[暑寒]假)(?:[之以]?前|期间|起)?/u
const APPOINTS = words`请 指定 安排 明确 委托 责成 成立 组建 设立 并 再 其中`
/** 宣传委员负责制作海报: the subject of a verb of leading. Not the noun 负责人, nor the manner 高度负责地. */
const SUBJECT = withFlags(
  'dg',
  pattern`
    (?<=^|[，,。；;：:）)\s]|\d[、.．])${LEADING_TIME}?${APPOINTS}?([\p{Script=Han}、]{2,20}?)[要将应须]?${ADVERB}?
    (?:负责|牵头|主办|承办)(?![人者方任的地]|制(?![作定订])|单位|部门|同志|领导|科室|精神|态度)`,
)
/** 对会员大会负责, 向党委负责: a phrase with a preposition or a particle is no subject. */
const NOT_A_SUBJECT =
  /^(?:[对向为与和同跟在把被让使要由以从经按]|配合|协助|支持|严格|高度|周[一二三四五六日末]$)|[的了是由]/u
const MAX_SUBJECT = 8
export const isSubject = (name: string): boolean =>
  name.length <= MAX_SUBJECT && isWholeName(name) && !NOT_A_SUBJECT.test(name)

/** The subjects that are whole names, unlike the 各项工作 of 各项工作负责到底. */
function subjectSpans(text: string): Span[] {
  const simplified = toSimplified(text)
  if (!MENTIONS_OWNER.test(simplified)) return []
  return [...simplified.matchAll(SUBJECT)].flatMap(captured).filter(({ start, end }) => {
    const names = namesIn(simplified.slice(start, end))
    return names.length > 0 && names.every(isSubject)
  })
}

/** 对会员大会负责 names to whom one answers, and 各部门负责人参加培训 says what the heads do. */
function isMisread(text: string, { start, end }: Span): boolean {
  const before = toSimplified(text.slice(Math.max(0, start - 4), start))
  const name = toSimplified(text.slice(start, end))
  if (/\p{Script=Han}(?:负责|责任|牵头)人$/u.test(before)) return !isWholeName(name)
  return /^(?:对(?!外)|向)..{2}/u.test(name) && /(?:^|[，,；;\s])$/u.test(before)
}

/** 给予支持和配合: a conjunction joins the verb of helping to another verb. A person may be called 王家和. */
function endsInConjunction(text: string, { start, end }: Span): boolean {
  const name = toSimplified(text.slice(start, end))
  return /[和与及并、]$/u.test(name) && (name.length > 3 || !isSubject(name))
}

/** Where a text names those who lead and those who help. */
export function peopleSpans(text: string): PeopleSpans {
  const { leads, helpers } = markedSpans(text)
  const named = leads.filter((span) => !isMisread(text, span))
  return {
    leads: named.length > 0 ? named : subjectSpans(text),
    helpers: helpers.filter((span) => !endsInConjunction(text, span)),
  }
}

type People = { owner: string | null; owners: string[] }

function peopleAt(text: string, { leads, helpers }: PeopleSpans, split: (names: string) => string[]): People {
  const named = [...leads, ...helpers].map(({ start, end }) => text.slice(start, end))
  return { owner: leads.length > 0 ? (named[0] ?? null) : null, owners: [...new Set(named.flatMap(split))] }
}

/** The rows of adopted plans depend on names being split like this. */
const splitAtJoiners = (names: string): string[] =>
  names
    .split(/[、和及]|与(?!工)/u)
    .map((name) => name.trim())
    .filter((name) => name !== '')

/** The people who lead or help, as the rows of adopted plans have them. */
export const statedPeopleIn = (text: string): People => peopleAt(text, markedSpans(text), splitAtJoiners)

export const ROLES = words`
  [Cc]hair(?:man|woman|person)? [Ss]ecretary [Tt]reasurer [Pp]resident [Oo]fficer [Cc]o-?ordinator [Oo]rgani[sz]er
  [Cc]onven[eo]r [Cc]lerk [Cc]ontact [Rr]ep`
const PERSON =
  /(?:(?:Mrs?|Ms|Dr|Prof|Cllr)\.? )?\p{Lu}[\p{Ll}’'-][\p{L}’'-]*(?: \p{Lu}[\p{Ll}’'-][\p{L}’'-]*){0,2}/u
/** (Treasurer: Anne Wright), (Sam and Jo), (Maria Lopez, £200), [Maya], at the end of a task. */
const IN_BRACKETS = pattern`
  [(\[]((?:[\w-]+ )?${ROLES}: )?(${PERSON}(?:(?:,| and| &) ${PERSON}){0,5})(?:[,;] [^()\[\]]{1,40})?[)\]]
  (?=[.;\s]{0,4}$|\. )`
/** (Kew, Wisley): single words that only commas join are as often places or topics as people. */
const BARE_LIST = /^[^\s,]+(?:, [^\s,]+)+$/u
/** Round brackets right after a journey say where it goes. */
const JOURNEY = /\b(?:trip|tour|outing|excursion|visit|walk|hike)s? $/iu
/** Capitalised words in brackets that say where, when or whether. */
export const NOT_A_PERSON = withFlags(
  'i',
  pattern`\b${words`
    hall room library park cent(?:re|er) office school church campus street road hotel club gym canteen garden
    online zoom teams virtual hybrid optional provisional tentative draft new ongoing done completed? cancell?ed
    confirmed pending free annual high medium low priority \w+day (?:dai|week|fortnight|month|quarter|term|year|annual)ly morning
    afternoon evening spring summer autumn fall winter term easter christmas phase part appendix`}\b`,
)

function namesInBrackets(text: string): string[] {
  const match = IN_BRACKETS.exec(text)
  if (match === null) return []
  const [brackets, role, list = ''] = match
  const names = namesIn(list).filter((name) => !NOT_A_PERSON.test(name) && englishDates(name).length === 0)
  const mayBePlaces =
    (names.length > 1 && BARE_LIST.test(list)) ||
    (JOURNEY.test(text.slice(0, match.index)) && names.every((name) => !name.includes(' ')))
  return mayBePlaces && role === undefined && brackets.startsWith('(') ? [] : names
}

/** "Quiz (Leeds)": only their brackets make these names the owners. */
export function areGuessedOwners(text: string, owners: readonly string[]): boolean {
  const [first, last] = [owners[0], owners.at(-1)]
  if (first === undefined || last === undefined || /\p{Script=Han}/u.test(first)) return false
  return (
    ['(', '['].some((bracket) => text.includes(bracket + first)) &&
    [')', ']', ',', ';'].some((end) => text.includes(last + end))
  )
}

/** `owner` is the first leading name as written; `owners` lists every person or body named. */
export function peopleIn(text: string): People {
  const stated = peopleAt(text, peopleSpans(text), namesIn)
  const owners = stated.owners.length > 0 ? [] : namesInBrackets(text)
  return owners.length === 0 ? stated : { owner: owners.join(', '), owners }
}

/** The owners in a table cell or after a label. Each line is a name, and a repeated name counts once. */
export function ownersInCell(cell: string): People {
  // A name set upright has one character on each line.
  const lines = cell.trim().replace(/(?<=^\S|\n\S)\n(?=\S(?:\n|$))/gu, ' ')
  const owners = namesIn(lines)
  const owner = /\p{Script=Han}/u.test(cell) ? owners.join('、') : lines.replace(/\n+/gu, ', ')
  return { owner: owners.length === 0 ? null : owner, owners }
}
