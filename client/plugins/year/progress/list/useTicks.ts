import { useState } from 'react'
import { canTick, doneAsPlanned } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import { faultInReport, type ProgressEvent, ReportContent } from '#shared/record/progress/events.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { today } from '../../../../lib/dates.ts'
import { joinWords } from '../../../../lib/joinWords.ts'
import { useDraft } from '../../../../ui/useDraft.ts'
import { useMe } from '../../../../ui/useMe.ts'
import {
  type ReportChanges,
  type ReportDraft,
  reportContentOf,
  reportDraftOf,
  sendReport,
  shownSentence,
  typedReportWords,
} from '../report/draft.ts'
import { detailsKey, newReport, reportToEdit } from '../report/newReport.ts'
import type { ProgressView } from '../watchProgress.ts'
import { listWords } from './messages.ts'

type Typed = ReadonlyMap<string, ReportChanges>

const NOTHING_TYPED: Typed = new Map()

const TYPED = ['note', 'sentence', 'participants', 'honour', 'spent', 'value', 'outOf', 'rating'] as const
const isFilled = (draft: ReportChanges): boolean => TYPED.some((name) => (draft[name] ?? '') !== '')

/** The ticked rows, and the details that are being typed. */
export function useTicks(view: ProgressView) {
  const { progress, journal } = view
  const { lang } = progress.baseline
  const me = useMe()
  const { draftLabel } = useMessages(listWords)
  const rowsIn = (fields: Typed): ProgressRow[] => progress.rows.filter(({ key }) => fields.has(key))
  const kept = useDraft<Typed>(journal, {
    name: 'tracking list',
    label: draftLabel,
    initial: NOTHING_TYPED,
    words: (fields) =>
      rowsIn(fields)
        .flatMap((row) => {
          const words = typedReportWords(fields.get(row.key) ?? {})
          return words === '' ? [] : joinWords(row.title, words)
        })
        .join('\n'),
    basis: (fields) => rowsIn(fields).map(({ key, reports }) => [key, reports.map(reportContentOf)]),
  })
  const typed = kept.value
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set(typed.keys()))

  const select = (rows: readonly ProgressRow[], isOn: boolean): void =>
    setSelected((before) => {
      const next = new Set(before)
      for (const { key } of rows) next[isOn ? 'add' : 'delete'](key)
      return next
    })
  /** Null closes the rows' fields. It also works while the list unmounts. */
  const type = (rows: readonly ProgressRow[], change: ReportChanges | null): void =>
    kept.update((before) => {
      const next = new Map(before)
      for (const { key } of rows)
        if (change === null) next.delete(key)
        else next.set(key, { ...next.get(key), ...change })
      return next
    })

  /** The report that the row's open fields would send. */
  const draftFor = (row: ProgressRow): ReportDraft | undefined => {
    const changes = typed.get(row.key)
    if (changes === undefined) return undefined
    const report = reportToEdit(progress, row, me)
    const base = report ? reportDraftOf(row, report, lang) : newReport(progress, row, detailsKey(row))
    return { ...base, ...(canTick(row, today()) && { status: 'done' }), ...changes }
  }

  /** Marks open rows as done, with their details. Returns the events that undo it. */
  const tick = (rows: readonly ProgressRow[]): ProgressEvent[] => {
    const ticks = rows.map((row) => {
      const draft = draftFor(row)
      return { row, ...draft, sentence: draft && shownSentence(row, draft, lang) }
    })
    const ids = doneAsPlanned(progress, ticks, today()).map((event) => journal.propose(event))
    select(rows, false)
    type(rows, null)
    return ids.map((report) => ({ kind: 'report-withdrawn', report }))
  }
  /** Reports a goal's result, or adds the details to a row that is done already. */
  const saveDetails = (row: ProgressRow): void => {
    const [draft, report] = [draftFor(row), reportToEdit(progress, row, me)]
    const content = draft && { ...draft, sentence: shownSentence(row, draft, lang) }
    if (content && (report ? TYPED.some((name) => content[name] !== report[name]) : isFilled(content)))
      sendReport(view, row, draft, report?.id)
    type([row], null)
  }
  /** Whether something was typed, and makes a whole report. */
  const canSave = (row: ProgressRow): boolean => {
    const [draft, changes = {}] = [draftFor(row), typed.get(row.key)]
    if (!draft || !ReportContent.safeParse(draft).success || faultInReport(draft) !== null) return false
    if (!row.goal)
      return canTick(row, today())
        ? selected.has(row.key) && isFilled(changes)
        : Object.keys(changes).length > 0
    // A goal's sentence is worth keeping without its result, but half a result is not.
    const lacksUnits = (draft.counting ?? row.goal.measure) === 'units' && draft.outOf === undefined
    return isFilled(changes) && !(lacksUnits && draft.value !== undefined)
  }
  return { selected, typed, select, type, draftFor, canSave, tick, saveDetails }
}

export type Ticks = ReturnType<typeof useTicks>
