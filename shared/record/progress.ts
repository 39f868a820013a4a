import { EventId, type UserId } from '#shared/plan/ids.ts'
import type { RefusalCode, Rejection } from '#shared/plan/validation/refusals.ts'
import { faultInReport, ProgressEvent, type ScoreColumn, type DateSpan } from './progress/events.ts'
import { mergeTarget } from './progress/merges.ts'
import type { ProgressState, Report, RowChange, ScoreCells } from './progress/state.ts'
import type { Role, Stage } from './roles.ts'
import type { SubjectEventBody, PlanState, Proposal, Subject } from './subject.ts'
import { isAdopted } from './visibility.ts'

export const isYearOpen = (stage: Stage): boolean => stage === 'adopted' || stage === 'in-force'

export const mayReport = (role: Role, stage: Stage): boolean =>
  (role === 'chair' || role === 'member') && isYearOpen(stage)

export const mayCorrect = (user: UserId, role: Role, report: Report): boolean =>
  role === 'chair' || report.author === user

/** The chair sets points and copies a review from paper, but cannot change what the reviewer entered. */
export const mayScore = (role: Role, column: ScoreColumn, cells?: ScoreCells): boolean =>
  column === 'self' || (role === 'chair' && cells?.reviewer === undefined)

export function checkWriter({ stage }: PlanState, { role }: Proposal, isAllowed = true): RefusalCode | null {
  if (stage === 'closed') return 'year-closed'
  return mayReport(role, stage) && isAllowed ? null : 'not-allowed'
}

/** Each ticked row gets a report with an id of its own, so that it can be corrected alone. */
const tickId = (event: EventId, index: number): EventId =>
  EventId.parse(`T${index.toString(36).padStart(2, '0')}${event.slice(3)}`)

/** A report, or the reports of a `work-ticked` event. */
function reportsOf({ reports }: ProgressState, id: EventId): Report[] {
  const single = reports.get(id)
  return single ? [single] : [...reports.values()].filter(({ batch }) => batch === id)
}

function checkCorrection(state: PlanState, event: Proposal, report: Report | undefined): RefusalCode | null {
  if (report === undefined) return 'not-found'
  const refusal = checkWriter(state, event, mayCorrect(event.author, event.role, report))
  return refusal ?? (report.withdrawn ? 'conflict' : null)
}

const checkSpan = (
  state: PlanState,
  event: Proposal<SubjectEventBody & { span: DateSpan | null }>,
): Rejection | null => {
  const { span } = event.body
  const isReversed = span !== null && span.first > span.last
  return (
    checkWriter(state, event) ??
    (isReversed ? { field: 'body.span.last', reason: 'Cannot be before `first`' } : null)
  )
}

/** A corrected report has only the time of its correction, and keeps its place. */
const arrivedAfter = ({ firstAt, at, correctedBy }: Report, time: number): boolean =>
  (firstAt ?? (correctedBy === undefined ? at : null) ?? time) > time

const REPORT_FIELDS = {
  text: ['content.note', 'content.sentence', 'content.honour', 'content.adds.title'],
  files: 'content.files',
}

/** The tracking list, reports, scores and the last two stages. See docs/develop/rules.md. */
export const progress: Subject<ProgressState, typeof ProgressEvent> = {
  schema: ProgressEvent,
  initial: {
    changes: new Map(),
    added: new Map(),
    reports: new Map(),
    scores: new Map(),
    sheet: new Map(),
    budget: null,
  },
  kinds: {
    'row-added': { decide: checkSpan, erasable: { text: ['title', 'goal.unit'] } },
    'row-retimed': { decide: checkSpan },
    'row-renamed': {
      decide: (state, event) => checkWriter(state, event),
      erasable: { text: ['title'], versionOf: (body) => `title ${body.row}` },
    },
    'row-hidden': { decide: (state, event) => checkWriter(state, event) },
    'goal-counted': { decide: (state, event) => checkWriter(state, event) },
    'row-merged': {
      decide(state, event) {
        const { row, into } = event.body
        const isCircular = into !== null && mergeTarget(state.progress.changes, into, row) === row
        return checkWriter(state, event) ?? (isCircular ? 'conflict' : null)
      },
    },
    'progress-reported': {
      decide: (state, event) => checkWriter(state, event) ?? faultInReport(event.body.content),
      erasable: REPORT_FIELDS,
    },
    'work-ticked': { decide: (state, event) => checkWriter(state, event) },
    'report-corrected': {
      decide(state, event) {
        const { report, content } = event.body
        // Later reports may refer to the work that this one added.
        const keepsWork = !state.progress.reports.get(report)?.adds === !content.adds
        return (
          checkCorrection(state, event, state.progress.reports.get(report)) ??
          faultInReport(content) ??
          (keepsWork ? null : { field: 'body.content.adds', reason: 'A correction cannot add or drop it' })
        )
      },
      erasable: { ...REPORT_FIELDS, versionOf: (body) => body.report },
    },
    'report-withdrawn': {
      decide: (state, event) =>
        checkCorrection(state, event, reportsOf(state.progress, event.body.report)[0]),
    },
    'budget-set': { decide: (state, event) => checkWriter(state, event, event.role === 'chair') },
    'score-entered': {
      decide(state, event) {
        const { row, column } = event.body
        return checkWriter(state, event, mayScore(event.role, column, state.progress.scores.get(row)))
      },
    },
    // A review often follows the summary, so a closed year accepts it.
    'scores-reviewed': { serverOnly: true, decide: ({ stage }) => (isAdopted(stage) ? null : 'not-allowed') },
    'year-started': { serverOnly: true, decide: ({ stage }) => (stage === 'adopted' ? null : 'not-allowed') },
    'year-closed': { serverOnly: true, decide: ({ stage }) => (isYearOpen(stage) ? null : 'not-allowed') },
  },
  reduce(state, { id, author, at, body }) {
    const setCells = (row: string, cells: ScoreCells): void =>
      void state.progress.scores.set(row, { ...state.progress.scores.get(row), ...cells })
    const change = (row: string, fields: RowChange): void =>
      void state.progress.changes.set(row, { ...state.progress.changes.get(row), ...fields })
    // A chosen id must not replace someone's ticked row.
    const add = (report: Report, firstAt?: number): void => {
      const { reports } = state.progress
      if (reports.has(report.id)) return
      reports.set(report.id, firstAt === undefined ? report : { ...report, firstAt })
      if (firstAt === undefined) return
      // The order decides which figure of a day is the latest, and devices reconnect in any order.
      for (const later of [...reports.values()].filter((one) => arrivedAfter(one, firstAt))) {
        reports.delete(later.id)
        reports.set(later.id, later)
      }
    }
    switch (body?.kind) {
      case 'row-added': {
        const { title, section, span, unplanned, goal } = body
        state.progress.added.set(id, { title, section, span, unplanned, goal, author })
        break
      }
      case 'row-renamed':
        change(body.row, { title: body.title })
        break
      case 'row-hidden':
        change(body.row, { hidden: body.hidden })
        break
      case 'row-retimed':
        change(body.row, { span: body.span, retimedAt: at })
        break
      case 'goal-counted':
        change(body.row, { counting: body.counting })
        break
      case 'row-merged':
        // An unsent merge may meet the opposite one from another device.
        if (body.into === null || mergeTarget(state.progress.changes, body.into, body.row) !== body.row)
          change(body.row, { into: body.into })
        break
      case 'progress-reported':
        add({ id, author, at, ...body.content }, body.firstAt)
        break
      case 'work-ticked':
        for (const [index, tick] of body.done.entries())
          add(
            { ...tick, id: tickId(id, index), author, at, status: 'done', asPlanned: true, batch: id },
            body.firstAt,
          )
        break
      case 'report-corrected':
      case 'report-withdrawn':
        for (const old of reportsOf(state.progress, body.report)) {
          if (old.withdrawn) continue
          const content = 'content' in body ? body.content : { ...old, withdrawn: true as const }
          state.progress.reports.set(old.id, {
            ...content,
            id: old.id,
            author: old.author,
            at,
            correctedBy: author,
            ...(old.firstAt !== undefined && { firstAt: old.firstAt }),
          })
        }
        break
      case 'budget-set':
        state.progress.budget = body.amount
        break
      case 'score-entered':
        setCells(body.row, { [body.column]: body.value })
        break
      case 'scores-reviewed':
        for (const { row, value } of body.scores)
          setCells(row, { review: value, reviewer: value === null ? undefined : body.reviewer })
        break
      case 'year-started':
        state.stage = 'in-force'
        break
      case 'year-closed':
        state.stage = 'closed'
        state.progress.closed = { event: id, reading: body.reading, addsRepeats: body.addsRepeats }
        break
      case 'year-reopened':
        state.progress.closed = undefined
    }
  },
}
