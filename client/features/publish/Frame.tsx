import { Dialog } from '@base-ui/react/dialog'
import type { ReactNode } from 'react'
import type { Round } from '../../../shared/adoption/rounds.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { DialogFooter } from '../../ui/DialogFooter.tsx'
import './publish.css'

export type DialogProps<R = Round> = { session: PlanSession; round: R; onClose: () => void }

export function Frame({
  title,
  onClose,
  children,
}: {
  title: string
  onClose: () => void
  children: ReactNode
}) {
  return (
    <Dialog.Root open disablePointerDismissal onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup className="dialog publish">
          <Dialog.Title>{title}</Dialog.Title>
          {children}
          <DialogFooter />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
