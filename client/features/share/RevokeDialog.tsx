import { type ReactNode, type RefObject, useState } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { inviteApi, type ListedInvite } from '#shared/wire/routes/invites.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../../api/call.ts'
import { ignoreGone } from '../../api/errors.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { RunAndRefetch } from '../../ui/change.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { accessWords } from './messages/access.ts'
import { peopleWords } from './messages/people.ts'

type RevokeDialogProps = {
  invite: ListedInvite
  /** Those who joined by it and can be removed. */
  people: NonNullable<ListedInvite['joined']>
  change: RunAndRefetch
  focusAfter: RefObject<HTMLElement | null>
  onClose: () => void
}

/** Revokes a link, and removes the people whom the chair ticks among those who joined by it. */
export function RevokeDialog({ invite, people, change, focusAfter, onClose }: RevokeDialogProps): ReactNode {
  const words = useMessages(peopleWords)
  const access = useMessages(accessWords)
  const [ticked, setTicked] = useState<readonly UserId[]>([])
  const isRevoked = invite.revokedAt !== undefined
  // A second attempt finds the first one's steps done.
  const revoke = async (): Promise<void> => {
    if (!isRevoked) await call(inviteApi.revoke, { params: { invite: invite.id } }).catch(ignoreGone)
    for (const user of ticked) await call(memberApi.remove, { params: { user } }).catch(ignoreGone)
  }
  const revokeLabel = ticked.length === 0 ? words.revoke : words.revokeAndRemove(ticked.length)
  return (
    <ConfirmDialog
      title={isRevoked ? words.removeJoinedAsk : words.revokeAsk}
      action={isRevoked ? words.remove : revokeLabel}
      isReady={!isRevoked || ticked.length > 0}
      focusAfter={focusAfter}
      onConfirm={() => change(revoke())}
      onClose={onClose}
    >
      <span className="stack gap-2">
        <span>{words.revokeBody}</span>
        {people.length > 1 && (
          <Checkbox
            label={access.selectAll}
            checked={ticked.length === people.length}
            onChange={(isOn) => setTicked(isOn ? people.map(({ id }) => id) : [])}
          />
        )}
        <span className="share-audience">
          {people.map(({ id, name }) => (
            <Checkbox
              key={id}
              label={name}
              checked={ticked.includes(id)}
              onChange={(isOn) => setTicked(isOn ? [...ticked, id] : ticked.filter((one) => one !== id))}
            />
          ))}
        </span>
        {ticked.length > 0 && <span className="soft">{words.removeBody}</span>}
      </span>
    </ConfirmDialog>
  )
}
