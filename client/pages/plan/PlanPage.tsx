import { useEffect } from 'react'
import type { PlanId } from '../../../shared/plan/ids.ts'
import { ApiError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planWords } from './messages.ts'
import type { PlanText } from '../../sync/session/sessionManager.ts'
import { usePlanSession } from '../../sync/session/usePlanSession.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { HomeButton } from '../../ui/HomeButton.tsx'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { FirstText } from './FirstText.tsx'
import { isPageReady, prefetch } from '../../lib/prefetch.ts'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { useMe } from '../../ui/useMe.ts'
import './plan.css'

export const loadEditor = prefetch(() => import('./LoadedPlan.tsx'))

const LoadedPlan = lazyComponent<{ text: PlanText }>(loadEditor, ({ text }) => <FirstText doc={text.doc} />)

/** One plan: its text as soon as it is here, then all that works on it. */
export default function PlanPage({ plan }: { plan: PlanId }) {
  const me = useMe()
  const common = useMessages(commonWords)
  const words = useMessages(planWords)
  const { text, error } = usePlanSession(me, plan)
  useEffect(() => {
    if (error !== null) isPageReady.set(true)
  }, [error])
  if (text !== null) return <LoadedPlan key={text.doc.guid} text={text} />
  if (error === null) return <p className="card-page">{common.loading}</p>
  const isAbsent = error instanceof ApiError && error.code === 'not-found'
  return (
    <EntryLayout title={isAbsent ? words.absentTitle : common.product}>
      {isAbsent ? <p role="alert">{words.absent}</p> : <ErrorNote error={error} />}
      <HomeButton />
    </EntryLayout>
  )
}
