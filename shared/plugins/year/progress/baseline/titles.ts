/** Short titles, cut from the plan's words: the rows' names until reading 5. See names.ts. Keys never depend on them. */
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { pattern, toSimplified, withFlags } from '#shared/reading/reader/text.ts'
import {
  DETAIL,
  EFFECT,
  FREQUENCY,
  LEAD_IN,
  OBJECT,
  SETTING,
  STARTS_WITH_VERB,
  VAGUE,
  VERB,
} from './titleWords.ts'

/** In characters: what fits on one line of the list. */
const COMFORTABLE = 22
/** A longer clause loses its padding. */
const SHORT = 18
const MAX_CHINESE = 36
const MAX_ENGLISH = 90
/** Later clauses elaborate. */
const MAX_CLAUSES = 8
const MAX_TEXT = 600

const HAN = /\p{Script=Han}/u
const QUOTED = /[“「『‘《][^“「『‘《”」』’》]{1,60}[”」』’》]|"[^"]{1,60}"/gu
const BRACKETED = /[（(][^（()）]*(?:[）)]|$)/gu
const NUMBER =
  /^\s*(?:[-•·*~]|[（(][\d一二三四五六七八九十]{1,2}[）)][、.]?|(?:\d{1,2}(?:\.\d{1,2})*|[一二三四五六七八九十]{1,3}|[壹贰貳叁參肆伍陆陸柒捌玖拾])[、.．）)](?!\d)|[一二三四五六七八九十]是|[一二三四五六七八九十](?=要))\s*/u

export const withoutTitleNumber = (text: string): string => text.replace(NUMBER, '')

/** Simplified, and with what is quoted blanked out, at the same length. */
export const masked = (text: string): string =>
  toSimplified(text).replace(QUOTED, (quote) => '□'.repeat(quote.length))

/** Removes what `unwanted`, which has the g flag or an anchor, matches outside quotation marks. */
export function strip(text: string, unwanted: RegExp): string {
  const mask = masked(text).replace(unwanted, (found) => '\0'.repeat(found.length))
  return text.replace(/[^]/g, (unit, at: number) => (mask[at] === '\0' ? '' : unit))
}

function split(text: string, separator: RegExp): string[] {
  let from = 0
  const ends = [...masked(text).matchAll(separator)].map(({ index }) => index)
  return [...ends, text.length].flatMap((end) => {
    const piece = text.slice(from, end).trim()
    from = end + 1
    return piece || []
  })
}

const PADDING = /(?:各[类项种]|形式多样|丰富多彩|多种形式|健康向上|一系列|[广廣]大)[的、]?(?=.{4})/gu
/** 开展以…为主题的演讲比赛. */
const THEME = /以[^以]{2,40}?为(?:主题|[载載]体|主要内容|内容|重点|主线|单位|基本形式)的?/gu
const LONG_ATTRIBUTE =
  /(?<=^(?:开展|组织|举办|举行))(?:有益|适合|小型|贴合|符合|充分).{2,24}的(?=.{4})|(?<=征集|评选)[^□]{6,24}的(?=□)/u
/** 开展情系教工，服务会员活动 has a name whose quotation marks were lost. */
const COMMA_IN_NAME =
  /(?<=开展[^，,。；;□]{4,10}(?<!活动|工作|[赛会动训]))[，,](?=(?![开组举做搞并])[^，,。；;]{4,9}(?:活动|为主题))/gu

function trimmed(clause: string): string {
  let text = clause
  for (let before = ''; before !== text && text.length > 4;) [before, text] = [text, strip(text, LEAD_IN)]
  const isTheme = masked(text).startsWith('以') && !/为.{2,4}的/u.test(masked(text))
  for (const padding of isTheme ? [] : [THEME, PADDING, LONG_ATTRIBUTE])
    if (text.length > (padding === THEME ? COMFORTABLE : SHORT)) text = strip(text, padding)
  return strip(
    text,
    /(?<=^(?:举办|组织|开展|召开|建设))好(?![人书])|(?<=[^□])开展到位$|(?<=.{4})到位$|(?<=.{3})(?:安排|定)在.*/gu,
  )
}

const CLAUSE_END = withFlags('g', pattern`(?!${COMMA_IN_NAME})(?:[，；;！？!?\n\t|]|,(?!\d{3})|(?<!三)。)`)

/** 「两争一树「 was typed with two opening marks. */
const withClosedQuotes = (text: string): string =>
  text.replace(
    /([“「])([^“「”」]{1,20})\1(?![^“「]*[”」])/gu,
    (_, open: string, name: string) => open + name + (open === '“' ? '”' : '」'),
  )

const clausesIn = (text: string): string[] =>
  split(strip(withoutTitleNumber(withClosedQuotes(text.slice(0, MAX_TEXT))), BRACKETED), CLAUSE_END)
    .map((clause) => trimmed(withoutTitleNumber(clause).replace(/\s+(?=\p{Script=Han})/gu, '')))
    .filter((clause) => clause.length > 1 && !/^[\d月日号號—–~-]+$/u.test(clause))
    .slice(0, MAX_CLAUSES)

/** Above zero for a clause that names work; higher if it does so plainly. */
function weightOf(clause: string): number {
  const text = masked(clause)
  if (SETTING.test(text) || DETAIL.test(text)) return -2
  if (text.length < 4 || VAGUE.test(text)) return -1
  const isConcrete = OBJECT.test(text) || text.includes('□')
  if (EFFECT.test(text)) return isConcrete ? 0 : -1
  return (STARTS_WITH_VERB.test(text) ? 2 : Number(VERB.test(text))) + (isConcrete ? 2 : 0)
}

const soundsLikeWork = (clause: string): boolean =>
  [OBJECT, STARTS_WITH_VERB].some((sign) => sign.test(masked(clause)))

const isPlainWords = (clause: string): boolean => ![SETTING, EFFECT].some((kind) => kind.test(masked(clause)))

function finished(title: string): string {
  const text = title
    .replace(/^([“「].*[”」])([开開]展)$/u, '$2$1')
    .replace(/^[\s,，、:：]+|[\s,，、:：。.–—-]+$/gu, '')
    .replace(/(?<=\D)[,:]|[,:](?=\D)/gu, (mark) => (mark === ',' ? '，' : '：'))
  if (text.length <= MAX_CHINESE) return text
  const cut = masked(text).lastIndexOf('、', MAX_CHINESE)
  return cut > COMFORTABLE / 2
    ? `${text.slice(0, cut)}等`
    : `${Array.from(text).slice(0, MAX_CHINESE).join('')}…`
}

function englishTitle(text: string): string {
  const [sentence = ''] = withoutTitleNumber(text)
    .replace(/\s*\([^()]*\)/gu, '')
    .split(/(?<!\b(?:Mr|Mrs|Ms|Dr|Prof|No|e\.g|i\.e))\.(?:\s|$)|;/u)
  const plain = sentence.replace(
    /^(?:we|the (?:committee|union|branch)) (?:will|shall|plans? to|aims? to) (?:also |continue to )?/iu,
    '',
  )
  const [short = ''] = plain.split(
    plain.length > MAX_ENGLISH ? /, | so that | in order to /u : /,? (?:so that|in order to) /u,
  )
  const title =
    short.length > MAX_ENGLISH ? `${short.slice(0, MAX_ENGLISH).replace(/\s+\S*$/u, '')}…` : short.trim()
  return title.charAt(0).toUpperCase() + title.slice(1)
}

/** The frame of 把职工书屋建设作为重点. */
const PRIORITY =
  /^(?:.{0,4}[把将])(?=.{4,20}[作列]为.{0,4}重[点头中])|(?<=.{4})[作列]为.{0,4}重(?:点|头戏|中之重).*/gu

/** 通过树立典型、表彰先进等活动 and 利用节假日开展文体活动 name work inside their setting. */
function innerWork(clause: string): string {
  const inner = strip(
    strip(strip(clause, /^(?:通过|透过)|等活动$/gu), PRIORITY),
    /^(?:在|利用|结合|围绕|以.{2,30}?为).{2,30}?(?=(?:开展|组织(?!建设)|举办|举行|开设).{4})/u,
  )
  return inner === clause ? clause : trimmed(inner)
}

// The opening clause is usually the topic, so a later one must be clearly better.
const scoreOf = (clause: string, index: number): number =>
  weightOf(clause) < (index === 0 ? 0 : 1)
    ? -Infinity
    : weightOf(clause) +
      (index > 0 ? -index / 2 : soundsLikeWork(clause) ? 2.5 : 0.25) -
      (clause.length > MAX_CHINESE ? 2 : 0)

/** The clause that names a paragraph's work; null if none does, as in a slogan. */
export function measureTitle(text: string): string | null {
  if (!HAN.test(text)) return englishTitle(text) || null
  const [sentence = ''] = split(withoutTitleNumber(text), /[。：:]|(?<=^以...)[，,](?![^，,。]{0,8}为)/gu)
  // A short opening sentence is a run-in heading: 铸师魂。
  const isHeading = sentence.length <= 8 && text.length > 2 * sentence.length && !/[，,]/u.test(sentence)
  if (
    isHeading &&
    !EFFECT.test(masked(trimmed(sentence))) &&
    !SETTING.test(masked(sentence).replace(/^以.[^为].$/u, ''))
  )
    return finished(trimmed(sentence))
  const clauses = clausesIn(text).map(innerWork)
  const scores = clauses.map(scoreOf)
  const best = Math.max(...scores)
  return best === -Infinity ? null : finished(clauses[scores.indexOf(best)] ?? '')
}

/** The first clause that is more than a setting, for a point or heading that must have a name. */
export function plainTitle(text: string): string | null {
  const clause = HAN.test(text) ? clausesIn(text).find((one) => weightOf(one) > -2) : undefined
  return clause === undefined ? null : finished(clause)
}

/** What an item does, without its setting, details and frequency; null if it says only when. */
function workIn({ task, recurrence, source }: MonthlyItem): string | null {
  if (!HAN.test(task)) return englishTitle(task) || null
  const text = recurrence ? strip(strip(task, FREQUENCY), /(?<=[开织办行展])一次/gu) : task
  const all = clausesIn(text)
  // A schedule's entry may be any few words: 暑期生活, 在校门口义卖.
  const plain = all.filter((clause) => !DETAIL.test(masked(clause)))
  const clauses = plain.map(innerWork)
  const from = clauses.findIndex((clause) => weightOf(clause) > 0)
  const [first] = source === 'block' ? plain : plain.filter(isPlainWords)
  if (from < 0)
    return first === undefined
      ? null
      : finished(source === 'block' && plain.join().length <= COMFORTABLE ? plain.join('，') : first)
  let title = clauses[from] ?? ''
  if (
    from > 0 &&
    plain.slice(0, from).every(isPlainWords) &&
    plain.slice(0, from + 1).join().length <= COMFORTABLE
  )
    title = plain.slice(0, from + 1).join('，')
  for (const clause of clauses.slice(from + 1)) {
    // Each clause of a schedule's entry may be work of its own.
    if (title.length + clause.length >= (source === 'block' ? MAX_CHINESE : COMFORTABLE)) break
    if (weightOf(clause) > 0 || (source === 'block' && isPlainWords(clause))) title += `，${clause}`
  }
  return finished(title)
}

/** A heading that could stand over any work. */
const CONTAINER =
  /^(?:其[他它]|主要|重点|具体|常规|特色|日常|月[程度份])?(?:工作|活动)?(?:措施|任务|内容|要点|重点|安排|事项|目标)?$|(?:措施|方面|安排|目标)$/u

/** The work that a heading names, if any. */
export function headingTitle(heading: string): string | null {
  const text = withoutTitleNumber(heading).replace(/^[、\s]+|[。：:\s]+$/gu, '')
  if (!HAN.test(text) || CONTAINER.test(toSimplified(text))) return null
  return text.length <= 8 ? finished(text) : measureTitle(text)
}

/** A few words from prose need their heading: 校园歌手比赛：正式推出. */
export function itemTitle(item: MonthlyItem, heading: string): string {
  const work = workIn(item)
  const isClear =
    work !== null && (item.source === 'block' || work.length > 5 || (work.length > 2 && soundsLikeWork(work)))
  const context = isClear ? null : headingTitle(heading)
  if (work === null) return context ?? item.task
  return context === null ? work : `${context}：${work}`
}

/** A goal keeps its figure and loses its lead-in: 力争, 确保. */
export function goalTitle(quote: string): string {
  if (!HAN.test(quote)) return englishTitle(quote) || quote
  const text = strip(strip(withoutTitleNumber(quote), BRACKETED), /^(?:在|针对)(?=.*的基础上$)|的基础上$/gu)
  return finished(trimmed(text)) || quote
}

/** Titles with the same essence name the same work. */
export const essence = (title: string): string =>
  toSimplified(title).replace(/^(?:开展|组织|举办|举行|做好|搞好)|(?:活动|工作)$|[^\p{L}\p{N}]/gu, '')
