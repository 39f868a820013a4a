import { Dialog } from '@base-ui/react/dialog'
import { useRef } from 'react'
import type { UserId } from '../../../shared/plan/ids.ts'
import type { MemberRow } from '../../../shared/wire/api.ts'
import { deviceApi } from '../../../shared/wire/routes/devices.ts'
import { call } from '../../api/call.ts'
import { committeeWords } from './messages/committee.ts'
import { commonWords } from '../../i18n/common.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ConfirmButton } from '../../ui/ConfirmButton.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useChange } from '../../ui/change.ts'
import { DialogFooter } from '../../ui/DialogFooter.tsx'

const dateOf = (at: number): string =>
  new Date(at).toLocaleDateString(currentLanguage(), { dateStyle: 'medium' })

/** A person's devices. The current one signs out from the account menu, which warns about unsynced work. */
export function DeviceList({ user, title }: { user: UserId; title: string }) {
  const words = useMessages(committeeWords)
  const common = useMessages(commonWords)
  const heading = useRef<HTMLHeadingElement>(null)
  const devices = useServerData(`devices ${user}`, () => call(deviceApi.list, { params: { user } }))
  const { change, error } = useChange(devices)
  return (
    <section>
      <h2 ref={heading} tabIndex={-1}>
        {title}
      </h2>
      <ErrorNote error={error} />
      {devices.data?.length === 0 && <p className="soft">{words.noDevices}</p>}
      <ul className="share-list">
        {devices.data?.map(({ id, label, signedInAt, seenAt, current }) => {
          const name = label ? label.replace('WeChat', words.weChat) : words.unknownDevice
          return (
            <li key={id}>
              <span className="share-link-facts">
                <span>{name}</span>
                <span className="soft">
                  {words.signedIn(dateOf(signedInAt))}
                  {seenAt !== null && ` · ${words.seen(dateOf(seenAt))}`}
                </span>
              </span>
              {current ? (
                words.thisDevice
              ) : (
                <ConfirmButton
                  className="plain"
                  action={common.signOut}
                  title={words.signOutAsk(name)}
                  body={words.signOutBody}
                  focusAfter={heading}
                  onConfirm={async () => {
                    await change(call(deviceApi.signOut, { params: { user, device: id } }))
                  }}
                />
              )}
            </li>
          )
        })}
      </ul>
    </section>
  )
}

export function DeviceListDialog({ member, onClose }: { member: MemberRow; onClose: () => void }) {
  const title = useMessages(committeeWords).devicesOf(member.name)
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Backdrop className="dialog-backdrop" />
        <Dialog.Popup className="dialog share" aria-label={title}>
          <DeviceList user={member.id} title={title} />
          <DialogFooter />
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
