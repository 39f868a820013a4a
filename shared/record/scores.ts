import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { checkWriter, mayScore } from './progress.ts'
import { type RowEdits, SheetEvent } from './progress/scoreEvents.ts'
import type { PlanState, Proposal, Subject } from './subject.ts'
import { isAdopted } from './visibility.ts'

/** A row is edited by those who may set its points. */
const checkEditor = (state: PlanState, event: Proposal, row = ''): RefusalCode | null =>
  checkWriter(state, event, mayScore(event.role, 'points', state.progress.scores.get(row)))

/** The rows, reasons and evidence of a score sheet. Its state is `progress.sheet`, beside the scores. */
export const scores: Subject<null, typeof SheetEvent> = {
  schema: SheetEvent,
  initial: null,
  kinds: {
    'criterion-added': {
      decide: (state, event) =>
        checkEditor(state, event) ??
        (event.body.text ? null : { field: 'body.text', reason: 'A new criterion needs a text' }),
      erasable: { text: ['text', 'group'] },
    },
    'criterion-changed': {
      decide: (state, event) => checkEditor(state, event, event.body.row),
      erasable: { text: ['text', 'group'], versionOf: (body) => body.row },
    },
    'score-explained': {
      decide(state, event) {
        const { row, reviewReason, reports = [] } = event.body
        const refusal =
          reviewReason === undefined ? checkWriter(state, event) : checkEditor(state, event, row)
        return refusal ?? (reports.every((id) => state.progress.reports.has(id)) ? null : 'not-found')
      },
      erasable: {
        text: ['reason', 'reviewReason'],
        files: 'files',
        versionOf: (body) => `score ${body.row}`,
      },
    },
    'review-explained': {
      serverOnly: true,
      decide: ({ stage }) => (isAdopted(stage) ? null : 'not-allowed'),
      erasable: { text: ['reasons.*.reason'] },
    },
  },
  reduce({ progress: { sheet } }, { id, body }) {
    const edit = (row: string, fields: { [Name in keyof RowEdits]: RowEdits[Name] | undefined }): void => {
      const named = Object.entries(fields).filter(([, value]) => value !== undefined)
      sheet.set(row, { ...sheet.get(row), ...Object.fromEntries(named) })
    }
    switch (body?.kind) {
      case 'criterion-added':
        edit(id, { added: { text: body.text ?? '', points: body.points }, group: body.group })
        break
      case 'criterion-changed':
        edit(body.row, { text: body.text, group: body.group, removed: body.removed })
        break
      case 'score-explained': {
        const { row, reason, reviewReason, files, reports } = body
        edit(row, { reason, copiedReason: reviewReason, files, reports })
        break
      }
      case 'review-explained':
        for (const { row, reason = '' } of body.reasons) edit(row, { reviewReason: reason })
    }
  },
}
