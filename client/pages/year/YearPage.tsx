import { type ReactNode, useState } from 'react'
import { OutdatedNote } from '../../features/status/OutdatedNote.tsx'
import { ReportDialog } from '../../features/progress/report/ReportDialog.tsx'
import type { Target, ViewProps } from '../../features/progress/report/target.ts'
import { SyncNotes } from '../../features/progress/SyncNotes.tsx'
import { type ShellProps, useCurrentProgress } from '../../features/progress/useProgress.ts'
import { useWords } from '../../features/progress/useWords.ts'
import { Loading } from '../../ui/Loading.tsx'
import { YearView } from '../../features/year/YearView.tsx'
import '../../features/progress/progress.css'
import '../../features/year/year.css'

function AdoptedYear({ view }: ViewProps) {
  const { terms } = useWords()
  const [target, setTarget] = useState<Target | null>(null)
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

type Props = ShellProps & {
  /** Shown until the plan is in force. */
  draft: ReactNode
}

/** 年历 at full width, to filter, print and subscribe to. */
export function YearPage({ plan, draft, onCurrent }: Props) {
  const { view, error } = useCurrentProgress({ plan, onCurrent })
  const { root, current } = view?.progress.baseline ?? {}
  // An amendment that is not in force shows its own text.
  const isTracked = view !== undefined && (plan === root || plan === current)
  const isLoading = view === undefined && error === undefined
  return (
    <div className="page year-page">
      {isTracked ? <AdoptedYear view={view} /> : isLoading ? <Loading className="soft" /> : draft}
    </div>
  )
}
