import { type ReactNode, useState } from 'react'
import { mayInvite } from '#shared/record/permissions.ts'
import type { Me } from '#shared/wire/api.ts'
import { BINARY } from '#shared/wire/route.ts'
import { moveApi } from '#shared/wire/routes/move.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { heardOfMove } from '../../api/heardOfMove.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isInAppBrowser, saveAsFile } from '../../lib/saveAsFile.ts'
import { leaveAsPlanned } from '../../lib/warnOnLeave.ts'
import { homeOf } from '../../sync/account/accounts.ts'
import { exportHolding, unsentWork } from '../../sync/holdings/holdings.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { ErrorNote, ErrorText } from '../../ui/ErrorNote.tsx'
import { FromHomeLink } from '../../ui/FromHomeLink.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useTask } from '../../ui/useTask.ts'
import { personWords } from '../account/messages.ts'
import { SignOut } from '../account/SignOut.tsx'
import { useOnSignedOut } from '../account/signedOutContext.ts'
import { accountFile } from '../recovery/accountFile.ts'
import { recoveryWords } from '../recovery/messages.ts'
import { moveWords } from './messages.ts'
import { MoveButton } from './MoveSection.tsx'
import { workMark } from './workMark.ts'
import './move.css'

/** Another tab may be typing, and the plan that this page replaced may still be storing its last words. */
const WORK_CHECK_MS = 2_000

/** The member's way to the new address: her recovery file if she needs one, and then her login link. */
function MemberSteps({ me }: { me: Me }): ReactNode {
  const words = useMessages(moveWords)
  const recovery = useMessages(recoveryWords)
  const person = useMessages(personWords)
  const findWork = async (): Promise<boolean> => (await unsentWork([me.user.id])).length > 0
  const { data: hasWork = false } = useServerData('work', findWork, {
    refreshInterval: WORK_CHECK_MS,
    refreshWhenOffline: true,
  })
  const saving = useTask<true>()
  const leaving = useTask()
  const save = async (): Promise<true> => {
    const file = await accountFile(me)
    saveAsFile(file.name, file, BINARY)
    return true
  }
  // The link is made at the click, so that no unused one stays on a screen.
  const leave = async (): Promise<void> => {
    const { link } = await call(moveApi.createLink).finally(() => heardOfMove.set({}))
    const user = me.user.id
    const held = await unsentWork([user])
    // A store that cannot be read must not keep her here. No file then matches, so the reminder stays.
    const plans = await Promise.all(held.map((one) => exportHolding(user, one))).catch(() => [])
    const query = new URLSearchParams({ from: location.origin, mark: workMark(user, plans) })
    leaveAsPlanned(held.length > 0 ? link.replace('#', `?${query}#`) : link)
  }
  const mustSave = hasWork && saving.result === undefined
  return (
    <>
      {hasWork && (
        <>
          <p className="warning-note">{words.hasWork}</p>
          <Button
            variant={mustSave ? 'primary' : 'secondary'}
            disabled={saving.isRunning}
            onClick={() => saving.run(save)}
          >
            {recovery.save}
          </Button>
          <ErrorNote error={saving.error} />
          {isInAppBrowser() && (
            <p>
              {words.inApp} <PageLink to="/device">{person.held}</PageLink>
            </p>
          )}
        </>
      )}
      <Button
        variant={mustSave ? 'secondary' : 'primary'}
        disabled={leaving.isRunning}
        onClick={() => leaving.run(leave)}
      >
        {words.signIn(me.user.name)}
      </Button>
      {leaving.error instanceof NetworkError ? (
        <ErrorText>{words.oldServerOff}</ErrorText>
      ) : (
        <ErrorNote error={leaving.error} />
      )}
      <p className="soft">{words.notYet}</p>
    </>
  )
}

async function callOff(): Promise<void> {
  await call(moveApi.callOff)
  heardOfMove.set({})
}

function ChairSteps({ to }: { to: string }): ReactNode {
  const words = useMessages(moveWords)
  return (
    <section className="stack gap-2 move-chair">
      <h2>{words.chairTitle}</h2>
      <p>{words.chairSteps}</p>
      <code>
        sudo gongni install {new URL(to).hostname} --from {words.folder}
      </code>
      <p>
        {words.keepRunning} <FromHomeLink />
      </p>
      <div className="row">
        <MoveButton label={words.correct} />
        <ConfirmButton
          action={words.callOff}
          title={words.callOffAsk}
          body={words.callOffBody}
          onConfirm={callOff}
        />
      </div>
    </section>
  )
}

function OtherWays({ me }: { me: Me }): ReactNode {
  const words = useMessages(moveWords)
  const common = useMessages(commonWords)
  const person = useMessages(personWords)
  const onSignedOut = useOnSignedOut()
  const [isLeaving, setLeaving] = useState(false)
  return (
    <>
      {me.others && (
        <p className="row">
          {words.others}
          {me.others.map(({ committee }) => (
            <a key={committee.id} href={homeOf(committee.id)}>
              {committee.name}
            </a>
          ))}
        </p>
      )}
      <p className="row">
        <PageLink to="/device">{person.held}</PageLink>
        <Button variant="link" onClick={() => setLeaving(true)}>
          {common.signOut}
        </Button>
      </p>
      {isLeaving && (
        <SignOut
          who={{ id: me.user.id, role: me.role }}
          onSignedOut={onSignedOut}
          onClose={() => setLeaving(false)}
        />
      )}
    </>
  )
}

/** `me` is null for a visitor. */
export type MovePageProps = { to: string; me: Me | null }

/** What the old address shows once the chair has said that the committee is moving (RULES O10). */
export default function MovePage({ to, me }: MovePageProps): ReactNode {
  const words = useMessages(moveWords)
  // An invitation works at the new address too.
  const href = me === null ? to + location.pathname + location.hash : to
  return (
    <EntryLayout title={me === null ? words.visitorTitle : words.title(me.committee.name)}>
      <p className="move-address">{me === null ? <a href={href}>{to}</a> : to}</p>
      <p>{words.readOnly}</p>
      {me !== null && <MemberSteps me={me} />}
      {me !== null && mayInvite(me.role) && <ChairSteps to={to} />}
      {me !== null && <OtherWays me={me} />}
    </EntryLayout>
  )
}
