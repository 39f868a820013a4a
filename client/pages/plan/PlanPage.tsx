import { useCallback, useEffect, useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { ResponseError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isPageReady, prefetch } from '../../lib/prefetch.ts'
import type { TextSession } from '../../sync/session/sessionManager.ts'
import { usePlanSession } from '../../sync/session/usePlanSession.ts'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { HomeButton } from '../../ui/HomeButton.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { lazyComponent } from '../../ui/lazyComponent.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { useMe } from '../../ui/useMe.ts'
import { FirstText } from './FirstText.tsx'
import { loadEditor } from './loadEditor.ts'
import { planWords } from './messages.ts'
import { OpenFailureNote } from './OpenFailureNote.tsx'
import { type AppLocation, ShellPlaceholder } from './ShellHeader.tsx'
import type { TabBodyProps } from './TabBody.tsx'
import { hasEditor } from './views.ts'
import './plan.css'

/** The header's place, for a tab whose body does not wait for the text. */
function BareHeader({ title, ...place }: AppLocation & { title?: string | null }) {
  const { tab } = useMessages(planWords)
  return <ShellPlaceholder {...place} title={title ?? tab[place.tab]} />
}

const OpenPlan = lazyComponent<AppLocation & { text: TextSession }>(loadEditor, ({ text, ...place }) =>
  place.tab === 'text' ? <FirstText {...place} doc={text.doc} /> : <BareHeader {...place} />,
)

const TabBody = lazyComponent<TabBodyProps>(
  prefetch(() => import('./TabBody.tsx')),
  () => <Loading className="soft plan-body plan-loading" />,
)

/** One plan and its tabs. It stays open while one moves between them. */
export function PlanPage({ plan, tab }: AppLocation) {
  const me = useMe()
  const common = useMessages(commonWords)
  const words = useMessages(planWords)
  // Links to a plan's year and progress name its first version, while the header is that of the one in force.
  const [current, setCurrent] = useState(plan)
  const [title, setTitle] = useState<string | null>(null)
  // The list goes first: the header's controls would read the whole text and fetch the journal a second time.
  const [awaitsList, setAwaitsList] = useState(true)
  if (awaitsList && tab !== 'progress') setAwaitsList(false)
  const onCurrent = useCallback((id: PlanId, name: string | null): void => {
    setCurrent(id)
    setTitle(name)
    setAwaitsList(false)
  }, [])
  const place = { plan: tab === 'year' || tab === 'progress' ? current : plan, tab }
  const opened = usePlanSession(me, place.plan)
  const { text, error } = opened
  useEffect(() => {
    if (error !== null) isPageReady.set(true)
  }, [error])
  const isAbsent = error instanceof ResponseError && error.code === 'not-found'
  // Progress can be reported on a device that lacks the text.
  if (text === null && (hasEditor(tab) || isAbsent))
    return error === null ? (
      <p className="card-page">{common.loading}</p>
    ) : (
      <EntryLayout title={isAbsent ? words.absentTitle : common.product}>
        {isAbsent ? <p role="alert">{words.absent}</p> : <OpenFailureNote {...opened} />}
        {isAbsent && (
          <p>
            <PageLink to={`/join?plan=${plan}`} className="page-link">
              {words.askToSee}
            </PageLink>
          </p>
        )}
        <HomeButton />
      </EntryLayout>
    )
  return (
    <div className="plan" data-tab={tab}>
      {text === null || awaitsList ? (
        <BareHeader {...place} title={title} />
      ) : (
        <OpenPlan key={place.plan} {...place} text={text} />
      )}
      {!hasEditor(tab) && <TabBody key={tab} plan={plan} tab={tab} opened={opened} onCurrent={onCurrent} />}
    </div>
  )
}
