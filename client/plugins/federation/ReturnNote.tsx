import { mayInvite } from '#shared/record/permissions.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { affiliationApi } from '#shared/plugins/federation/routes/affiliation.ts'
import { call } from '../../api/call.ts'
import { dayOf } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import type { Slots } from '../types.ts'
import { affiliationWords } from './messages/affiliation.ts'
import { useSubmission } from './useSubmission.ts'

/** The federation's comment on a returned document, and what to do about it. */
export default function ReturnNote({ plan, isAdopted, onAmend }: Slots['planNotes']) {
  const isChair = mayInvite(useMe().role)
  const words = useMessages(affiliationWords)
  // The comment stays in view while the amendment is drafted.
  const { data: info } = useServerData(isAdopted ? null : 'amends', () =>
    call(adoptionApi.info, { params: { plan } }),
  )
  const { status, refresh } = useSubmission(isAdopted ? plan : (info?.amends ?? null))
  if (!status?.returned) return null
  const { federation, year, returned } = status
  const isLatest = returned.latest === plan
  const isReady = isLatest && isAdopted
  const mayAmend = isReady && !returned.isAmended && onAmend !== undefined
  const advice =
    !isReady || mayAmend ? words.amendFirst : returned.isAmended ? words.amended : words.cannotAmend
  return (
    <div className="plan-banner plan-returned" role="status">
      <div className="grow">
        <strong>{words.returned(federation, dayOf(returned.at))}</strong>
        <span className="prewrap">{returned.comment}</span>
        <div className="small">{advice}</div>
      </div>
      <div className="row gap-1">
        {!isLatest && (
          <PageLink className="secondary" to={`/plan/${returned.latest}`}>
            {words.openAmendment}
          </PageLink>
        )}
        {mayAmend && <Button onClick={onAmend}>{words.amend}</Button>}
        {isReady && isChair && (
          <ConfirmButton
            variant={mayAmend ? 'quiet' : 'secondary'}
            action={words.resubmit}
            title={words.submitAsk(federation)}
            body={returned.isAmended ? words.resubmitBody : words.resubmitUnchanged}
            onConfirm={() => call(affiliationApi.submit, { params: { plan }, body: { year } }).then(refresh)}
          />
        )}
      </div>
    </div>
  )
}
