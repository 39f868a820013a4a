/** The meeting that a plan's head names and dates is the one that drew it up, and no work of the plan. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { startsWithListMarker } from './routine.ts'
import { INTENTION } from './tense.ts'
import { isAction } from './workWords.ts'
import { toSimplified } from '../text/toSimplified.ts'

const MAX_HEAD = 6
const MAX_LINE = 100
const MEETING = /\b(?:meeting|AGM)\b|会议|[员大代委]会/iu
const STILL_TO_COME = /\b(?:next|will|hold)\b|下次/iu
/** A line that dates a document states its year, or says that it was drawn up: 1月17日会议研究制定. */
const DATES_DOCUMENT = /\d{4}|(?:制[定订]|通过)[)）]?$/u

const isHeadLine = ({ kind, level, text }: Block): boolean =>
  level === 0 || (kind === 'paragraph' && text.length <= MAX_LINE && !startsWithListMarker(text))

/** The first item, if it is such a meeting: the only date above the plan's body, and before all of its work. */
export function drawnUpAt([first, ...work]: readonly MonthlyItem[], blocks: readonly Block[]): MonthlyItem[] {
  const opening = blocks.slice(0, MAX_HEAD + 1)
  const at = opening.findIndex(({ id }) => id === first?.block)
  if (first === undefined || at < 0 || !opening.slice(0, at + 1).every(isHeadLine)) return []
  const [text, next] = [toSimplified(opening[at]?.text ?? ''), blocks[at + 1]]
  const isPlanned = isAction(text) || INTENTION.test(text) || STILL_TO_COME.test(text)
  if (next === undefined || isPlanned || !MEETING.test(text) || !DATES_DOCUMENT.test(text)) return []
  // In a list of dates without numbers, it is the first entry.
  const startsList = next.id === work[0]?.block && isHeadLine(next) && !/\n\s*\n/u.test(next.lead ?? '')
  const isFirst = work.every(({ to }) => to === undefined || (first.from ?? '') <= to)
  return isFirst && !startsList ? [first] : []
}
