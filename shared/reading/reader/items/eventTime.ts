import type { Block } from '#shared/plan/blocks/block.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { isTimeHeading, headingNamesWork } from '../front/sections.ts'
import { type When, whenOf } from '../phrases/when.ts'
import { labelledTime } from './records.ts'

/** A heading's reading depends on this many blocks below it. */
export const EVENT_LINES = 8
const MAX_TIME_LINE = 40

const timeAlone = memoize((text) => (/[，,；;]/u.test(text) ? null : whenOf(text)))
const unnumbered = (text: string): string => text.slice(typedNumber(text)?.text.length)

/** 活动目的： below 登山: a deeper heading that names no work of its own. */
export const isPartOfEvent = ({ level = 0, text }: Block, eventLevel: number): boolean =>
  eventLevel > 0 && level > eventLevel && !headingNamesWork(text)

/** `line` is the first line that gives it. */
type EventTime = When & { line: string }

/** 二、趣味运动会 / 时间：4月12日, or / 2、比赛时间 / 4月12日: the time of the work that a heading names. */
export function eventTime(blocks: readonly Block[], index: number): EventTime | null {
  const [heading, ...below] = blocks.slice(index, index + 1 + EVENT_LINES)
  if (!heading?.level || !headingNamesWork(heading.text)) return null
  const times: EventTime[] = []
  let isInPoint = false
  for (const [at, block] of below.entries()) {
    const { kind, text } = block
    if (kind === 'heading' ? !isPartOfEvent(block, heading.level) : kind !== 'paragraph') break
    const isShort = kind === 'paragraph' && text.length <= MAX_TIME_LINE
    // Below a numbered point, a labelled time is that point's.
    const labelled = isShort && (!isInPoint || typedNumber(text) !== null) ? labelledTime(text) : null
    const time = isShort && isTimeHeading(unnumbered(below[at - 1]?.text ?? '')) ? timeAlone(text) : labelled
    if (time?.months.length) times.push({ ...time, line: text })
    isInPoint ||= typedNumber(text) !== null
  }
  return times[0] ? { ...times[0], months: [...new Set(times.flatMap(({ months }) => months))] } : null
}
