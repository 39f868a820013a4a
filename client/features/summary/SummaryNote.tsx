import type { Editor } from '@tiptap/core'
import { useEffect, useMemo } from 'react'
import type { Finding } from '../../../shared/plan/check.ts'
import type { SummaryRef } from '../../../shared/plan/summaryRef.ts'
import { currentFigures } from '../../../shared/summary/draft.ts'
import { cutoffOf } from '../../../shared/summary/period.ts'
import { formatDate } from '../../i18n/dates.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { summaryWords } from './messages.ts'
import { useProgress } from '../progress/useProgress.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { navigate } from '../../lib/router.ts'
import { useMe } from '../../ui/useMe.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { changedFigures } from './figureLinks.ts'

type Props = {
  summary: SummaryRef
  editor: Editor
  editable: boolean
  onFindings: (findings: readonly Finding[]) => void
}

/** Above a summary's text. Follows the plan's reports, and passes the figures that differ to the check. */
export default function SummaryNote({ summary, editor, editable, onFindings }: Props) {
  const me = useMe()
  const words = useMessages(summaryWords)
  const { viewReports } = useMessages(commonWords)
  const { kind, plan } = summary
  const { view, error } = useProgress(plan)
  const figures = useMemo(
    () => (view === undefined ? null : currentFigures(view.progress, kind)),
    [view, kind],
  )
  const cutoff = view && cutoffOf(view.progress.baseline, kind)
  const { doc } = editor.state
  useEffect(() => {
    if (figures === null) return undefined
    // Debounced, so that a long summary is not scanned at every keystroke.
    const timer = setTimeout(() => onFindings(changedFigures(doc, figures)), 150)
    return () => clearTimeout(timer)
  }, [doc, figures, onFindings])

  const redraft = async (): Promise<void> => {
    const { createSummary } = await import('./createSummary.ts')
    navigate(`/plan/${await createSummary(me, summary)}`)
  }

  if (!editable) return null
  if (error !== undefined) return <p className="plan-banner">{words.unchecked}</p>
  return (
    <div className="plan-banner small">
      <span>{words.hint}</span>
      {cutoff && <span>{words.cutoff(formatDate(cutoff, currentLanguage()))}</span>}
      <PageLink to={`/plan/${plan}/progress`}>{viewReports}</PageLink>
      <ConfirmButton
        action={words.redraft}
        title={words.redraft}
        body={words.redraftHint}
        onConfirm={redraft}
      />
    </div>
  )
}
