import { useEffect, useState } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import type { Role } from '#shared/record/roles.ts'
import { accountsOf } from '../../sync/account/accounts.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { personWords } from './messages.ts'
import { syncWords } from '../../i18n/sync.ts'
import { countDrafts, countUnsynced, signOut } from '../../sync/plans/signOut.ts'
import { savedMe } from '../../sync/storage/deviceIndex.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'

type SignOutDialogProps = {
  who: { id: UserId; role: Role }
  onSignedOut: () => void
  onClose: () => void
}

type Counts = [unsynced: number, drafts: number]

/** Unsent work in each committee that this browser is signed in to. */
async function countPerCommittee(id: UserId): Promise<Counts[]> {
  const me = await savedMe()
  const users = new Set([id, ...(me?.others === undefined ? [] : accountsOf(me).map(({ user }) => user.id))])
  return Promise.all([...users].map((user) => Promise.all([countUnsynced(user), countDrafts(user)])))
}

/** Confirms sign-out, warns about unsynced work and explains how to sign in again. */
export function SignOutDialog({ who: { id, role }, onSignedOut, onClose }: SignOutDialogProps) {
  const words = useMessages(commonWords)
  const sync = useMessages(syncWords)
  const person = useMessages(personWords)
  const [counts, setCounts] = useState<Counts[] | null>(null)
  useEffect(() => {
    countPerCommittee(id).then(setCounts, (cause: unknown) => {
      // A browser that stores nothing has nothing to count.
      console.warn('unsynced work:', cause)
      setCounts([])
    })
  }, [id])
  if (counts === null) return null
  const unsynced = counts.reduce((sum, [count]) => sum + count, 0)
  const drafts = counts.reduce((sum, [, count]) => sum + count, 0)
  return (
    <ConfirmDialog
      title={words.signOutAsk}
      action={words.signOut}
      onConfirm={async () => {
        await signOut()
        onSignedOut()
      }}
      onClose={onClose}
    >
      {unsynced > 0 && <p className="warning-note">{sync.logoutUnsynced(unsynced)}</p>}
      {drafts > 0 && <p className="warning-note">{sync.logoutDrafts(drafts)}</p>}
      {counts.length > 1 && <p>{person.signOutAll(counts.length)}</p>}
      <p>{role === 'chair' ? words.signOutChair : words.signOutBody}</p>
    </ConfirmDialog>
  )
}
