import { Ellipsis } from 'lucide-react'
import { useState } from 'react'
import { useSearch } from 'wouter'
import { categoriesOf, hasSubmitted } from '#shared/plugins/federation/categories.ts'
import type { Category } from '#shared/record/category.ts'
import { FEDERATION_WORDS } from '#shared/plugins/federation/words.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import type { Overview } from '#shared/plugins/federation/schemas.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { navigate } from '../../lib/router.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { optionsOf, Select } from '../../ui/Select.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { useTask } from '../../ui/useTask.ts'
import { openDownload } from '../../lib/saveAsFile.ts'
import { DeadlinesDialog } from './DeadlinesDialog.tsx'
import { InviteDialog } from './InviteDialog.tsx'
import { FederationLayout } from './FederationLayout.tsx'
import { federationWords } from './messages/federation.ts'
import { ReminderDialog } from './ReminderDialog.tsx'
import { RemoveDialog, SharedTemplatesDialog } from './SettingsDialogs.tsx'
import { SubmissionTable } from './SubmissionTable.tsx'

type DialogName = 'remind' | 'deadlines' | 'invite' | 'templates' | 'remove'
type Props = { overview: Overview; onChange: () => Promise<unknown> }

function Year({ overview, onChange }: Props) {
  const me = useMe()
  const words = useMessages(federationWords)
  const terms = useMessages(FEDERATION_WORDS)
  const [search, setSearch] = useState('')
  const [missing, setMissing] = useState<Category | ''>('')
  const [dialog, setDialog] = useState<DialogName | null>(null)
  const task = useTask()
  const { year, committees } = overview
  const [isChair, isEmpty] = [mayInvite(me.role), committees.length === 0]
  const categories = categoriesOf(overview)
  const filter = categories.find((one) => one === missing) ?? ''
  const shown = committees
    .filter(({ name }) => name.toLowerCase().includes(search.trim().toLowerCase()))
    .filter((committee) => filter === '' || !hasSubmitted(committee, filter))
  const exportExcel = async (): Promise<void> => {
    const body = { year, lang: currentLanguage(), utcOffset: -new Date().getTimezoneOffset() }
    openDownload((await call(federationApi.workbookLink, { body })).path)
  }
  const props = { overview, onChange, onClose: () => setDialog(null) }
  return (
    <>
      <div className="row spaced federation-tools">
        <Select
          label={words.year}
          options={optionsOf(overview.years, words.yearName)}
          value={year}
          onChange={(next) => navigate(`/federation?year=${next}`, { replace: true })}
        />
        {!isEmpty && (
          <>
            <Select<Category | ''>
              label={words.show}
              options={[
                { value: '', label: words.all },
                ...optionsOf(categories, (one) => words.missing(terms.category[one])),
              ]}
              value={filter}
              onChange={setMissing}
            />
            <input
              type="search"
              aria-label={words.search}
              placeholder={words.search}
              value={search}
              onChange={({ target }) => setSearch(target.value)}
            />
          </>
        )}
        <div className="row gap-1 push">
          <Button variant="quiet" onClick={() => setDialog('deadlines')}>
            {words.deadlines}
          </Button>
          {!isEmpty && (
            <Button variant="quiet" disabled={task.isRunning} onClick={() => task.run(exportExcel)}>
              {words.excel}
            </Button>
          )}
          <Menu
            trigger={
              <Button variant="icon" aria-label={words.manage}>
                <Ellipsis size={18} />
              </Button>
            }
          >
            {isChair && <MenuItem onClick={() => setDialog('invite')}>{words.invite}</MenuItem>}
            <MenuItem onClick={() => setDialog('templates')}>{words.templates}</MenuItem>
            {isChair && !isEmpty && (
              <MenuItem onClick={() => setDialog('remove')}>{words.removeUnits}</MenuItem>
            )}
          </Menu>
          {(isChair || !isEmpty) && (
            <Button variant="primary" onClick={() => setDialog(isEmpty ? 'invite' : 'remind')}>
              {isEmpty ? words.invite : words.remind}
            </Button>
          )}
        </div>
      </div>
      <ErrorNote error={task.error} />
      {isEmpty ? (
        <p className="empty">{words.empty}</p>
      ) : (
        <SubmissionTable overview={overview} shown={shown} />
      )}
      {!isEmpty && shown.length === 0 && (
        <p className="soft" role="status">
          {words.noMatch}
        </p>
      )}
      {dialog === 'remind' && <ReminderDialog {...props} filter={filter} />}
      {dialog === 'deadlines' && <DeadlinesDialog {...props} />}
      {dialog === 'invite' && <InviteDialog {...props} />}
      {dialog === 'templates' && <SharedTemplatesDialog {...props} />}
      {dialog === 'remove' && <RemoveDialog {...props} committees={committees} />}
    </>
  )
}

/** 上级视图: who has submitted what for a year, and how far they are. */
export default function OverviewPage() {
  const words = useMessages(federationWords)
  const common = useMessages(commonWords)
  const query =
    federationApi.overview.query.safeParse(Object.fromEntries(new URLSearchParams(useSearch()))).data ?? {}
  const { data, error, isLoading, mutate } = useServerData(
    `overview ${query.year}`,
    () => call(federationApi.overview, { query }),
    { keepPreviousData: true, revalidateOnFocus: true },
  )
  return (
    <FederationLayout title={words.title}>
      <ErrorNote error={error} />
      {isLoading && <p className="soft">{common.loading}</p>}
      {data && <Year overview={data} onChange={mutate} />}
    </FederationLayout>
  )
}
