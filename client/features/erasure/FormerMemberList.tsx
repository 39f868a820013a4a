import { useRef } from 'react'
import { erasureApi } from '#shared/wire/routes/erasure.ts'
import { call } from '../../api/call.ts'
import { formatTime } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { erasureWords } from './messages.ts'

/** The people who have left, whom the chair can anonymise. `revision` changes when somebody leaves. */
export function FormerMemberList({ revision }: { revision: number }) {
  const words = useMessages(erasureWords)
  const heading = useRef<HTMLHeadingElement>(null)
  const { data, mutate } = useServerData(`former members ${revision}`, () => call(erasureApi.former))
  if (data === undefined || data.people.length + data.anonymised.length === 0) return null
  return (
    <section>
      <h2 ref={heading} tabIndex={-1}>
        {words.former}
      </h2>
      <ul className="list rows">
        {data.people.map(({ id, name }) => (
          <li key={id} className="between">
            {name}
            <ConfirmButton
              variant="quiet"
              action={words.anonymise}
              title={words.anonymiseAsk(name)}
              body={words.anonymiseBody}
              focusAfter={heading}
              onConfirm={async () => {
                await call(erasureApi.anonymise, { params: { user: id } })
                void mutate()
              }}
            />
          </li>
        ))}
        {data.anonymised.map(({ by, at }, index) => (
          <li key={index} className="soft">
            {words.anonymised(by)} · {formatTime(at)}
          </li>
        ))}
      </ul>
    </section>
  )
}
