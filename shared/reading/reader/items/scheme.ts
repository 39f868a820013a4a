/**
 * A scheme for one event (活动方案): its title names the work, and labelled lines give its time and its owner.
 * A title without a noun such as 方案 needs headings for 活动时间 and a place. The writer changes the name, the time and
 * the owner where they stand, and refuses a name that would lose the item.
 */
import type { Block } from '#shared/plan/blocks/block.ts'
import { fieldsIn, isBlankValue } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { headingNamesWork } from '../front/sections.ts'
import { datesIn } from '../phrases/dates.ts'
import { whenOf } from '../phrases/when.ts'
import { type Span, trimSpan } from '../text/clauses.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { markerLength } from './proseTask.ts'

/** Words of another block, with all of that block's text. */
export type WordsOf = Span & { block: BlockId; text: string }
export type SchemeEvent = { name: WordsOf; owners: WordsOf | null }
/** The item is read from `timeLine`. `otherTimes` are the lines that only label another time: 报名时间：4月30日前. */
type Scheme = { timeLine: BlockId; event: SchemeEvent; otherTimes: ReadonlySet<BlockId> }

/** A scheme is recognised from this many blocks. They lie in the reader's first run, whose cache then covers them. */
export const SCHEME_BLOCKS = 64
const MAX_LINE = 200
/** A longer time is the period of a campaign. Above a schedule, so is any time of more than one month. */
const MAX_EVENT_MONTHS = 2

export const slicedWords = ({ text, start, end }: WordsOf): string => text.slice(start, end)

const YEAR = /(?:[\d×xX]{4}|[二〇零○一三四五六七八九]{4})\s?年度?|\d{4} /u
const SCHEME_NOUN = /的?(?:实施|工作|策划|竞赛)?(?:方案|规程)|的?策划书?|的通知| (?:scheme|proposal)/u
const PLAN_NOUN = /的?(?:计划书?|安排)| (?:plan|program(?:me)?)/u
/** Group 1 is the event's name, and group 2 a noun that only the plan of one event has. */
const TITLE = withFlags(
  'di',
  pattern`
    ^(?:.{0,30}关于(?:举办|举行|开展|组织|召开){0,2})?${YEAR}?(.{2,80}?)(?:(${SCHEME_NOUN})|${PLAN_NOUN})
    (?: \d{4})?\s?(?:[（(][^（()）]{1,12}[）)])?$`,
)
/** What is left of the title of a plan for a body's whole year. */
const NO_EVENT = withFlags(
  'i',
  pattern`${words`工作 工会 年度? 学期 季度 \bwork \bannual \baction \bbusiness`}$`,
)

export const EVENT = words`活动 比赛 竞赛 会议 培训 举办 举行 演出`
export const TIME_LABEL = withFlags(
  'i',
  pattern`^(?:${EVENT}?(?:时\s*间|日\s*期)(?:[及和与、]?地点|安排)?|(?:event )?date(?: and time)?|when)\s?[:：]\s*`,
)
/** Date: alone may date the document, so it counts only beside a place. */
const MAY_DATE_DOCUMENT = /^(?:日\s*期|date)\s?[:：]/iu
const OTHER_TIME = /^\p{Script=Han}{0,6}(?:时间|日期)\s?[:：][^，,。；;（(]{2,40}[。；;]?$/u
const PLACE = /^(?:\p{Script=Han}{0,6}地\s*点|venue|place|location|where)\s?(?:[:：]|$)/iu
const OWNER_LABEL =
  /^(?:活动|项目|总)?(?:(负责人|责任人|owner|lead|organi[sz]er)|[承主]办(?:单位|部门|方))\s?(?:[:：]\s*|$)/iu

/** A line without its number, and where that starts. */
function bodyOf({ text }: Block): { start: number; body: string } {
  const start = markerLength(text)
  return { start, body: text.length > MAX_LINE ? '' : toSimplified(text.slice(start)) }
}

/** The words from an offset up to the next field or the end of the sentence. */
function valueFrom(text: string, start: number): Span {
  const next = fieldsIn(text).find((field) => field.start > start)?.start
  const value = text.slice(start, next).replace(/。.*/su, '')
  return trimSpan(text, { start, end: start + value.replace(/[\s（(，,；;.]{1,8}$/u, '').length })
}

/** Where a scheme's time line has its time: after its label, or else from its start. */
export function timeOfLine(block: Block): Span & { label: number } {
  const label = markerLength(block.text)
  const length = TIME_LABEL.exec(toSimplified(block.text.slice(label)))?.[0].length ?? 0
  return { ...valueFrom(block.text, label + length), label }
}

const nameInTitle = memoize((title): (Span & { isScheme: boolean }) | null => {
  const match = TITLE.exec(toSimplified(title))
  const [start, end] = match?.indices?.[1] ?? []
  if (start === undefined || end === undefined || NO_EVENT.test(match?.[1] ?? '')) return null
  return { ...trimSpan(title, { start, end }), isScheme: match?.[2] !== undefined }
})

/** The lines that speak of the whole scheme: not those of a section, or of a numbered point, about one piece of work. */
function generalLines(blocks: readonly Block[]): Block[] {
  let [workLevel, isInPoint] = [Infinity, false]
  return blocks.filter((block) => {
    const { kind, level = 0, text } = block
    const isLabelled = /^[^:：]{2,12}[:：]/u.test(bodyOf(block).body)
    if (kind === 'heading') {
      isInPoint = false
      if (level > workLevel) return false
      const isWork = level > 0 && !isLabelled && headingNamesWork(text) && !PLACE.test(bodyOf(block).body)
      workLevel = isWork ? level : Infinity
      return !isWork
    }
    if (typedNumber(text) !== null) isInPoint = !isLabelled
    return kind === 'paragraph' && workLevel === Infinity && !isInPoint
  })
}

/** 负责人：王芳, or the line below the heading 负责人. A person counts before the body that hosts the event. */
function ownersIn(lines: readonly Block[]): WordsOf | null {
  const found = lines.flatMap((block, at) => {
    const { start, body } = bodyOf(block)
    const [label, person] = OWNER_LABEL.exec(body) ?? []
    const line = label === body ? lines[at + 1] : block
    if (label === undefined || line === undefined) return []
    if (line !== block && (line.kind === 'heading' || /[:：]/u.test(line.text) || line.text.length > 30))
      return []
    const span = valueFrom(line.text, line === block ? start + label.length : markerLength(line.text))
    return { isPerson: person !== undefined, words: { ...span, block: line.id, text: line.text } }
  })
  return (found.find(({ isPerson }) => isPerson) ?? found[0])?.words ?? null
}

function timeOf(line: Block): string {
  const { start, end } = timeOfLine(line)
  return line.text.slice(start, end)
}

/** Whether a line gives the event's time: after a label, or alone below one. */
function givesTime(lines: readonly Block[], at: number): boolean {
  const bodyAt = (index: number): string => (lines[index] ? bodyOf(lines[index]).body : '')
  const [line, body] = [lines[at], bodyAt(at)]
  if (line === undefined || body === '') return false
  if (MAY_DATE_DOCUMENT.test(body)) return [-1, 1, 2].some((step) => PLACE.test(bodyAt(at + step)))
  if (TIME_LABEL.test(body)) return timeOf(line) !== ''
  const label = `${bodyAt(at - 1).replace(/[:：。]$/u, '')}：`
  if (TIME_LABEL.exec(label)?.[0] !== label || line.kind === 'heading') return false
  const time = timeOf(line)
  return !/[:：]\D|[，；;]/u.test(time) && (isBlankValue(time) || whenOf(time) !== null)
}

/** A title without a noun for its kind of text: 看望退休职工. */
const BARE_TITLE = /^\s*[^\s，,。；;：:][^，,。；;：:\n]{2,39}$/u

/** The whole of a bare title, if the text has the outline of a scheme, with a heading each for time and place. */
function nameByOutline(title: Block, later: readonly Block[]): ReturnType<typeof nameInTitle> {
  const { text } = title
  if (!BARE_TITLE.test(text) || markerLength(text) > 0 || TITLE.test(toSimplified(text))) return null
  const headings = later.flatMap((block) => (block.kind === 'heading' ? bodyOf(block).body : []))
  // Minutes have headings for the time and the place of their meeting too.
  const hasTime = headings.some((body) => body.startsWith('活动') && TIME_LABEL.test(`${body}：`))
  const isScheme = hasTime && headings.some((body) => PLACE.test(body))
  return isScheme ? { ...trimSpan(text, { start: 0, end: text.length }), isScheme: false } : null
}

/** Null unless the text is the plan of one event, and has a line for its time. */
export function schemeOf(all: readonly Block[]): Scheme | null {
  const blocks = all.slice(0, SCHEME_BLOCKS)
  const titled = blocks.find(({ level }) => level === 0)
  const title = titled ?? (blocks[0]?.kind === 'paragraph' ? blocks[0] : undefined)
  if (!title) return null
  const later = blocks.slice(blocks.indexOf(title) + 1)
  const name = (titled && nameInTitle(title.text)) ?? nameByOutline(title, later)
  if (!name) return null
  const lines = generalLines(later)
  const hasPlace = lines.some((line) => PLACE.test(bodyOf(line).body))
  const times = lines.filter((_, at) => givesTime(lines, at))
  const [line] = times
  if (line === undefined || !(name.isScheme || (hasPlace && times.length === 1))) return null
  const maxMonths = blocks.some(({ kind }) => kind === 'monthlyItem') ? 1 : MAX_EVENT_MONTHS
  if ((whenOf(timeOf(line))?.months.length ?? 0) > maxMonths) return null
  const others = lines.filter((one) => OTHER_TIME.test(bodyOf(one).body) && datesIn(one.text).length > 0)
  return {
    timeLine: line.id,
    event: {
      name: { start: name.start, end: name.end, block: title.id, text: title.text },
      owners: ownersIn(lines),
    },
    otherTimes: new Set(others.map(({ id }) => id)),
  }
}
