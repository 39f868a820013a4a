import { type ReactNode, useState } from 'react'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { Account, Me } from '#shared/wire/api.ts'
import { BINARY } from '#shared/wire/route.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isInAppBrowser, saveAsFile } from '../../lib/saveAsFile.ts'
import { accountsOf } from '../../sync/account/accounts.ts'
import { unsyncedPlans } from '../../sync/plans/unsyncedWork.ts'
import { knownPlans, strandedAccounts } from '../../sync/storage/deviceIndex.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { HelpLink } from '../../ui/HelpLink.tsx'
import { HomeButton } from '../../ui/HomeButton.tsx'
import { LanguageSelect } from '../../ui/LanguageSelect.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useTabTitle } from '../../ui/useTabTitle.ts'
import { useTask } from '../../ui/useTask.ts'
import { SignOut } from '../../features/account/SignOut.tsx'
import { useOnSignedOut } from '../../features/account/signedOutContext.ts'
import { accountFile } from '../../features/recovery/accountFile.ts'
import { HeldPlanView } from './HeldPlanView.tsx'
import { recoveryWords } from '../../features/recovery/messages.ts'
import '../../features/recovery/recovery.css'

type Listed = { plan: PlanId; title: string | null; isUnsynced: boolean }

async function listPlans(user: UserId): Promise<Listed[]> {
  const unsynced = new Set((await unsyncedPlans(user)).map(({ plan }) => plan))
  return (await knownPlans(user))
    .toSorted((a, b) => b.openedAt - a.openedAt)
    .map(({ plan, title }) => ({ plan, title, isUnsynced: unsynced.has(plan) }))
}

function PlanFold({ user, plan, title, isUnsynced }: Listed & { user: UserId }): ReactNode {
  const words = useMessages(recoveryWords)
  const common = useMessages(commonWords)
  const [isOpen, setOpen] = useState(false)
  return (
    <details className="held-plan" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {title ?? common.untitled}
        {isUnsynced && ` · ${words.unsynced}`}
      </summary>
      {isOpen && <HeldPlanView user={user} plan={plan} />}
    </details>
  )
}

function AccountCopy({ account }: { account: Account }): ReactNode {
  const words = useMessages(recoveryWords)
  const { user, committee } = account
  const { data: plans } = useServerData('plans', () => listPlans(user.id))
  const task = useTask<true>()
  const save = async (): Promise<true> => {
    const file = await accountFile(account)
    saveAsFile(file.name, file, BINARY)
    return true
  }
  return (
    <section>
      <h2>{words.owner(committee.name, user.name)}</h2>
      {plans?.length === 0 && <p className="soft">{words.empty}</p>}
      {plans?.map((one) => (
        <PlanFold key={one.plan} user={user.id} {...one} />
      ))}
      <p>{words.private}</p>
      {isInAppBrowser() && <p className="warning-note">{words.inApp}</p>}
      <Button variant="primary" disabled={task.isRunning} onClick={() => task.run(save)}>
        {words.save}
      </Button>
      {task.result && <p role="status">{words.saved}</p>}
      <ErrorNote error={task.error} />
    </section>
  )
}

/** With `onAsk`, the server does not know `me`. */
export type DevicePageProps = { me: Me; onAsk?: () => void }

/** What this device holds, for its user and for accounts on a server that is gone. It needs no server. */
export default function DevicePage({ me, onAsk }: DevicePageProps): ReactNode {
  const words = useMessages(recoveryWords)
  const common = useMessages(commonWords)
  const onSignedOut = useOnSignedOut()
  const [isLeaving, setLeaving] = useState(false)
  const { data: stranded = [] } = useServerData('stranded', strandedAccounts)
  useTabTitle(words.title)
  return (
    <main className="page device-page">
      <h1>{words.title}</h1>
      {onAsk && <p className="warning-note">{words.stranded}</p>}
      <p className="soft">{words.intro}</p>
      {[...stranded, ...accountsOf(me)].map((account) => (
        <AccountCopy key={account.user.id} account={account} />
      ))}
      <p className="row">
        {onAsk ? <Button onClick={onAsk}>{words.ask}</Button> : <HomeButton />}
        {onAsk && (
          <Button variant="quiet" onClick={() => setLeaving(true)}>
            {common.signOut}
          </Button>
        )}
        <HelpLink topic="recovery" />
      </p>
      <LanguageSelect />
      {isLeaving && (
        <SignOut
          who={{ id: me.user.id, role: me.role }}
          onSignedOut={onSignedOut}
          onClose={() => setLeaving(false)}
        />
      )}
    </main>
  )
}
