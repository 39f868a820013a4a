import { type RefObject, useState } from 'react'
import type { MemberRow } from '#shared/wire/api.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { committeeWords } from './messages/committee.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from '../share/messages/people.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import type { RunAndRefetch } from '../../ui/change.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { DeviceListDialog } from './DeviceList.tsx'
import { LoginLinkDialog } from './LoginLinkDialog.tsx'
import { RenameDialog } from './RenameDialog.tsx'

type MemberActionsProps = {
  member: MemberRow
  change: RunAndRefetch
  focusAfter: RefObject<HTMLElement | null>
}

type Confirmed = 'handOver' | 'unclaim' | 'remove'

/** The chair's menu for another person, and its dialogs. */
export function MemberActions({ member, change, focusAfter }: MemberActionsProps) {
  const words = useMessages(committeeWords)
  const people = useMessages(peopleWords)
  const [dialog, setDialog] = useState<'login' | 'devices' | 'rename' | Confirmed | null>(null)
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
      <Menu trigger={<Button aria-label={words.moreFor(name)}>{words.more}</Button>}>
        <MenuItem onClick={() => setDialog('login')}>{people.giveLogin}</MenuItem>
        <MenuItem onClick={() => setDialog('devices')}>{words.devices}</MenuItem>
        <MenuItem onClick={() => setDialog('rename')}>{words.rename}</MenuItem>
        <MenuItem onClick={() => setDialog('handOver')}>{words.handOver}</MenuItem>
        {member.listed && <MenuItem onClick={() => setDialog('unclaim')}>{people.unclaim}</MenuItem>}
        <MenuItem onClick={() => setDialog('remove')}>{people.remove}</MenuItem>
      </Menu>
      {dialog === 'login' && <LoginLinkDialog member={member} onClose={close} />}
      {dialog === 'devices' && <DeviceListDialog member={member} onClose={close} />}
      {dialog === 'rename' && (
        <RenameDialog
          name={name}
          onRename={(typed) => change(call(memberApi.rename, { params: { user }, body: { name: typed } }))}
          onClose={close}
        />
      )}
      {(dialog === 'handOver' || dialog === 'unclaim' || dialog === 'remove') && (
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
