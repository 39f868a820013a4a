/** Undoes what copying did to a layout. A repair splits and joins lines, and keeps every character. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import { joinRecords } from '../items/records.ts'
import { joinLines, type SourceLine, type MarkedHeadings } from '../text/lines.ts'
import { joinTimeLines } from '../phrases/clock.ts'
import { joinCellLines } from './cellLines.ts'
import { joinClosedRows } from './closedRows.ts'
import { splitGluedMonths } from './gluedMonths.ts'
import { restoreLineBreaks } from './lostLineBreaks.ts'
import { joinTitleLines } from './titleLines.ts'
import { joinWrappedLines } from './wrappedLines.ts'

type Repair = {
  name: string
  apply: (lines: readonly SourceLine[], marked: MarkedHeadings) => readonly SourceLine[]
  example: string
}

/** Applied in this order. */
export const REPAIRS: readonly Repair[] = [
  {
    name: 'bullet on every line',
    apply: stripPageBullets,
    example:
      '- 一、目标\n- 办好食堂。\n- 二、措施\n- 走访职工。\n- 三、安排\n- 四月：棋赛\n- 五月：春游\n- 六月：总结',
  },
  {
    name: 'lost line breaks',
    apply: restoreLineBreaks,
    example: '一、目标 办好食堂。 二、措施 走访职工。 '.repeat(20),
  },
  {
    name: 'glued heading',
    apply: splitGluedHeadings,
    example: '（一）管好经费。定期公布。（二）办好小报。\n（三）关心病号。',
  },
  { name: 'title on several lines', apply: joinTitleLines, example: '关于举办教职工棋赛\n和书画展的通知' },
  { name: 'vertical text', apply: joinVerticalWords, example: '四\n月' },
  {
    name: 'rows closed by bars',
    apply: joinClosedRows,
    example: '时间 |\n事项 |\n|\n4月 |\n棋赛 |\n|\n5月 |\n春游 |\n|',
  },
  {
    name: 'cell per line',
    apply: joinCellLines,
    example: '序号\n时间\n内容\n1\n4月\n棋赛\n2\n5月\n春游\n3\n6月\n总结',
  },
  { name: 'labelled fields', apply: joinRecords, example: '时间：4月\n内容：棋赛\n时间：5月\n内容：春游' },
  { name: 'time below its task', apply: joinTimeLines, example: '1、晨跑\n7:00-7:30' },
  {
    name: 'wrapped sentence',
    apply: joinWrappedLines,
    example: '工会委员分头走访困难职工，做到每\n月一次。',
  },
  { name: 'glued month', apply: splitGluedMonths, example: '41、棋赛\n51、春游\n61、总结' },
]

const BULLET = /^([-–—•·●*])\s+(?=\S)/u
const MIN_BULLETS = 6
const MIN_BULLET_SHARE = 0.8
/** A real list has no numbered headings after its bullets. */
const MIN_BULLETED_HEADINGS = 2

/** Moves a bullet that copying put before nearly every line into the line's lead. */
function stripPageBullets(lines: readonly SourceLine[]): readonly SourceLine[] {
  const bullets = lines.map(({ text }) => BULLET.exec(text)?.[0] ?? '')
  const sign = bullets.find((bullet) => bullet !== '')?.[0]
  if (sign === undefined) return lines
  const hasSign = (bullet: string): boolean => bullet.startsWith(sign)
  const headings = lines.filter(({ text }, index) => {
    const bullet = bullets[index] ?? ''
    return hasSign(bullet) && (typedNumber(text.slice(bullet.length))?.level ?? 4) < 3
  })
  const count = bullets.filter(hasSign).length
  if (
    count < MIN_BULLETS ||
    count < MIN_BULLET_SHARE * lines.length ||
    headings.length < MIN_BULLETED_HEADINGS
  )
    return lines
  return lines.map((line, index) => {
    const bullet = bullets[index] ?? ''
    return hasSign(bullet)
      ? { ...line, lead: `${line.lead}${bullet}`, text: line.text.slice(bullet.length) }
      : line
  })
}

const NUMBER_AFTER_SENTENCE =
  /(?<=[。；;！!])(?=[一二三四五六七八九十]{1,3}、|[（(][一二三四五六七八九十]{1,3}[)）])/gu

/** The offset in a heading's line of the next heading number, unless a later line has that number; else -1. */
function gluedHeadingOffset(lines: readonly SourceLine[], index: number): number {
  const text = lines[index]?.text ?? ''
  const own = typedNumber(text)
  if (own === null || own.level > 2) return -1
  const isNext = (rest: string): boolean => {
    const number = typedNumber(rest)
    return number?.level === own.level && number.value === own.value + 1
  }
  const offset =
    [...text.matchAll(NUMBER_AFTER_SENTENCE)].find((match) => isNext(text.slice(match.index)))?.index ?? -1
  if (offset < 0) return -1
  for (let at = index + 1; at < lines.length; at++) {
    const later = lines[at]?.text ?? ''
    if ((typedNumber(later)?.level ?? 4) <= own.level) return isNext(later) ? -1 : offset
  }
  return offset
}

/** …并接受监督。（三）注重宣传。…: splits off a heading that was joined to the paragraph before it. */
function splitGluedHeadings(lines: readonly SourceLine[]): readonly SourceLine[] {
  return lines.flatMap((line, index) => {
    const offset = gluedHeadingOffset(lines, index)
    return offset < 0
      ? [line]
      : [
          { ...line, text: line.text.slice(0, offset) },
          { lead: '', text: line.text.slice(offset), sourceLine: -1 },
        ]
  })
}

const COLUMN_NAMES = new Set(['时间', '時間', '月份', '日期', '序号', '序號', '内容', '內容', '备注', '備註'])

/** 时 / 间, 一 / 月: joins a two-character word that a narrow table column wrote vertically. */
function joinVerticalWords(lines: readonly SourceLine[]): readonly SourceLine[] {
  if (!lines.some(({ text }) => text.length === 1)) return lines
  const result: SourceLine[] = []
  for (let at = 0; at < lines.length; at++) {
    const pair = lines.slice(at, at + 2)
    const [first = '', second = ''] = pair.map(({ text }) => text)
    const month = second === '月' && first.length === 1 ? numeralValue(first) : null
    if (first.length === 1 && (month !== null || COLUMN_NAMES.has(`${first}${second}`))) {
      result.push({ ...joinLines(pair), ...(month === null ? {} : { month }) })
      at += 1
    } else result.push(...pair.slice(0, 1))
  }
  return result
}
