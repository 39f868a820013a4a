import { FileUp, Trash2 } from 'lucide-react'
import { useRef, useState } from 'react'
import { mayCreatePlan } from '../../../shared/record/permissions.ts'
import { seesAllPlans } from '../../../shared/record/visibility.ts'
import { FederationLink } from '../../features/federation/FederationLink.tsx'
import { commonWords } from '../../i18n/common.ts'
import { homeWords } from '../../features/plans/messages/home.ts'
import { useMessages } from '../../i18n/messages.ts'
import { planListWords } from '../../features/plans/messages/planList.ts'
import { createPlans } from '../../sync/plans/createPlans.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { LanguageSelect } from '../../ui/LanguageSelect.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { PersonMenu } from '../../features/account/PersonMenu.tsx'
import { navigate } from '../../lib/router.ts'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import { NewPlanMenu } from '../../features/plans/NewPlanMenu.tsx'
import { Inbox } from '../../features/inbox/Inbox.tsx'
import { PlanList } from '../../features/plans/PlanList.tsx'
import { savedQuery, SearchBox } from '../../features/search/SearchBox.tsx'
import { SearchResults } from '../../features/search/SearchResults.tsx'
import { useHomePlans } from '../../features/plans/useHomePlans.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import './home.css'

const ImportDialog = lazyDialog(async () => ({
  default: (await import('../../features/import/ImportDialog.tsx')).ImportDialog,
}))
const TrashDialog = lazyDialog(() => import('../../features/plans/TrashDialog.tsx'))

/** Home: the committee's plans, and the ways to a new one. */
export default function HomePage() {
  const me = useMe()
  const words = useMessages(homeWords)
  const common = useMessages(commonWords)
  const listWords = useMessages(planListWords)
  useTabTitle(null)
  const { plans, fresh, error, setError, load } = useHomePlans()
  const [query, setQuery] = useState(savedQuery)
  const [isTrashOpen, setTrashOpen] = useState(false)
  const heading = useRef<HTMLHeadingElement>(null)
  const [importing, setImporting] = useState(false)
  /** How many plans were just imported at once. */
  const [imported, setImported] = useState(0)

  return (
    <>
      <header className="app-header">
        <strong>{common.product}</strong>
        <span className="strong truncate home-committee">{me.committee.name}</span>
        <span className="push" />
        <PageLink to="/committee">{words.people}</PageLink>
        <PersonMenu />
        <span className="home-language">
          <LanguageSelect />
        </span>
      </header>
      <main className="page home">
        {me.committee.isFederation && seesAllPlans(me.role) && <FederationLink />}
        <Inbox isOnline={fresh} />
        <div className="row spaced">
          <h1 ref={heading} tabIndex={-1}>
            {words.plans}
          </h1>
          {mayCreatePlan(me.role) && (
            <div className="row nowrap push home-actions">
              <Button onClick={() => setImporting(true)}>
                <FileUp size={18} aria-hidden /> {words.import}
              </Button>
              <NewPlanMenu onError={setError} />
            </div>
          )}
        </div>
        <div className="row nowrap home-tools">
          <SearchBox onSearch={setQuery} />
          {mayCreatePlan(me.role) && (
            <Button onClick={() => setTrashOpen(true)}>
              <Trash2 size={18} aria-hidden /> {listWords.trash}
            </Button>
          )}
        </div>
        <ErrorNote error={error} />
        {!fresh && query === '' && (
          <p className="soft" role="status">
            {words.offline}
          </p>
        )}
        {imported > 0 && <p role="status">{words.imported(imported)}</p>}
        {plans === null && error === null && <p className="soft">{common.loading}</p>}
        {plans !== null &&
          (query === '' ? (
            <PlanList home={{ plans, fresh }} heading={heading} onChange={load} />
          ) : (
            <SearchResults user={me.user.id} home={{ plans, fresh }} query={query} />
          ))}
      </main>
      {isTrashOpen && <TrashDialog onRestored={load} onClose={() => setTrashOpen(false)} />}
      {importing && (
        <ImportDialog
          onClose={() => setImporting(false)}
          onImport={(plans) => {
            setImporting(false)
            createPlans(me, plans).then((path) => {
              if (path !== '/') return navigate(path, { state: 'imported' })
              setImported(plans.length)
              return load()
            }, setError)
          }}
        />
      )}
    </>
  )
}
