import { useRef } from 'react'
import { conflictWords } from './messages/conflicts.ts'
import { useMessages } from '../../i18n/messages.ts'
import { reviewWords } from './messages/review.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { ConflictList, type ConflictListProps } from './ConflictList.tsx'
import { SetAsideList } from './SetAsideList.tsx'
import { Dialog } from '../../ui/Dialog.tsx'

type ReviewDialogProps = {
  session: PlanSession
  /** The conflicts to show. Without it, the dialog shows this device's set-aside edits. */
  list?: Omit<ConflictListProps, 'onDecided'>
  finalFocus?: () => HTMLElement | null
  onClose: () => void
}

/** Edits that are not in the text, to compare and choose: conflicts, or edits that were set aside. */
export default function ReviewDialog({ session, list, finalFocus, onClose }: ReviewDialogProps) {
  const words = useMessages(reviewWords)

  const { title } = useMessages(conflictWords)
  const popup = useRef<HTMLDivElement>(null)
  return (
    <Dialog
      help="offline"
      ref={popup}
      size="large"
      className="review"
      closeButton="top"
      title={list === undefined ? words.setAsideTitle : title}
      description={
        list === undefined ? words.setAsideIntro : list.editable ? words.intro : words.readOnlyIntro
      }
      initialFocus={popup}
      finalFocus={finalFocus ?? true}
      onClose={onClose}
    >
      {list === undefined ? (
        <SetAsideList session={session} container={popup} />
      ) : (
        <ConflictList
          {...list}
          onGo={(block) => {
            onClose()
            list.onGo?.(block)
          }}
          onGoToRow={
            list.onGoToRow &&
            ((key) => {
              onClose()
              // The closing dialog would take the focus from the row.
              requestAnimationFrame(() => list.onGoToRow?.(key))
            })
          }
          onDecided={() => popup.current?.focus()}
        />
      )}
    </Dialog>
  )
}
