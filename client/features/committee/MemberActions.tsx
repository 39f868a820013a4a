import { Menu } from '@base-ui/react/menu'
import { type RefObject, useState } from 'react'
import type { MemberRow } from '../../../shared/wire/api.ts'
import { memberApi } from '../../../shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { committeeWords } from './messages/committee.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from '../share/messages/people.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import type { Change } from '../../ui/change.ts'
import { DeviceListDialog } from './DeviceList.tsx'
import { LoginLinkDialog } from './LoginLinkDialog.tsx'

type MemberActionsProps = { member: MemberRow; change: Change; focusAfter: RefObject<HTMLElement | null> }

type Confirmed = 'handOver' | 'unclaim' | 'remove'

/** The chair's menu for another person, and its dialogs. */
export function MemberActions({ member, change, focusAfter }: MemberActionsProps) {
  const words = useMessages(committeeWords)
  const people = useMessages(peopleWords)
  const [dialog, setDialog] = useState<'login' | 'devices' | Confirmed | null>(null)
  const close = (): void => setDialog(null)
  const { id: user, name } = member
  const confirmations = {
    handOver: { title: words.handOverAsk(name), action: words.handOver, children: words.handOverBody },
    unclaim: { title: people.unclaimAsk(name), action: people.unclaimDo, children: people.unclaimBody },
    remove: { title: people.removeAsk(name), action: people.remove, children: people.removeBody },
  }
  const run = async (action: Confirmed): Promise<void> => {
    const request = call(memberApi[action], { params: { user } })
    // The app reads the user's own role when it loads.
    await (action === 'handOver' ? request.then(() => location.reload()) : change(request))
  }
  return (
    <>
      <Menu.Root>
        <Menu.Trigger className="plain" aria-label={words.moreFor(name)}>
          {words.more}
        </Menu.Trigger>
        <Menu.Portal>
          <Menu.Positioner className="person-layer" sideOffset={6} align="end">
            <Menu.Popup className="person-menu">
              <Menu.Item onClick={() => setDialog('login')}>{people.giveLogin}</Menu.Item>
              <Menu.Item onClick={() => setDialog('devices')}>{words.devices}</Menu.Item>
              <Menu.Item onClick={() => setDialog('handOver')}>{words.handOver}</Menu.Item>
              {member.listed && <Menu.Item onClick={() => setDialog('unclaim')}>{people.unclaim}</Menu.Item>}
              <Menu.Item onClick={() => setDialog('remove')}>{people.remove}</Menu.Item>
            </Menu.Popup>
          </Menu.Positioner>
        </Menu.Portal>
      </Menu.Root>
      {dialog === 'login' && <LoginLinkDialog member={member} onClose={close} />}
      {dialog === 'devices' && <DeviceListDialog member={member} onClose={close} />}
      {dialog !== null && dialog !== 'login' && dialog !== 'devices' && (
        <ConfirmDialog
          {...confirmations[dialog]}
          focusAfter={focusAfter}
          onConfirm={() => run(dialog)}
          onClose={close}
        />
      )}
    </>
  )
}
