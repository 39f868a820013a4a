import { useState } from 'react'
import { OutdatedNote } from '../../../features/status/OutdatedNote.tsx'
import type { Slots } from '../../types.ts'
import { ReportDialog } from '../progress/report/ReportDialog.tsx'
import type { ReportTarget, ViewProps } from '../progress/report/target.ts'
import { SyncNotes } from '../progress/SyncNotes.tsx'
import { useCurrentProgress } from '../progress/useProgress.ts'
import { useWords } from '../progress/useWords.ts'
import { Loading } from '../../../ui/Loading.tsx'
import { DraftYear } from '../view/DraftYear.tsx'
import { YearView } from '../view/YearView.tsx'
import '../progress/progress.css'
import '../view/year.css'

function AdoptedYear({ view }: ViewProps) {
  const { terms } = useWords()
  const [target, setTarget] = useState<ReportTarget | null>(null)
  const { done, total } = view.progress.counts
  return (
    <YearView
      progress={view.progress}
      roster={view.roster}
      stage={view.stage}
      subtitle={total > 0 ? terms.doneOf(done, total) : ''}
      isTracked
      onOpen={(key) => setTarget({ key })}
    >
      <OutdatedNote journal={view.journal} />
      <SyncNotes view={view} />
      {target && <ReportDialog view={view} target={target} onClose={() => setTarget(null)} />}
    </YearView>
  )
}

/** 年历 at full width, to filter, print and subscribe to. */
export default function YearPage({ plan, withSession, onCurrent }: Slots['yearTab']) {
  const { view, error } = useCurrentProgress({ plan, onCurrent })
  const { root, current } = view?.progress.baseline ?? {}
  // An amendment that is not in force shows its own text.
  const isTracked = view !== undefined && (plan === root || plan === current)
  const isLoading = view === undefined && error === undefined
  return (
    <div className="page year-page">
      {isTracked ? (
        <AdoptedYear view={view} />
      ) : isLoading ? (
        <Loading className="soft" />
      ) : (
        withSession(DraftYear)
      )}
    </div>
  )
}
