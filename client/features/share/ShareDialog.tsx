import { Dialog } from '@base-ui/react/dialog'
import type { PlanId } from '../../../shared/plan/ids.ts'
import { accessWords } from './messages/access.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from './messages/people.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import { Invitations } from './Invitations.tsx'
import { PlanAudience } from './PlanAudience.tsx'
import { DialogFooter } from '../../ui/DialogFooter.tsx'

/** Shares one plan, by link or with people who already belong. */
export default function ShareDialog({ plan, onClose }: { plan: PlanId; onClose: () => void }) {
  const words = useMessages(peopleWords)
  const access = useMessages(accessWords)
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup className="dialog share">
          <Dialog.Title>{words.shareTitle}</Dialog.Title>
          <Invitations plan={plan}>
            <PlanAudience plan={plan} />
            <p>
              <PageLink to="/committee" className="share-page-link">
                {access.manage}
              </PageLink>
            </p>
          </Invitations>
          <DialogFooter />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
