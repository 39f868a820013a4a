import { Dialog } from '@base-ui/react/dialog'
import { useRef } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { conflictWords } from './messages/conflicts.ts'
import { useMessages } from '../../i18n/messages.ts'
import { reviewWords } from './messages/review.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { ConflictList, type ConflictListProps } from './ConflictList.tsx'
import { RejectedList } from './RejectedList.tsx'

type ReviewDialogProps = {
  session: PlanSession
  /** The conflicts to show. Without it, the dialog shows this device's rejected edits. */
  list?: Omit<ConflictListProps, 'onDecided'>
  finalFocus?: () => HTMLElement | null
  onClose: () => void
}

/** Edits that are not in the text, to compare and choose: conflicts, or edits that the server rejected. */
export default function ReviewDialog({ session, list, finalFocus, onClose }: ReviewDialogProps) {
  const words = useMessages(reviewWords)
  const common = useMessages(commonWords)
  const { title } = useMessages(conflictWords)
  const popup = useRef<HTMLDivElement>(null)
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup
          ref={popup}
          className="dialog review"
          initialFocus={popup}
          finalFocus={finalFocus ?? true}
        >
          <Dialog.Close className="plain review-close">{common.close}</Dialog.Close>
          <Dialog.Title>{list === undefined ? words.rejectedTitle : title}</Dialog.Title>
          <Dialog.Description className="soft">
            {list === undefined ? words.rejectedIntro : list.editable ? words.intro : words.readOnlyIntro}
          </Dialog.Description>
          {list === undefined ? (
            <RejectedList session={session} container={popup} />
          ) : (
            <ConflictList
              {...list}
              onGo={(block) => {
                onClose()
                list.onGo(block)
              }}
              onDecided={() => popup.current?.focus()}
            />
          )}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
