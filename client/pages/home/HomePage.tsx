import { Trash2 } from 'lucide-react'
import { useRef, useState } from 'react'
import { mayCreatePlan, mayInvite } from '#shared/record/permissions.ts'
import { trashApi } from '#shared/wire/routes/trash.ts'
import { call } from '../../api/call.ts'
import { JoinRequestList } from '../../features/committee/JoinRequestList.tsx'
import { currentPlan, isSample } from '../../features/plans/arrange.ts'
import { CurrentPlan } from '../../features/plans/CurrentPlan.tsx'
import { FirstStart } from '../../features/plans/FirstStart.tsx'
import { commonWords } from '../../i18n/common.ts'
import { homeWords } from '../../features/plans/messages/home.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from '../../features/plans/messages/planList.ts'
import { Slot } from '../../plugins/Slot.tsx'
import { createPlans } from '../../sync/plans/createPlans.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { CommitteeHeader } from '../../features/account/CommitteeHeader.tsx'
import { navigate } from '../../lib/router.ts'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import { NewPlanMenu } from '../../features/plans/NewPlanMenu.tsx'
import { Inbox } from '../../features/inbox/Inbox.tsx'
import { PlanList } from '../../features/plans/PlanList.tsx'
import { savedQuery, SearchBox } from '../../features/search/SearchBox.tsx'
import { SearchResultList } from '../../features/search/SearchResultList.tsx'
import { AccountDraftsNote } from '../../features/status/AccountDraftsNote.tsx'
import { OneDiskReminder } from '../../features/committee/OneDiskReminder.tsx'
import { useHomePlans } from '../../features/plans/useHomePlans.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { Button } from '../../ui/Button.tsx'
import './home.css'

const ImportDialog = lazyDialog(async () => ({
  default: (await import('../../features/import/ImportDialog.tsx')).ImportDialog,
}))
const TrashDialog = lazyDialog(() => import('../../features/plans/TrashDialog.tsx'))

/** Whether there is nothing to list or to restore. A list that was emptied on this page stays. */
function useIsUnused(plans: readonly unknown[] | null): boolean {
  const [hadPlans, setHadPlans] = useState(false)
  if (plans?.length && !hadPlans) setHadPlans(true)
  const isEmpty = plans?.length === 0 && !hadPlans
  const { data: trash } = useServerData(isEmpty ? 'anything in the trash' : null, () => call(trashApi.list))
  return isEmpty && !trash?.length
}

/** Home: the current plan, what waits for this person, and all documents. */
export default function HomePage() {
  const me = useMe()
  const words = useMessages(homeWords)
  const common = useMessages(commonWords)
  const listWords = useMessages(planListWords)
  useTabTitle(null)
  const { plans, fresh, error, setError, load, loadMore } = useHomePlans()
  const [query, setQuery] = useState(savedQuery)
  const [isTrashOpen, setTrashOpen] = useState(false)
  const heading = useRef<HTMLHeadingElement>(null)
  const [importing, setImporting] = useState<'any' | 'lastYears' | null>(null)
  /** How many plans were just imported at once. */
  const [imported, setImported] = useState(0)
  const [cards, setCards] = useState<HTMLElement | null>(null)
  const isWriter = mayCreatePlan(me.role)
  const isUnused = useIsUnused(isWriter && fresh ? plans : null)
  const hasOwnPlan = plans?.every(isSample) === false
  const current = currentPlan(plans?.filter(({ refused }) => refused === null) ?? [])

  return (
    <>
      <CommitteeHeader current="documents">
        <SearchBox onSearch={setQuery} />
      </CommitteeHeader>
      {query !== '' && plans !== null ? (
        <main className="page">
          <h1 className="sr-only">{words.plans}</h1>
          <SearchResultList key={query} user={me.user.id} home={{ plans, fresh }} query={query} />
        </main>
      ) : (
        <main className="page home">
          <div className="stack home-lead">
            <h1 className="sr-only">{words.plans}</h1>
            <ErrorNote error={error} />
            <AccountDraftsNote />
            {!fresh && (
              <p className="soft" role="status">
                {words.offline}
              </p>
            )}
            {imported > 0 && <p role="status">{words.imported(imported)}</p>}
            {plans === null && error === null && <p className="soft">{common.loading}</p>}
            {current !== undefined && <CurrentPlan plan={current} isOnline={fresh} />}
            {isWriter && fresh && plans?.every(isSample) && (
              <FirstStart hasSample={plans.length > 0} onImport={() => setImporting('lastYears')}>
                {isUnused && <NewPlanMenu onError={setError} />}
              </FirstStart>
            )}
            <div ref={setCards} className="stack home-in-force" />
          </div>
          <Inbox isOnline={fresh} cards={cards} current={current?.id}>
            <JoinRequestList />
            {isWriter && fresh && <Slot name="inboxTop" />}
            {mayInvite(me.role) && fresh && hasOwnPlan && <OneDiskReminder key={me.user.id} />}
          </Inbox>
          {plans !== null && !isUnused && (
            <div className="stack gap-2 home-list">
              <div className="row gap-1">
                <h2 ref={heading} className="grow" tabIndex={-1}>
                  {words.all}
                </h2>
                {isWriter && (
                  <>
                    <Button
                      variant="icon"
                      className="soft"
                      aria-label={listWords.trash}
                      title={listWords.trash}
                      onClick={() => setTrashOpen(true)}
                    >
                      <Trash2 size={18} aria-hidden />
                    </Button>
                    <Button variant="quiet" onClick={() => setImporting('any')}>
                      {words.import}
                    </Button>
                    <NewPlanMenu onError={setError} />
                  </>
                )}
              </div>
              <PlanList home={{ plans, fresh }} heading={heading} onChange={load} />
              {loadMore !== null && <Button onClick={loadMore}>{common.showMore}</Button>}
            </div>
          )}
        </main>
      )}
      {isTrashOpen && <TrashDialog onRestored={load} onClose={() => setTrashOpen(false)} />}
      {importing && (
        <ImportDialog
          isLastYears={importing === 'lastYears'}
          onClose={() => setImporting(null)}
          onImport={(plans, _place, page) => {
            setImporting(null)
            createPlans(me, plans).then((path) => {
              if (path !== '/') return navigate(path + page, { state: 'imported' })
              setImported(plans.length)
              return load()
            }, setError)
          }}
        />
      )}
    </>
  )
}
