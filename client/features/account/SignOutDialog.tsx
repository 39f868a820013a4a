import { useEffect, useState } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import type { Role } from '#shared/record/roles.ts'
import { signedInAccounts } from '../../sync/account/accounts.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { announceSignOut, clearStores } from './afterSignOut.ts'
import { personWords } from './messages.ts'
import { syncWords } from '../../i18n/sync.ts'
import { unsentWork } from '../../sync/holdings/holdings.ts'
import { countUnsynced, hasWork, heldBack, sumWork, type UnsentCounts } from '../../sync/holdings/work.ts'
import { signOut } from '../../sync/plans/signOut.ts'
import { savedMe } from '../../sync/storage/deviceIndex.ts'
import { ConfirmDialog } from '../../ui/ConfirmDialog.tsx'
import { describeWork, workWords } from '../../ui/describeWork.ts'

type SignOutDialogProps = {
  who: { id: UserId; role: Role }
  onSignedOut: () => void
  onClose: () => void
}

/** Unsent work in each committee that this browser is signed in to. */
async function countPerCommittee(id: UserId): Promise<UnsentCounts[][]> {
  const me = await savedMe()
  const users = new Set([
    id,
    ...(me?.others === undefined ? [] : signedInAccounts(me).map(({ user }) => user.id)),
  ])
  return Promise.all([...users].map(async (user) => (await unsentWork([user])).map(({ work }) => work)))
}

/** Confirms sign-out, warns about unsynced work and explains how to sign in again. */
export default function SignOutDialog({ who: { id, role }, onSignedOut, onClose }: SignOutDialogProps) {
  const words = useMessages(commonWords)
  const sync = useMessages(syncWords)
  const held = useMessages(workWords)
  const person = useMessages(personWords)
  const [counts, setCounts] = useState<UnsentCounts[][] | null>(null)
  useEffect(() => {
    countPerCommittee(id).then(setCounts, (cause: unknown) => {
      // A browser that stores nothing has nothing to count.
      console.warn('unsynced work:', cause)
      setCounts([])
    })
  }, [id])
  if (counts === null) return null
  const unsynced = counts.flat().reduce((sum, work) => sum + countUnsynced(work), 0)
  const all = sumWork(counts.flat())
  const rest = { ...heldBack(all), suggesting: 0 }
  return (
    <ConfirmDialog
      title={words.signOutAsk}
      action={words.signOut}
      onConfirm={async () => {
        await signOut()
        onSignedOut()
        announceSignOut()
        await clearStores()
      }}
      onClose={onClose}
    >
      {unsynced > 0 && <p className="warning-note">{sync.logoutUnsynced(unsynced)}</p>}
      {all.suggesting > 0 && <p className="warning-note">{sync.logoutDrafts(all.suggesting)}</p>}
      {hasWork(rest) && <p className="warning-note">{held.alsoHere(describeWork(rest))}</p>}
      {counts.length > 1 && <p>{person.signOutAll(counts.length)}</p>}
      <p>{role === 'chair' ? words.signOutChair : words.signOutBody}</p>
    </ConfirmDialog>
  )
}
