/** Records: tasks written as labelled fields (活动名称：联欢会 / 时间：1月上旬 / 地点：礼堂). Each is one item. */
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { sectionKind } from '../front/sections.ts'
import { englishFigures } from '../goals/englishGoals.ts'
import { joinRanges, type SourceLine, type LineRange } from '../text/lines.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { datesIn } from '../phrases/dates.ts'
import { isDetailLine, isSigningDate } from '../phrases/details.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { type When, whenOf } from '../phrases/when.ts'
import { parseTime } from '../values/time.ts'

/** A `date` is a whole date under any other label. */
type Field = 'name' | 'content' | 'time' | 'date' | 'owner' | 'other'

const EVENT_NOUNS = words`活动 工作 会议 培训 比赛`
const WORK_NOUNS = [EVENT_NOUNS, words`项目 课程 讲座 任务`]
const TIME_QUALIFIERS = [EVENT_NOUNS, words`举办 实施 完成 计划 开展`]
const FIELD_LABELS: readonly [Field, RegExp][] = [
  [
    'name',
    withFlags('i', pattern`^(?:${WORK_NOUNS}?(?:名称|主题|项目)|活动|任务|event|activity|task|what)$`),
  ],
  ['content', pattern`^(?:主要|具体)?${WORK_NOUNS}?内容$`],
  [
    'time',
    withFlags(
      'i',
      pattern`^${TIME_QUALIFIERS}?(?:时间|日期|月份|时限)(?:安排|[及和与、]?地点)?$`,
      /^(?:dates?|when|time|due|deadline|duedate)$/u,
    ),
  ],
  [
    'owner',
    /^(?:负责|责任|牵头|承办|主办|组织)(?:人|者|方|单位|部门|学校|分会)?$|^(?:owner|lead|responsible|who)$/iu,
  ],
]
/** Any label, after an optional bullet and before its value. One of two characters is often spread: 时  间. */
const LABEL =
  /^(?:[-–—•·●■◆▪○※☆★*]\s*)?([\p{Script=Han}A-Za-z]{2,14}(?:[ -][A-Za-z]{1,12}){0,2}|\p{Script=Han}\s{1,8}\p{Script=Han})\s?[:：]\s*(?=\S)/u

const HEADING_ENDINGS = words`目的 时间 地点 要求 内容 安排 对象 项目 办法 人员 方案 计划`
/** 义务维修: an unlabelled line that can name a record, unlike the heading 活动目的. */
const BARE_NAME = pattern`^(?=[“"《「『]?\p{Script=Han})(?!.*[。；;：:，,!！?？])(?!.*${HEADING_ENDINGS}$).{2,60}$`
const ENGLISH_NAME = /^[A-Z][^:;!?\p{Script=Han}]{2,100}$/u
const isName = (text: string): boolean =>
  (BARE_NAME.test(toSimplified(text)) || (ENGLISH_NAME.test(text) && englishFigures(text).length === 0)) &&
  datesIn(text).length === 0
const withoutColon = (text: string): string => text.trim().replace(/\s?[:：]$/u, '')

/** The field that a line's label names, and its value. */
const fieldOf = memoize((line): { field: Field; value: string } | null => {
  const match = LABEL.exec(line)
  if (match === null) return null
  const [label, value] = [toSimplified(match[1] ?? ''), line.slice(match[0].length).trim()]
  const field = FIELD_LABELS.find(([, regex]) => regex.test(label.replace(/\s/gu, '')))?.[0]
  if (field !== undefined) return { field, value }
  // 三月份：… is a schedule's line.
  if (whenOf(label) !== null || datesIn(label).length > 0) return null
  return { field: /\p{L}/u.test(value) && parseTime(value)?.months?.length ? 'date' : 'other', value }
})

const NO_TIME: When = { months: [], part: null, recurrence: null }
/** A cheap test that most texts fail. */
const HAS_TIME_LABEL =
  /(?:[时時]\s{0,8}[间間限]|日\s{0,8}期|月份|dates?|when|time|due|deadline)(?:安排|[及和与與、]?地[点點])?\s?[:：]/iu
const FIELD_SEPARATOR = oneOf(
  /\n/u,
  // A bullet before the next label.
  /(?<!\s)\s+[-–—•·●■◆▪○]\s(?=[\p{Script=Han}]{2,10}\s?[:：])/u,
  // Spaces or punctuation before the next label.
  /(?<![-–—•·●■◆▪○※☆★*\s；;，,。])[ \u3000；;，,。]+(?=[\p{Script=Han}]{2,6}\s?[:：])/u,
)

export type TaskRecord = { task: string; when: When; owner: string | null }

/** Reads a text as a record; null unless it has a task and a time. */
export function taskRecordOf(text: string): TaskRecord | null {
  if (!HAS_TIME_LABEL.test(text) && !/\n[^\n:：]{2,40}[:：]/u.test(text)) return null
  const values = new Map<Field, string>()
  for (const line of text.split(FIELD_SEPARATOR)) {
    if (line.trim() === '') continue
    const labelled = fieldOf(line.trim())
    if (labelled !== null) {
      if (!values.has(labelled.field)) values.set(labelled.field, labelled.value)
    } else if (values.size === 0 && isName(withoutColon(line))) values.set('name', withoutColon(line))
    else if (values.size === 0 || !isDescription(line)) return null
  }
  const task = values.get('name') ?? values.get('content')
  const time = values.get('time') ?? values.get('date')
  if (task === undefined || time === undefined) return null
  return { task, when: whenOf(time) ?? NO_TIME, owner: values.get('owner') ?? null }
}

/** 各车间组队，单场淘汰。: an unlabelled sentence among a record's fields. */
const isDescription = (line: string): boolean =>
  /[。.，,；;!！]/u.test(line) && typedNumber(line) === null && datesIn(line).length === 0

/** 1、活动时间：3月5日: the time on a line that is labelled as one. */
export const labelledTime = memoize((line): When | null => {
  const labelled = fieldOf(line.replace(/^\d{1,2}\s?[、.．]?\s?(?=\p{Script=Han})/u, ''))
  return labelled?.field === 'time' ? whenOf(labelled.value) : null
})

/** 1、义务维修. */
function isNumberedName(lines: readonly SourceLine[], index: number): boolean {
  const text = lines[index]?.text ?? ''
  const number = typedNumber(text)
  return number !== null && number.level > 2 && isName(withoutColon(text.slice(number.text.length)))
}

/** Careers fair. Without a number it counts only among other records. */
const isEnglishName = (lines: readonly SourceLine[], index: number): boolean => {
  const text = lines[index]?.text ?? ''
  return (
    index > 0 &&
    ENGLISH_NAME.test(text) &&
    sectionKind(text) === 'measures' &&
    isName(text) &&
    (fieldOf(lines[index + 1]?.text ?? '') !== null || !text.endsWith('.'))
  )
}

/** One record with a labelled name may be the plan of a single event, whose labels are its headings. */
const MIN_RECORDS = 2

/** A record has at most this many lines in a row that are no fields of ours. */
const MAX_OTHER_LINES = 4
const MAX_LINES = 24

/** The end of the labelled lines that start at `from`, with any descriptions between them. */
function endOfFields(lines: readonly SourceLine[], from: number, hasName: boolean): number {
  const seen = new Set<Field>()
  let [end, known] = [from, from]
  for (let at = from; at < Math.min(lines.length, from + MAX_LINES) && at - known <= MAX_OTHER_LINES; at++) {
    const text = lines[at]?.text ?? ''
    const field = fieldOf(text)?.field
    if (field === undefined && (hasName || seen.size > 0) && isDescription(text)) continue
    // Date: and Time: are both given. Below a name, 主题： is a detail, but 活动名称： starts a record.
    const mayRepeat =
      field === 'other' || field === 'date' || /^time\b/iu.test(text) || (hasName && field === 'owner')
    const isNextName = field === 'name' && hasName && !/主[题題]|[项項]目\s?[:：]/u.test(text.slice(0, 8))
    if (field === undefined || isNextName || (!mayRepeat && seen.has(field))) break
    const isKnown = field !== 'other' || fieldsIn(text).length > 0
    if (!isKnown && !hasName && seen.size === 0 && !isDetailLine(text)) break
    seen.add(field)
    if (isKnown) known = at + 1
    if (isKnown || end === at) end = at + 1
  }
  return end
}

function recordRanges(lines: readonly SourceLine[]): LineRange[] {
  const ranges: LineRange[] = []
  for (let from = 0; from < lines.length; from++) {
    if (!lines.slice(from, from + 1 + MAX_OTHER_LINES).some(({ text }) => fieldOf(text))) continue
    const hasName = isNumberedName(lines, from) || isEnglishName(lines, from)
    const to = endOfFields(lines, from + Number(hasName), hasName)
    const text = lines
      .slice(from, to)
      .map((line) => line.text)
      .join('\n')
    if (to - from < 2 || taskRecordOf(text.slice(typedNumber(text)?.text.length ?? 0)) === null) continue
    // The last task, closing words and the signature are no record.
    if (
      ranges.length === 0 &&
      to === lines.length &&
      to - from > 2 &&
      isSigningDate(lines.at(-1)?.text ?? '')
    )
      break
    ranges.push({ from, to })
    from = to - 1
  }
  return ranges
}

/** Joins the lines of each record into one. */
export function joinRecords(lines: readonly SourceLine[]): readonly SourceLine[] {
  const ranges = recordRanges(lines)
  const isCertain = ranges.length >= MIN_RECORDS || ranges.some(({ from }) => isNumberedName(lines, from))
  return isCertain ? joinRanges(lines, ranges) : lines
}
