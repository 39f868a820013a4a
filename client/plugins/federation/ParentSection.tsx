import { useState } from 'react'
import { FEDERATION_WORDS } from '#shared/plugins/federation/words.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { affiliationApi } from '#shared/plugins/federation/routes/affiliation.ts'
import { call } from '../../api/call.ts'
import { affiliationWords } from './messages/affiliation.ts'
import { dayOfDate } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'

/** The committee's federation, if it has one. */
export default function ParentSection() {
  const me = useMe()
  const words = useMessages(affiliationWords)
  const { data: parent, mutate } = useServerData('federation', () => call(affiliationApi.get))
  const terms = useMessages(FEDERATION_WORDS)
  const { data: owed } = useServerData(parent && seesAllPlans(me.role) ? 'deadlines' : null, () =>
    call(affiliationApi.deadlines),
  )
  const [isLeaving, setLeaving] = useState(false)
  if (!parent) return null
  const leave = async (): Promise<void> => {
    await call(affiliationApi.leave)
    await mutate()
  }
  return (
    <section>
      <h2>{words.parent(parent.name)}</h2>
      <p className="soft">{words.privacy}</p>
      <ul className="list rows spaced">
        {owed?.deadlines.map(({ year, category, date, isSubmitted }) => (
          <li key={`${year} ${category}`}>
            <span className="grow">
              {words.owed(year, terms.category[category], terms.due(dayOfDate(date)))}
            </span>
            <span className="soft">{isSubmitted ? terms.submitted : terms.notSubmitted}</span>
          </li>
        ))}
      </ul>
      {mayInvite(me.role) && <Button onClick={() => setLeaving(true)}>{words.leave}</Button>}
      {isLeaving && (
        <ConfirmDialog
          title={words.leaveAsk(parent.name)}
          action={words.leave}
          onConfirm={leave}
          onClose={() => setLeaving(false)}
        >
          {words.leaveBody}
        </ConfirmDialog>
      )}
    </section>
  )
}
