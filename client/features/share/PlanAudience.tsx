import { useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { accessApi, type AudienceRow } from '#shared/wire/routes/access.ts'
import { call } from '../../api/call.ts'
import { accessWords } from './messages/access.ts'
import { commonWords } from '../../i18n/common.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from './messages/people.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { Checkbox } from '../../ui/Field.tsx'
import { useTask } from '../../ui/useTask.ts'
import { useNameSearch } from './useNameSearch.tsx'
import './share.css'

const isEditable = ({ via }: AudienceRow): boolean => via === null || via === 'shared'

/** The chair ticks the delegates and readers who see a plan. Each tick is saved at once. */
export function PlanAudience({ plan }: { plan: PlanId }) {
  const words = useMessages(accessWords)
  const common = useMessages(commonWords)
  const people = useMessages(peopleWords)
  const audience = useServerData(`audience ${plan}`, () => call(accessApi.audience, { params: { plan } }))
  const task = useTask({ concurrent: true })
  const [hasUnshared, setHasUnshared] = useState(false)
  const rows = audience.data ?? []
  const writers = rows.filter(({ via }) => via === 'role').map(({ name }) => name)
  const { matches, searchField } = useNameSearch(
    rows.filter(({ via }) => via !== 'role' && via !== 'adopted'),
  )
  const editable = matches.filter(isEditable)

  const share = (chosen: AudienceRow[], shared: boolean): void => {
    const request = call(accessApi.share, {
      params: { plan },
      body: { users: chosen.map(({ id }) => id), shared },
    })
    const optimisticData = rows.map((row): AudienceRow =>
      chosen.includes(row) ? { ...row, via: shared ? 'shared' : null } : row,
    )
    task.run(() => audience.mutate(request, { optimisticData }).then(() => setHasUnshared(!shared)))
  }
  return (
    <section>
      <h2>{words.audience}</h2>
      <ErrorNote error={task.error ?? audience.error} />
      {audience.isLoading && <p className="soft">{common.loading}</p>}
      {rows.length > 0 && (
        <p>
          {words.writers}
          {new Intl.ListFormat(currentLanguage(), { style: 'narrow' }).format(writers)}
        </p>
      )}
      {rows.length > 0 && writers.length === rows.length && <p className="soft">{words.nobodyElse}</p>}
      {rows.some(({ via }) => via === 'adopted') && <p>{words.adopted}</p>}
      {searchField}
      {editable.length > 1 && (
        <Checkbox
          label={words.selectAll}
          checked={editable.every(({ via }) => via !== null)}
          onChange={(checked) => share(editable, checked)}
        />
      )}
      <div
        className="share-audience"
        role="group"
        aria-label={words.audience}
        tabIndex={editable.length === 0 && matches.length > 0 ? 0 : undefined}
      >
        {matches.map((row) => (
          <Checkbox
            key={row.id}
            checked={row.via !== null}
            disabled={!isEditable(row)}
            onChange={(checked) => share([row], checked)}
            label={
              <>
                {row.name}
                <span className="soft">
                  {row.joinedAt === null
                    ? people.unclaimed
                    : row.guest
                      ? common.guest
                      : common.role[row.role]}
                  {!isEditable(row) && ` · ${row.via === 'vote' ? words.voting : words.seesAll}`}
                </span>
              </>
            }
          />
        ))}
      </div>
      {hasUnshared && (
        <p className="soft" role="status">
          {words.linkWarning}
        </p>
      )}
    </section>
  )
}
