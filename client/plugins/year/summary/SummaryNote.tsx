import { useEffect, useMemo, useState } from 'react'
import { reportChecker } from '#shared/plugins/year/summary/reportFindings.ts'
import { mayReport } from '#shared/record/progress.ts'
import { enteredFor } from '#shared/plugins/year/summary/factSheet.ts'
import { useTypedPlan } from '../../../editor/readings/planStore.ts'
import { reportWords } from '../../../features/check/reportMessages.ts'
import { commonWords } from '../../../i18n/common.ts'
import { formatScreenDate } from '../../../i18n/dates.ts'
import { currentLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { navigate } from '../../../lib/router.ts'
import { Button } from '../../../ui/Button.tsx'
import { lazyDialog } from '../../../ui/lazyDialog.tsx'
import { PageLink } from '../../../ui/PageLink.tsx'
import { useMe } from '../../../ui/useMe.ts'
import type { Slots } from '../../types.ts'
import { useProgress } from '../progress/useProgress.ts'
import { summaryWords } from './messages.ts'

const SummaryDialog = lazyDialog(() => import('./SummaryDialog.tsx'))

/** Above a summary's text. Compares it with the plan's reports, and passes the findings to the check. */
export default function SummaryNote({
  session,
  summary: { kind, plan },
  editor,
  editable,
  onFindings,
}: Slots['summaryNotes']) {
  const { role } = useMe()
  const words = useMessages(summaryWords)
  const { doubts: toConfirm } = useMessages(reportWords)
  const { viewReports } = useMessages(commonWords)
  const { view, error } = useProgress(plan)
  const typed = useTypedPlan(editor)
  const [isDrafting, setDrafting] = useState(false)
  const reports = useMemo(() => {
    if (view === undefined) return null
    const entered = enteredFor(view.progress, kind, view.journal.state.get().summaryAnswers[kind])
    return { cutoff: entered.context.cutoff, check: reportChecker(entered) }
  }, [view, kind])
  const findings = useMemo(
    () => (reports && typed ? reports.check(session.doc, typed.blocks) : []),
    [reports, typed, session],
  )
  useEffect(() => onFindings(findings), [findings, onFindings])

  if (!editable) return null
  const late = findings.find((one) => one.kind === 'reported-later')?.lines.length ?? 0
  const doubts = findings.filter((one) => one.kind === 'to-confirm').length
  const news = [late > 0 && words.late(late), doubts > 0 && toConfirm(doubts)].filter(Boolean).join('')
  return (
    <div className="plan-banner small">
      <span role="status">{error === undefined ? news || words.hint : words.unchecked}</span>
      {reports?.cutoff && <span>{words.cutoff(formatScreenDate(reports.cutoff, currentLanguage()))}</span>}
      {news ? (
        <Button small onClick={() => navigate('?panel=check', { replace: true })}>
          {words.show}
        </Button>
      ) : (
        <PageLink to={`/plan/${plan}/progress`}>{viewReports}</PageLink>
      )}
      {view && mayReport(role, view.stage) && (
        <Button small variant="quiet" onClick={() => setDrafting(true)}>
          {words.another}
        </Button>
      )}
      {isDrafting && <SummaryDialog plan={plan} kind={kind} isAnother onClose={() => setDrafting(false)} />}
    </div>
  )
}
