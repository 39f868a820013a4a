import { useEffect, useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { mayReport } from '#shared/record/progress.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { draftSummary } from '#shared/plugins/year/summary/draft.ts'
import { call } from '../../../api/call.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { today } from '../../../lib/dates.ts'
import { navigate } from '../../../lib/router.ts'
import { withTimeout } from '../../../lib/withTimeout.ts'
import { createPlan } from '../../../sync/plans/createPlan.ts'
import { Dialog } from '../../../ui/Dialog.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { useProgress } from '../progress/useProgress.ts'
import { summaryWords } from './messages.ts'
import { SummaryForm } from './SummaryForm.tsx'

type Props = {
  /** Any adopted version. */
  plan: PlanId
  kind: SummaryKind
  /** Drafts another even if the committee has one. */
  isAnother?: boolean
  onClose: () => void
}

/** The committee's summary of this kind, the adopted one first. Null if there is none, or no network to ask. */
async function findSummary(root: PlanId, kind: SummaryKind): Promise<PlanId | null> {
  const rows = await withTimeout(
    call(planApi.list).catch(() => []),
    [],
  )
  const own = rows.filter(({ summary, summarises }) => summary === kind && summarises === root)
  return (own.find(({ stage, isVoid }) => isAdopted(stage) && !isVoid) ?? own[0])?.id ?? null
}

/** Opens the committee's summary, or asks how to write one. */
export default function SummaryDialog({ plan, kind, isAnother = false, onClose }: Props) {
  const me = useMe()
  const words = useMessages(summaryWords)
  const { view, error } = useProgress(plan)
  const root = view?.progress.baseline.root
  const [isAsking, setAsking] = useState(isAnother)
  useEffect(() => {
    if (root === undefined || isAnother) return undefined
    let isMounted = true
    void findSummary(root, kind).then((id) => isMounted && (id ? navigate(`/plan/${id}`) : setAsking(true)))
    return () => void (isMounted = false)
  }, [root, kind, isAnother])

  if (error !== undefined || (view && isAsking && !mayReport(me.role, view.stage)))
    return (
      <Dialog title={words.write[kind]} onClose={onClose}>
        {error === undefined ? <p>{words.none}</p> : <ErrorNote error={error} />}
      </Dialog>
    )
  if (view === undefined || !isAsking) return null
  return (
    <SummaryForm
      view={view}
      kind={kind}
      onClose={onClose}
      onDraft={async (options, isCopied) => {
        // A colleague may have drafted it while the form was open.
        const existing = isAnother ? null : await findSummary(view.progress.baseline.root, kind)
        const { front, blocks, draftedFrom } = draftSummary(view.progress, kind, today(), options)
        const id = existing ?? (await createPlan(me, front, blocks, undefined, { draftedFrom })).plan
        navigate(`/plan/${id}${isCopied ? '?answer' : ''}`)
      }}
    />
  )
}
