import type { Sources } from '#shared/documents/polish/sources.ts'
import type { UserId } from '#shared/plan/ids.ts'
import type { SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import { enteredFor } from '#shared/plugins/year/summary/factSheet.ts'
import { summarySourcesOf } from '#shared/plugins/year/summary/sources.ts'
import { watchProgress } from '../progress/watchProgress.ts'

export const watchSources = (
  user: UserId,
  { plan, kind }: SummaryRef,
  onChange: (sources: Sources | null) => void,
): (() => void) =>
  watchProgress(user, plan, ({ view }) => {
    if (view === undefined) return onChange(null)
    onChange(summarySourcesOf(enteredFor(view.progress, kind, view.journal.state.get().summaryAnswers[kind])))
  })
