import { type ReactNode, useState } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import type { Account, Me } from '#shared/wire/api.ts'
import { BINARY } from '#shared/wire/route.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isInAppBrowser, saveAsFile } from '../../lib/saveAsFile.ts'
import { signedInAccounts } from '../../sync/account/accounts.ts'
import { type Holding, holdingsOf } from '../../sync/holdings/holdings.ts'
import { hasWork } from '../../sync/holdings/work.ts'
import { strandedAccounts } from '../../sync/storage/deviceIndex.ts'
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
import { ImportSection } from './ImportSection.tsx'
import { UnsentWork } from './UnsentWork.tsx'
import { recoveryWords } from '../../features/recovery/messages.ts'
import '../../features/recovery/recovery.css'

/** Those with unsent work first. */
const listPlans = async (user: UserId): Promise<Holding[]> =>
  (await holdingsOf(user))
    .filter(({ known, work }) => known !== undefined || hasWork(work))
    .toSorted(
      (a, b) =>
        Number(hasWork(b.work)) - Number(hasWork(a.work)) ||
        (b.known?.openedAt ?? 0) - (a.known?.openedAt ?? 0),
    )

type PlanFoldProps = { user: UserId; holding: Holding; onChange: () => void }

function PlanFold({ user, holding, onChange }: PlanFoldProps): ReactNode {
  const words = useMessages(recoveryWords)
  const common = useMessages(commonWords)
  const [isOpen, setOpen] = useState(false)
  const { plan, title, work } = holding
  return (
    <details className="held-plan" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {title ?? common.untitled}
        {hasWork(work) && ` · ${words.unsynced}`}
      </summary>
      {isOpen && hasWork(work) && <UnsentWork user={user} holding={holding} onForgotten={onChange} />}
      {isOpen && <HeldPlanView user={user} plan={plan} />}
    </details>
  )
}

/** `imports` counts the page's imports, after each of which the device is read again. */
function AccountCopy({ account, imports }: { account: Account; imports: number }): ReactNode {
  const words = useMessages(recoveryWords)
  const { user, committee } = account
  const { data: plans, mutate } = useServerData(`plans ${imports}`, () => listPlans(user.id))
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
        <PlanFold key={one.plan} user={user.id} holding={one} onChange={() => void mutate()} />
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
  const [imports, setImports] = useState(0)
  const { data: stranded = [] } = useServerData('stranded', strandedAccounts)
  useTabTitle(words.title)
  // A member who comes from the committee's old address has nothing here yet.
  const hasArrived = !onAsk && new URLSearchParams(location.search).has('import')
  const accounts = hasArrived ? [] : [...stranded, ...signedInAccounts(me)]
  return (
    <main className="page device-page">
      <h1>{words.title}</h1>
      {onAsk && <p className="warning-note">{words.stranded}</p>}
      {!hasArrived && <p className="soft">{words.intro}</p>}
      {accounts.map((account) => (
        <AccountCopy key={account.user.id} account={account} imports={imports} />
      ))}
      {!onAsk && (
        <ImportSection me={me} hasArrived={hasArrived} onImported={() => setImports((count) => count + 1)} />
      )}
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
