import { parseDate } from '#shared/plan/calendar/spans.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Month, Plan } from '#shared/plan/plan.ts'
import { formatGoal, formatPostponement } from '../progress/format.ts'
import { countWork, isCountedRow, type Progress } from '../progress/rollUp.ts'
import { isUnreported, type ProgressRow } from '../progress/rows.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import type { DraftNote } from '#shared/text/draftNotes.ts'
import { NODES } from '#shared/text/schema.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'
import { paragraphNodes, nodeJsonText } from './editNodes.ts'
import { hasPlainSchedule, insertItem, moveScheduleNode } from './schedule.ts'
import { NOTE_WORDS } from './words.ts'

export function resultNotes({ goals, state, baseline: { lang } }: Progress, isTerm: boolean): DraftNote[] {
  const { verdict, comma } = PROGRESS_WORDS[lang]
  const byBlock = Map.groupBy(
    goals.filter(({ key, removed }) => !removed && !state.added.has(key)),
    ({ block }) => block,
  )
  return [...byBlock].flatMap(([block, own]) =>
    own.map((goal): DraftNote => {
      // 还差 and 尚未 would read as if the goal were still open.
      const final = goal.verdict === 'short' ? { ...goal, verdict: 'not-met' as const } : goal
      const parts = [own.length > 1 && goal.metric, formatGoal(final, lang), verdict[final.verdict]]
      return {
        block,
        kind: 'result',
        quote: '',
        text: NOTE_WORDS[lang].lastYear(parts.filter(Boolean).join(comma), isTerm),
      }
    }),
  )
}

/** Work that nobody reported on may have been done. Hidden rows are left out, as on the progress page. */
const isUnfinished = ({ kind, origin, status }: ProgressRow): boolean =>
  kind !== 'goal' && origin !== 'removed' && !['done', 'cancelled', 'unreported'].includes(status)

export type Leftovers = { unfinished: number; unreported: number }

export const leftovers = ({ rows }: Progress): Leftovers => ({
  unfinished: rows.filter(isUnfinished).length,
  unreported: rows.filter((row) => isCountedRow(row) && isUnreported(row)).length,
})

function describe(row: ProgressRow, lang: Plan['lang']): string {
  const { status, comma, doneOf } = PROGRESS_WORDS[lang]
  const { occurrences, statusReport, kind } = row
  const [only] = occurrences
  const state =
    occurrences.length > 1 && kind !== 'standing'
      ? doneOf(countWork(occurrences).done, occurrences.length)
      : (only && occurrences.length === 1 && formatPostponement(only, lang)) || status[row.status]
  return [state, statusReport?.note].filter(Boolean).join(comma)
}

/** Ignores punctuation and what follows the task, such as its owner or cost. */
const taskKey = (text: string): string =>
  text.replace(/(?<=.)[，,（(](?:[经經][费費]|[负負][责責]|由).*|[\p{P}\s]/gu, '').toLowerCase()

const SIGNATURE_LINE =
  /^\s*$|^[^，,。；;、]{0,30}(?:[会會校学學司园園院厂廠局处處月日\d]|committee|union)\s*$/iu

/** Adds a section above the signature, unless it is empty. */
export function addSection(
  nodes: NodeJson[],
  name: string,
  section: readonly NodeJson[],
  newId: () => BlockId,
): void {
  if (section.length === 0) return
  const end = nodes.findLastIndex(
    (node) => node.type !== NODES.paragraph || !SIGNATURE_LINE.test(nodeJsonText(node)),
  )
  const content = [{ type: 'text', text: name }]
  nodes.splice(end + 1, 0, { type: NODES.heading, attrs: { id: newId(), level: 1 }, content }, ...section)
}

/**
 * Planned work is in the copied text already, so it gets a note, and moves if it was postponed into the new plan's period.
 * Work that reports added is inserted into `nodes`.
 */
export function carryOver(
  nodes: NodeJson[],
  { rows, baseline }: Progress,
  start: Month,
  years: number,
  newId: () => BlockId,
): DraftNote[] {
  const { lang, span } = baseline
  const words = NOTE_WORDS[lang]
  const notes: DraftNote[] = []
  const note = (block: BlockId, status: string): void => {
    notes.push({
      block,
      kind: 'unfinished',
      quote: '',
      text: words.unfinished(status, !Number.isInteger(years)),
    })
  }
  // A term's plan does not reach the months between it and next year's.
  const postponedMonth = ({ occurrences }: ProgressRow): Month | null => {
    const due = occurrences.length === 1 ? (occurrences[0]?.due ?? null) : null
    if (due === null || due <= span.last) return null
    const month = parseDate(due).month - 12 * years
    const isInPeriod = month >= parseDate(span.first).month && month <= parseDate(span.last).month
    return isInPeriod ? Number(due.slice(5, 7)) : null
  }

  const unfinished = rows.filter(isUnfinished)
  for (const row of unfinished) {
    const { block, item } = row
    if (block === null) continue
    note(block, describe(row, lang))
    const month = postponedMonth(row)
    // A month in the item's own words, or a correction, would contradict its new place.
    if (item === null || month === null || item.festival !== null || item.fixed.includes('months')) continue
    const node = nodes.find(({ attrs }) => attrs?.['id'] === item.block)
    if (node && !nodeJsonText(node).includes('月')) moveScheduleNode(nodes, node, month, start)
  }

  const known = new Map(paragraphNodes(nodes).map(({ node, block }) => [taskKey(nodeJsonText(node)), block]))
  const isPlain = hasPlainSchedule(nodes)
  const section: NodeJson[] = []
  for (const added of unfinished.filter(({ block }) => block === null)) {
    const existing = known.get(taskKey(added.title))
    const id = existing ?? newId()
    if (!notes.some(({ block }) => block === id)) note(id, describe(added, lang))
    if (existing !== undefined) continue
    known.set(taskKey(added.title), id)
    const item = { type: NODES.monthlyItem, attrs: { id }, content: [{ type: 'text', text: added.title }] }
    insertItem(isPlain ? nodes : section, item, postponedMonth(added) ?? start, start)
  }
  addSection(nodes, words.carriedHeading, section, newId)
  return notes
}
