import { useRef } from 'react'
import { mayInvite } from '../../../shared/record/permissions.ts'
import { affiliationApi } from '../../../shared/wire/routes/affiliation.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { dayOf } from '../../i18n/dates.ts'
import { federationWords } from './messages/federation.ts'
import { useMessages } from '../../i18n/messages.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { useMe } from '../../ui/useMe.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { type Affiliate, hasSubmitted } from './counts.ts'
import { TotalsLine } from './TotalsLine.tsx'

function Submissions({ committee }: { committee: Affiliate }) {
  const me = useMe()
  const words = useMessages(federationWords)
  const common = useMessages(commonWords)
  return (
    <div className="federation-documents">
      {committee.unreadable > 0 ? (
        <p className="error-note">{words.unreadable}</p>
      ) : (
        !hasSubmitted(committee, 'plan') && <p className="text-warn">{words.missing(words.kind.plan)}</p>
      )}
      {committee.submissions.map(({ id, kind, title, submittedAt, totals }) => (
        <div key={id}>
          <PageLink to={`/federation/${id}?committee=${me.committee.id}`} className="page-link">
            {title ?? common.untitled}
          </PageLink>
          <p className="soft">
            {words.kind[kind]} · {words.submittedOn(dayOf(submittedAt))}
          </p>
          {totals !== null && <TotalsLine totals={totals} />}
        </div>
      ))}
    </div>
  )
}

type ListProps = { committees: Affiliate[]; onChange: () => void }

export function AffiliateList({ committees, onChange }: ListProps) {
  const me = useMe()
  const words = useMessages(federationWords)
  const list = useRef<HTMLUListElement>(null)
  return (
    <ul className="list federation-list" ref={list} tabIndex={-1}>
      {committees.map((committee) => (
        <li key={committee.id}>
          <h2>{committee.name}</h2>
          <Submissions committee={committee} />
          {mayInvite(me.role) && (
            <ConfirmButton
              action={words.remove}
              title={words.removeAsk(committee.name)}
              body={words.removeBody}
              focusAfter={list}
              onConfirm={() =>
                call(affiliationApi.remove, { params: { affiliate: committee.id } }).then(onChange)
              }
            />
          )}
        </li>
      ))}
    </ul>
  )
}
