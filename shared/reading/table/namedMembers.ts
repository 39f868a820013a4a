/** Which members a line names as those who do its work. 慰问王芳 names her too, but only as its object. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { looseMonths } from '../reader/values.ts'
import type { Span } from '../reader/text.ts'

/** `words` are the name as the line has it: 老左, Mr Tull. */
export type NamedMember = { name: string; words: string }

/** The members' names. `author` is the one who types or has signed the plan, whom 我, "I" and "me" mean. */
export type Roster = { people: readonly string[]; author?: string }

const TITLES = ['老师', '老師', '主席', '主任', '师傅', '師傅', '姐', '大姐', '哥']
const MIN_START = 3
const HONORIFICS = ['Mr', 'Mrs', 'Ms', 'Miss', 'Dr', 'Cllr']

/** The short names that a member may go by. */
function shortNames(name: string): string[] {
  if (/^\p{Script=Han}{2,3}$/u.test(name)) {
    const surname = name.charAt(0)
    const given = name.length === 3 ? [name.slice(1)] : []
    return [
      ...given,
      `老${surname}`,
      `小${surname}`,
      `阿${name.slice(-1)}`,
      ...['哥', '姐'].map((title) => name.slice(-1) + title),
      ...TITLES.map((title) => surname + title),
    ]
  }
  const [first, ...rest] = name.split(' ')
  const last = rest.at(-1)
  // Phil, Geoff: the start of a first name.
  const starts = Array.from(first ?? '', (_, at) => first?.slice(0, at) ?? '').slice(MIN_START)
  return first && last
    ? [
        first,
        ...starts,
        `${first.charAt(0)}. ${last}`,
        ...HONORIFICS.flatMap((one) => [`${one} ${last}`, `${one}. ${last}`]),
      ]
    : []
}

/** Each form in lower case, with the member whom it means. One that fits several is left out. The longest come first. */
const formsOf = memoizeWeak((people: readonly string[]): [form: string, name: string][] => {
  const members = [...new Set(people.map((name) => name.trim()))].filter(({ length }) => length >= 2)
  const short = members.flatMap((name) =>
    shortNames(name).map((form) => ({ form: form.toLowerCase(), name })),
  )
  const unique = [...Map.groupBy(short, ({ form }) => form).values()].flatMap(([only, other]) =>
    only && !other ? [[only.form, only.name] as const] : [],
  )
  const forms = new Map([...unique, ...members.map((name) => [name.toLowerCase(), name] as const)])
  return [...forms].toSorted(([a], [b]) => b.length - a.length)
})

const REACH = 24
/** Nothing, punctuation or a figure. Between Chinese words a space parts too. */
const APART_BEFORE = /(?:^|[^\p{L}\s'’]\s*|\p{Script=Han}\s+|\s\s|\d(?:元|块|ish)\s*)$/u
const APART_AFTER = /^(?:同志|老[师師])?(?:\s*$|\s*[^\p{L}\s'’]|\s+\p{Script=Han}|\s\s)/u
const JOINS_BEFORE = /(?:[和与與跟及]|\b(?:and|with) )$/iu
const JOINS_AFTER = /^(?:[和与與跟及]|会同| and\b)/u
/** She is said to do the work: 由王芳牵头, 崔姐准备材料, led by Tom, Tess ordering. */
const AGENT_BEFORE = /(?:由|[负負][责責]人是?|\b(?:by|under|lead|owner) (?:the \w+,? )?)$/iu
const WORKS_AFTER =
  /^(?:同志|老[师師])?(?:[负負][责責]|[牵牽][头頭]|[带帶][队隊]|[准準][备備]|[联聯][系絡]|[组組][织織]|主持|安排|[亲親]自|一起|[去来來管找跟办辦买買弄])|^ (?:will|shall|to|is|has|can|also|reckons|[a-z]+ing)\b/u
/** The work is for her: a card for Tom. */
const OBJECT_BEFORE = /\b(?:for|to|of|from|about|thank|visit) $/iu

/** 黎珊、宣传科: a department that is listed with a member. */
const JOINED_BODY =
  /^(?:同志)?(?:[、+和]|会同)(\p{Script=Han}{1,5}?[科部处處室组組])(?=$|\P{L}|一起|[负負组組])/u

const LATIN = /\p{Script=Latin}/u

function doesWork(text: string, { start, end }: Span, isBesideOwner: boolean, isAfterDate: boolean): boolean {
  const [before, after] = [text.slice(Math.max(0, start - REACH), start), text.slice(end, end + REACH)]
  if (OBJECT_BEFORE.test(before)) return false
  // English has spaces between all words, so a name that ends its clause stands apart.
  const isOpen = isAfterDate || APART_BEFORE.test(before) || /\d\w* $/u.test(before)
  const isJoined =
    JOINS_BEFORE.test(before) && (isBesideOwner || /(?:\bme and |我[和跟]|[（(](?:和|with ))$/iu.test(before))
  const ends = APART_AFTER.test(after) || JOINS_AFTER.test(after)
  if (AGENT_BEFORE.test(before) || ((isOpen || isJoined) && ends)) return true
  // A nickname that starts its clause is that clause's subject: 小练盯着.
  if (isOpen && /^[小老阿].$|[姐哥]$/u.test(text.slice(start, end))) return true
  // "we will" and "to mark" are no names.
  return WORKS_AFTER.test(after) && (isOpen || !/\p{Ll}/u.test(text.charAt(start)))
}

/** The three letters that start Andrew or Theo are mostly a word. They need a capital, and no word after them but "and". */
function mayBeWord(text: string, { start, end }: Span, name: string): boolean {
  const words = text.slice(start, end)
  if (!/^[a-z]{3}$/iu.test(words) || name.toLowerCase().split(' ').includes(words.toLowerCase())) return false
  return start === 0 || !/^\p{Lu}\p{Ll}/u.test(words) || /^ (?!and\b)\p{L}/u.test(text.slice(end))
}

/** In the order of the text. A short name counts only if it fits one of `people`. */
export function namedMembers(text: string, { people, author }: Roster): NamedMember[] {
  const lower = text.toLowerCase()
  const found: (Span & { name: string })[] = []
  // The April of "April: spring fair" is the line's time, although a member has that name.
  const dates = looseMonths(text)
  const [date] = dates
  const isTaken = (span: Span): boolean =>
    found.some((one) => one.start < span.end && span.start < one.end) ||
    (date !== undefined && date.start <= span.start && span.end <= date.end)
  const own = author === undefined ? [] : ['我', 'me', 'i'].map((form) => [form, author] as const)
  for (const [form, name] of lower.length === text.length ? [...formsOf(people), ...own] : [])
    for (let start = lower.indexOf(form); start >= 0; start = lower.indexOf(form, start + 1)) {
      const span = { start, end: start + form.length }
      const isInWord = LATIN.test(form) && LATIN.test(text.charAt(start - 1) + text.charAt(span.end))
      // The 小时 of 30小时 is a unit, although a member is called 时雨.
      const isUnit = form.startsWith('小') && /\d/u.test(text.charAt(start - 1))
      if (!isInWord && !isUnit && !isTaken(span) && !mayBeWord(text, span, name))
        found.push({ ...span, name })
    }
  const named: (NamedMember & Span)[] = []
  for (const span of found.toSorted((a, b) => a.start - b.start)) {
    const isBesideOwner = span.start - (named.at(-1)?.end ?? -Infinity) <= ' and '.length
    const isAfterDate = dates.some(
      ({ end }) => end <= span.start && text.slice(end, span.start).trim() === '',
    )
    if (doesWork(text, span, isBesideOwner, isAfterDate) && !named.some(({ name }) => name === span.name))
      named.push({ ...span, words: text.slice(span.start, span.end) })
  }
  const bodies = named.flatMap(({ end }) => JOINED_BODY.exec(text.slice(end, end + REACH))?.[1] ?? [])
  return [
    ...named.map(({ name, words }) => ({ name, words })),
    ...bodies.map((name) => ({ name, words: name })),
  ]
}
