/** A name-shaped word may be an owner, and so may a short clause that is set off and is no time, sum or action. */
import { matchesOf } from '../fields/spans.ts'
import { namesWork, startsWithAction } from '../items/workWords.ts'
import { APPOINTS, NOT_A_SUBJECT } from '../phrases/people.ts'
import type { Span } from '../text/clauses.ts'
import { pattern } from '../text/patterns.ts'
import { wordStarts } from '../text/wordStarts.ts'
import { BODY_SUFFIX, isPerson, isWholeName } from '../values/people.ts'
import { type Candidate, contextOf, TIME_MASK } from './candidate.ts'

/** Hands the work to the name after it. */
const HANDS_TO = pattern`(?:[由归让找]|交给|${APPOINTS})(?<![申邀聘]请|[并再立建])$`
/** A subject also follows a time or a label: 开学后王芳…, 承办人王芳. */
const LEADS_IN = /..[前后人]$/u
/** Between two names: 王芳和李红, 主席王芳. */
const LINK = /^(?:[和与及跟]|会同)?$/u
const LEADS = /^(?:负责|牵头|同志)/u
/** An auxiliary, a light verb or a conjunction, which ends a name. */
const AFTER_NAME = pattern`^(?:[每来去在于将要会带管办做搞抓把给和与及跟的等再]|具体)|${LEADS}`
/** These end like a department or an office, but are the plan's author, those whom it serves, or a phrase. */
const NO_OWNER =
  /^.[会队办]$|(?:会员|教师|人员|干部|动员|[举承联操]办|.{3}工会)$|^[我本全每于并不到给找这]|^高温|[由请归和与及]|.[前后]../u
const MAX_NAME = 7
/** A longer text is prose, in which most short clauses are set phrases. */
const MAX_NOTE = 50
/** 欧阳岚, 后勤. A clause of four characters is usually a set phrase, unless brackets or spaces set it off. */
const MAX_CLAUSE = { afterComma: 3, setOff: 5 }

const mayBeName = (name: string): boolean =>
  name.length > 1 &&
  name.length <= MAX_NAME &&
  !namesWork(name) &&
  !NO_OWNER.test(name) &&
  // 经审委 only starts like a preposition.
  (!NOT_A_SUBJECT.test(name) || /^..[委部科]$|^经.{1,2}[会组员]$/u.test(name))
const isName = (name: string): boolean => isWholeName(name) && mayBeName(name)
const endsName = (after: string): boolean => after === '' || AFTER_NAME.test(after) || startsWithAction(after)

/**
 * The rest of a clause, and where its first words end. A subject must stand where it is `handed` work, and can at the
 * `head` of a clause. The head of the first clause more often starts the `task`.
 */
type Place = { words: string; ends: readonly number[]; role: 'handed' | 'head' | 'task' | 'inner' }
/** The lengths that a name can have, best first: 周敏 or 周敏订 in 周敏订车. */
type Lengths = { lengths: number[]; isLikely: boolean }

/** A person's name is no word of the dictionary, unlike 方案 and 任务, so its first character stands alone. */
function personAt({ words, ends, role }: Place, isNote: boolean): Lengths | null {
  const whole = [2, 3].filter((end) => ends.includes(end) && mayBeName(words.slice(0, end)))
  const ended = whole.find((end) => endsName(words.slice(end)))
  // Most verbs have two characters.
  const lengths = ended ? [ended] : words.length > 4 && !ends.includes(4) ? whole.toReversed() : whole
  const isUnknown = (ends[0] === 1 || words[0] === words[1]) && !endsName(words.slice(1))
  if (lengths.length === 0) return null
  if (/^[小老大阿]/u.test(words) && isPerson(words.slice(1, 3).padEnd(2)) && ends.includes(2))
    return { lengths: [2], isLikely: role !== 'inner' }
  if (
    isPerson(words.slice(0, 2)) &&
    (isUnknown || (ended && (ended < words.length || role === 'handed') && role !== 'inner'))
  )
    return role === 'inner' && !isNote ? null : { lengths, isLikely: role !== 'inner' }
  // Any other surname: 闫妮盯着, 请欧阳岚主持, 蓝师傅负责.
  const after = words.slice(ended ?? words.length)
  const isPlaced = {
    handed: isUnknown || whole.length > 1 || after !== '' || words.length === 2,
    head: isUnknown && isNote && words.length > 3,
    task: isUnknown && isNote && /^[^的和与及]/u.test(after),
    inner: isUnknown && LEADS.test(after),
  }[role]
  return isPlaced && !AFTER_NAME.test(words) ? { lengths, isLikely: false } : null
}

/** A body or an office, as the subject of its clause. A long clause that ends in one is a verb and its object: 扩大阅览室. */
function bodyAt({ words, ends, role }: Place, isNote: boolean): Lengths | null {
  if (role === 'inner') return null
  const bodies = ends.filter((end) => {
    const name = words.slice(0, end)
    // The 师 of 做好师德 is only half a word.
    const isCut = ends.includes(end - 1) && !BODY_SUFFIX.test(name) && !endsName(words.slice(end))
    return isName(name) && !isPerson(name) && !isCut && (end < words.length || role === 'handed')
  })
  const ended = bodies.find(
    (end) =>
      !bodies.includes(end + 1) &&
      (endsName(words.slice(end)) || (role !== 'task' && words.length === end + 2)),
  )
  const length = ended ?? bodies.find((end) => end > 2 && end <= MAX_CLAUSE.setOff && !words.includes('工会'))
  if (length === undefined) return null
  const isLikely =
    ended !== undefined && length <= MAX_CLAUSE.setOff && (isNote || startsWithAction(words.slice(length)))
  return isNote || isLikely || role === 'handed' ? { lengths: [length], isLikely } : null
}

/** The names within a clause that starts at `offset`. */
function namesInClause(clause: string, offset: number, opening: Place['role'], isNote: boolean): Candidate[] {
  // The dictionary joins the 部管 of 文体部管, and the 芳和 of 王芳和李红.
  const forced = matchesOf(clause, /[由归和管]/gu).flatMap(({ start, end }) => [start, end])
  const bounds = [
    ...new Set([...(wordStarts(clause) ?? clause.split('').keys()), ...forced, clause.length]),
  ].toSorted((a, b) => a - b)
  const found: Candidate[] = []
  let from = 0
  for (const [at, start] of bounds.entries()) {
    if (start < from) continue
    const before = clause.slice(Math.max(0, start - 3), start)
    const isLinked = from > 0 && LINK.test(clause.slice(from, start))
    const isHanded = HANDS_TO.test(before) || (isLinked && start > from)
    const followsOffice = isLinked && isName(before) && !isPerson(before)
    const place: Place = {
      words: clause.slice(start, start + 2 * MAX_NAME),
      ends: bounds.slice(at + 1, at + 1 + MAX_NAME).map((end) => end - start),
      role: isHanded
        ? 'handed'
        : start === 0
          ? opening
          : followsOffice || LEADS_IN.test(before)
            ? 'head'
            : 'inner',
    }
    const person = personAt(place, isNote)
    const name = person?.isLikely ? person : (bodyAt(place, isNote) ?? person)
    const best = name?.lengths[0]
    if (!name || best === undefined) continue
    for (const length of name.lengths)
      found.push({
        start: offset + start,
        end: offset + start + length,
        isLikely: name.isLikely && length === best,
      })
    from = start + best
  }
  return found
}

function candidatesOfClause(text: string, span: Span): Candidate[] {
  const { before, name, after } = contextOf(text, span)
  const isNote = text.length <= MAX_NOTE
  // A unit follows its figure (3个班组), and a list of work goes on (整修活动室、阅览室).
  const goesOn = /\d$/u.test(before) || (/\p{L}{5}、(?:\p{L}+、)*$/u.test(before) && !isPerson(name))
  if (goesOn && name.length <= MAX_NAME) return []
  // The first words are the task's name, unless they label it or are the subject of a date.
  const isFirst = !/\p{L}{2}/u.test(before)
  const isLabel = after.startsWith(TIME_MASK) || /^[：:、\s—]/u.test(after)
  const isSetOff =
    !isFirst &&
    /[，,。；：:、（(【[\s—/|｜-]$/u.test(before) &&
    /^(?:$|[，,。；、（(）)】\]\s—/|｜-])/u.test(after)
  const isWhole = (isSetOff || isLabel) && isName(name)
  if (isWhole && name.length <= 4) return [{ ...span, isLikely: true }]
  const opening = /\d$/u.test(before) ? 'inner' : isFirst || /[\p{L}§”》]$/u.test(before) ? 'task' : 'head'
  const names = namesInClause(name, span.start, opening, isNote)
  const isAfterComma = /[，,。；、]$/u.test(before)
  const isShort = name.length <= (isAfterComma ? MAX_CLAUSE.afterComma : MAX_CLAUSE.setOff)
  const isOffered =
    (isNote || !isAfterComma) &&
    ((isWhole && (!isAfterComma || BODY_SUFFIX.test(name))) ||
      (isSetOff && isShort && mayBeName(name) && names.length === 0))
  return isOffered && !names.some(({ isLikely }) => isLikely) ? [{ ...span, isLikely: false }] : names
}

/** 文体委员倪超, 主办人游志豪, 还是阿敏: the end of a clause, after an office or a label, or with a familiar prefix. */
const LAST_NAME =
  /(?:(?<=委员|主席|干事|[办责系头]人)\p{Script=Han}{2,3}|阿\p{Script=Han})(?!\p{Script=Han})/gu

/** `text` is in Simplified characters, and has its times masked. */
export function chineseCandidates(text: string): Candidate[] {
  const found = matchesOf(text, /\p{Script=Han}+/gu).flatMap((span) => candidatesOfClause(text, span))
  const last = matchesOf(text, LAST_NAME).filter(({ start, end }) => {
    const name = text.slice(start, end)
    return mayBeName(name) && !endsName(name) && !found.some((one) => one.start === start)
  })
  return [...found, ...last.map((span) => ({ ...span, isLikely: false }))]
}
