import { useState } from 'react'
import type { PlanId } from '../../../shared/plan/ids.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { OutdatedNote } from '../../features/status/OutdatedNote.tsx'
import { ReportDialog } from '../../features/progress/report/ReportDialog.tsx'
import type { Target, ViewProps } from '../../features/progress/report/target.ts'
import { SyncNotes } from '../../features/progress/SyncNotes.tsx'
import { useProgress } from '../../features/progress/useProgress.ts'
import { dotted, useWords } from '../../features/progress/useWords.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { DraftYear } from '../../features/year/DraftYear.tsx'
import { YearView } from '../../features/year/YearView.tsx'
import '../../features/progress/progress.css'
import '../../features/year/year.css'

function AdoptedYear({ view }: ViewProps) {
  const { terms } = useWords()
  const common = useMessages(commonWords)
  const [target, setTarget] = useState<Target | null>(null)
  const { done, total } = view.progress.counts
  return (
    <YearView
      progress={view.progress}
      roster={view.roster}
      subtitle={dotted(common.stage[view.stage], total > 0 && terms.doneOf(done, total))}
      isTracked
      onOpen={({ work, goal }) => setTarget({ work: work?.key, goal: goal?.key })}
    >
      <OutdatedNote journal={view.journal} />
      <SyncNotes view={view} />
      {target && <ReportDialog view={view} target={target} onClose={() => setTarget(null)} />}
    </YearView>
  )
}

/** 年历: a plan's months on one page. */
export default function YearPage({ plan }: { plan: PlanId }) {
  const { words, terms } = useWords()
  const common = useMessages(commonWords)
  const { view, error } = useProgress(plan)
  const { root, current } = view?.progress.baseline ?? {}
  // An amendment that is not in force shows its own text.
  const isTracked = view !== undefined && (plan === root || plan === current)
  const isLoading = view === undefined && error === undefined
  return (
    <>
      <header className="app-header progress-header">
        <strong>{common.yearView}</strong>
        <span className="push" />
        <PageLink to="/">{common.home}</PageLink>
        <PageLink to={`/plan/${isTracked ? current : plan}`}>{words.text}</PageLink>
        {view && <PageLink to={`/plan/${plan}/progress`}>{terms.sheet.work}</PageLink>}
      </header>
      <main className="page year-page">
        {isTracked && <AdoptedYear view={view} />}
        {isLoading && <p className="soft">{common.loading}</p>}
        {!isTracked && !isLoading && <DraftYear plan={plan} />}
      </main>
    </>
  )
}
