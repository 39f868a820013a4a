import { useState } from 'react'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { awaitsReport } from '#shared/plugins/year/progress/rows.ts'
import { mayReport } from '#shared/record/progress.ts'
import { ResponseError } from '../../../api/errors.ts'
import type { Slots } from '../../types.ts'
import { AddGoalDialog } from '../progress/list/AddGoalDialog.tsx'
import { TrackingList } from '../progress/list/TrackingList.tsx'
import { Cards, type ProgressPart } from '../progress/page/Cards.tsx'
import { Ledger } from '../progress/page/Ledger.tsx'
import { isYearEnding } from '../progress/report/newReport.ts'
import { RepeatQuestions } from '../progress/report/RepeatNote.tsx'
import { ReportDialog } from '../progress/report/ReportDialog.tsx'
import { ReportList } from '../progress/report/ReportList.tsx'
import { findRow, type ReportTarget, type ViewProps } from '../progress/report/target.ts'
import { SyncNotes } from '../progress/SyncNotes.tsx'
import { useCurrentProgress } from '../progress/useProgress.ts'
import { dotted, useWords } from '../progress/useWords.ts'
import ScoreSheet from '../scores/ScoreSheet.tsx'
import { OutdatedNote } from '../../../features/status/OutdatedNote.tsx'
import { useMessages } from '../../../i18n/messages.ts'
import { refusals } from '../../../i18n/refusals.ts'
import { useFragment } from '../../../lib/router.ts'
import { Button } from '../../../ui/Button.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { lazyDialog } from '../../../ui/lazyDialog.tsx'
import { Loading } from '../../../ui/Loading.tsx'
import { PageLink } from '../../../ui/PageLink.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { useTabTitle } from '../../../ui/useTabTitle.ts'
import { PageMenu } from './PageMenu.tsx'
import '../progress/progress.css'

const SummaryDialog = lazyDialog(() => import('../summary/SummaryDialog.tsx'))

/** Without the text there is no stage bar, so the page offers the summary itself. */
type Shell = { lacksText: boolean }

const PARTS: readonly ProgressPart[] = ['work', 'goal', 'budget', 'scores', 'reports']

/** The fragment names a part of the page. #work=KEY and #goal=KEY also open the reports on that row. */
function Overview({ view, link, lacksText }: ViewProps & Shell & { link: URLSearchParams }) {
  const { words, terms } = useWords()
  const { role } = useMe()
  const refused = useMessages(refusals)
  const { progress, stage } = view
  const [part, setPart] = useState(PARTS.find((one) => link.has(one)) ?? 'work')
  const [target, setTarget] = useState<ReportTarget | null>(() => {
    const key = link.get('work') ?? link.get('goal') ?? ''
    return findRow(progress, key) ? { key } : null
  })
  const [summary, setSummary] = useState<SummaryKind | null>(null)
  const [isAddingGoal, setAddingGoal] = useState(false)
  const onAddGoal = (): void => setAddingGoal(true)
  const isReported =
    progress.counts.done > 0 && progress.rows.every((row) => row.goal !== null || !awaitsReport(row))
  const props = { view, onOpen: setTarget }
  return (
    <>
      <Cards progress={progress} current={part} onChoose={setPart} />
      <OutdatedNote journal={view.journal} />
      <SyncNotes view={view} />
      {part !== 'reports' && <RepeatQuestions view={view} repeats={progress.repeats} />}
      {progress.reports.some(({ invented }) => invented) && (
        <p className="note tone-neutral">{words.invented}</p>
      )}
      {view.isVoid && <p className="note tone-warn">{refused['plan-void']}</p>}
      {stage === 'closed' && <p className="note tone-neutral">{words.closed}</p>}
      {lacksText && isReported && isYearEnding(progress) && mayReport(role, stage) && (
        <p className="note tone-good row between nowrap progress-sent">
          {words.allReported}{' '}
          <Button variant="primary" onClick={() => setSummary('year-end')}>
            {words.writeSummary}
          </Button>
        </p>
      )}
      {(part === 'work' || part === 'goal') && (
        <TrackingList key={part} {...props} onlyGoals={part === 'goal'} onAddGoal={onAddGoal}>
          <PageMenu
            view={view}
            onReports={() => setPart('reports')}
            onAddGoal={onAddGoal}
            onSummary={setSummary}
          />
        </TrackingList>
      )}
      {part === 'budget' && <Ledger {...props} />}
      {part === 'scores' && <ScoreSheet view={view} />}
      {part === 'reports' && (
        <>
          <h2 className="spaced">{terms.sheet.reports}</h2>
          <ReportList {...props} reports={progress.reports} />
        </>
      )}
      {summary && (
        <SummaryDialog plan={progress.baseline.root} kind={summary} onClose={() => setSummary(null)} />
      )}
      {isAddingGoal && (
        <AddGoalDialog view={view} onAdded={() => setPart('goal')} onClose={() => setAddingGoal(false)} />
      )}
      {target && <ReportDialog view={view} target={target} onClose={() => setTarget(null)} />}
    </>
  )
}

/** 执行: an adopted plan's tracking list, spending, score sheet and reports. */
export default function ProgressPage(props: Slots['progressTab']) {
  const { words, terms } = useWords()
  const { view, error } = useCurrentProgress(props)
  const fragment = useFragment()
  useTabTitle(dotted(terms.sheet.work, view?.progress.baseline.title))
  return (
    <div className="page progress-page">
      {error instanceof ResponseError && error.code === 'not-found' ? (
        <div className="empty">
          <p>{words.notAdopted}</p>
          <PageLink className="secondary" to={`/plan/${props.plan}`}>
            {words.text}
          </PageLink>
        </div>
      ) : (
        <ErrorNote error={error} />
      )}
      {view ? (
        <Overview
          key={fragment}
          view={view}
          lacksText={props.lacksText}
          link={new URLSearchParams(fragment)}
        />
      ) : (
        error === undefined && <Loading className="soft" />
      )}
    </div>
  )
}
