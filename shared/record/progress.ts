import type { EventId, UserId } from '../plan/ids.ts'
import { isConsistent, ProgressEvent, type ScoreColumn } from '../progress/events.ts'
import type { ProgressState, Report, ScoreCells } from '../progress/state.ts'
import type { RefusalCode } from '../wire/refusals.ts'
import type { Role, Stage } from './roles.ts'
import type { PlanState, Proposal, Subject } from './subject.ts'
import { isAdopted } from './visibility.ts'

export const isYearOpen = (stage: Stage): boolean => stage === 'adopted' || stage === 'in-force'

export const mayReport = (role: Role, stage: Stage): boolean =>
  (role === 'chair' || role === 'member') && isYearOpen(stage)

export const mayCorrect = (user: UserId, role: Role, report: Report): boolean =>
  role === 'chair' || report.author === user

/** The chair sets points and copies a review from paper, but cannot change what the reviewer entered. */
export const mayScore = (role: Role, column: ScoreColumn, cells?: ScoreCells): boolean =>
  column === 'self' || (role === 'chair' && cells?.reviewer === undefined)

function checkWriter({ stage }: PlanState, { role }: Proposal, isAllowed = true): RefusalCode | null {
  if (stage === 'closed') return 'year-closed'
  return mayReport(role, stage) && isAllowed ? null : 'not-allowed'
}

function checkCorrection(state: PlanState, event: Proposal, id: EventId): RefusalCode | null {
  const report = state.progress.reports.get(id)
  if (report === undefined) return 'not-found'
  const refusal = checkWriter(state, event, mayCorrect(event.author, event.role, report))
  return refusal ?? (report.withdrawn ? 'conflict' : null)
}

/** Reports, scores and the last two stages. See docs/use/year.md. */
export const progress: Subject<ProgressState, typeof ProgressEvent> = {
  schema: ProgressEvent,
  initial: { reports: new Map(), scores: new Map(), budget: null },
  kinds: {
    'progress-reported': {
      decide: (state, event) =>
        checkWriter(state, event) ?? (isConsistent(event.body.content) ? null : 'malformed'),
    },
    'report-corrected': {
      decide(state, event) {
        const { report, content } = event.body
        // Later reports may refer to the work that this one added.
        const keepsWork = !state.progress.reports.get(report)?.adds === !content.adds
        return (
          checkCorrection(state, event, report) ?? (isConsistent(content) && keepsWork ? null : 'malformed')
        )
      },
    },
    'report-withdrawn': { decide: (state, event) => checkCorrection(state, event, event.body.report) },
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
    switch (body?.kind) {
      case 'progress-reported':
        state.progress.reports.set(id, { id, author, at, ...body.content })
        break
      case 'report-corrected':
      case 'report-withdrawn': {
        const old = state.progress.reports.get(body.report)
        if (old === undefined || old.withdrawn) break
        const content = 'content' in body ? body.content : { ...old, withdrawn: true as const }
        state.progress.reports.set(old.id, {
          ...content,
          id: old.id,
          author: old.author,
          at,
          correctedBy: author,
        })
        break
      }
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
    }
  },
}
