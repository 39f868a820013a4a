import { useRef } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { deviceApi } from '#shared/wire/routes/devices.ts'
import { call } from '../../api/call.ts'
import { committeeWords } from './messages/committee.ts'
import { commonWords } from '../../i18n/common.ts'
import { localeOf } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useChange } from '../../ui/change.ts'
import { Dialog } from '../../ui/Dialog.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'

const dateOf = (at: number): string => new Date(at).toLocaleDateString(localeOf(), { dateStyle: 'medium' })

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
      <ul className="list rows">
        {devices.data?.map(({ id, label, signedInAt, seenAt, current }) => {
          const name = label ? label.replace('WeChat', words.weChat) : words.unknownDevice
          return (
            <li key={id}>
              <span className="stack gap-1 grow">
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
                  action={common.signOut}
                  title={words.signOutAsk(name)}
                  body={words.signOutBody}
                  focusAfter={heading}
                  onConfirm={() => change(call(deviceApi.signOut, { params: { user, device: id } }))}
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
    <Dialog size="large" aria-label={title} onClose={onClose}>
      <DeviceList user={member.id} title={title} />
    </Dialog>
  )
}
