import { Dialog } from '@base-ui/react/dialog'
import { useEffect, useState } from 'react'
import type { LoginMade } from '../../../shared/wire/api.ts'
import { loginApi } from '../../../shared/wire/routes/logins.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { personWords } from './messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { LinkCard } from '../../ui/LinkCard.tsx'
import { DialogFooter } from '../../ui/DialogFooter.tsx'
import { useMe } from '../../ui/useMe.ts'

/** Creates a one-time link for signing in on another device. */
export function DeviceDialog({ onClose }: { onClose: () => void }) {
  const me = useMe()
  const words = useMessages(personWords)
  const common = useMessages(commonWords)
  const [made, setMade] = useState<LoginMade | null>(null)
  const [error, setError] = useState<unknown>(null)
  useEffect(() => {
    call(loginApi.createOwn).then(setMade, setError)
  }, [])
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup className="dialog">
          <Dialog.Title>{words.device}</Dialog.Title>
          {!me.shareable && <p className="warning-note">{words.deviceBlocked}</p>}
          <ErrorNote error={error} />
          {made === null && error === null && <p>{common.loading}</p>}
          {made !== null && (
            <LinkCard
              link={made.link}
              title={words.deviceIntro}
              note={words.deviceNote}
              label={words.deviceLink}
              qr={words.deviceQr}
            />
          )}
          <DialogFooter />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
