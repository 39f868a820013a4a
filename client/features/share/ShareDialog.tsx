import type { PlanId } from '#shared/plan/ids.ts'
import { accessWords } from './messages/access.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from './messages/people.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { Invitations } from './Invitations.tsx'
import { PlanAudience } from './PlanAudience.tsx'

/** Shares one plan, by link or with people who already belong. */
export default function ShareDialog({ plan, onClose }: { plan: PlanId; onClose: () => void }) {
  const words = useMessages(peopleWords)
  const access = useMessages(accessWords)
  return (
    <Dialog help="inviting" size="large" className="share" title={words.shareTitle} onClose={onClose}>
      <Invitations plan={plan}>
        <PlanAudience plan={plan} />
        <p>
          <PageLink to="/committee" className="page-link">
            {access.manage}
          </PageLink>
        </p>
      </Invitations>
    </Dialog>
  )
}
