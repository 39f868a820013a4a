import { useEffect, useState } from 'react'
import { Redirect } from 'wouter'
import { PlanId } from '#shared/plan/ids.ts'
import { Role } from '#shared/record/roles.ts'
import type { Me } from '#shared/wire/api.ts'
import { type InvitePreview, joinApi } from '#shared/wire/routes/join.ts'
import { call } from '../../api/call.ts'
import { ResponseError, NetworkError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { leadingId, navigate } from '../../lib/router.ts'
import { withTimeout } from '../../lib/withTimeout.ts'
import { signedInAccounts, homeOf } from '../../sync/account/accounts.ts'
import { loadMe } from '../../sync/account/me.ts'
import { savedMe } from '../../sync/storage/deviceIndex.ts'
import { Button } from '../../ui/Button.tsx'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Form } from '../../ui/Form.tsx'
import { SignOut } from '../account/SignOut.tsx'
import { type EntryProps, LinkPending, NameField, useSending } from './entryForm.tsx'
import { AskToJoin } from './lazyAskToJoin.tsx'
import { entryWords } from './messages.ts'
import { loadRequest } from './pendingRequest.ts'
import './entry.css'

// Where each invitation led on this device, so that it leads there again without the server, or after it has ended.

/** Too little of the secret to enter with. */
const keyOf = (token: string): string => `gongni.1.invitation.${token.slice(0, 6)}`

function rememberInvitation(token: string, plan: PlanId | undefined): void {
  try {
    localStorage.setItem(keyOf(token), plan ?? '')
  } catch (cause) {
    console.warn('saving the invitation:', cause)
  }
}

/** Null if it was not used here. Without a plan, it led to Home. */
function usedInvitation(token: string): { plan: PlanId | undefined } | null {
  const stored = localStorage.getItem(keyOf(token))
  return stored === null ? null : { plan: PlanId.safeParse(stored).data }
}

/** A consultation's link names its plan, so that it still leads there when it no longer admits anyone. */
const planInAddress = (): PlanId | undefined =>
  PlanId.safeParse(leadingId(new URLSearchParams(location.search).get('plan') ?? '')).data

const goTo = (plan: PlanId | undefined): void =>
  navigate(plan === undefined ? '/' : `/plan/${plan}`, { replace: true })

/** Leaves an invitation that worked, and remembers it, so that it opens offline later. */
function enterBy(token: string, plan: PlanId | undefined): void {
  rememberInvitation(token, plan)
  goTo(plan)
}

/** An invitation. Without a secret, the address asks to be let in to its plan, or leads to Home, where a stranger asks. */
export function JoinPage({ token, onEntered }: EntryProps) {
  const [plan] = useState(planInAddress)
  if (token !== '') return <Invitation token={token} onEntered={onEntered} />
  if (plan === undefined) return <Redirect to="/" replace />
  const enter = async (me: Me): Promise<void> => {
    await onEntered(me)
    goTo(plan)
  }
  return <AskToJoin plan={plan} onEntered={enter} />
}

/** Whether the device still has a session, or plans to offer because the server is another one. */
async function canGoIn(): Promise<boolean> {
  const state = await loadMe(() => undefined)
  return state.kind !== 'signed-out' || state.stranded !== undefined
}

/** A member goes to her own way to the new address, because the invitation would make her a second person there. */
async function leaveForMove(refusal: ResponseError): Promise<null> {
  const state = await loadMe(() => undefined)
  const own = state.kind === 'signed-in' && signedInAccounts(state.me).find(({ movingTo }) => movingTo)
  if (!own) throw refusal
  navigate(homeOf(own.committee.id), { replace: true })
  return null
}

/** Null if the page has moved on to the plan. */
async function openInvitation(token: string): Promise<InvitePreview | null> {
  const plan = planInAddress()
  const isSignedIn = (await savedMe()) !== null
  const used = isSignedIn ? usedInvitation(token) : null
  try {
    const asked = call(joinApi.peek, { body: { token } })
    // Away from the office, a request to its address can hang.
    const peek = await (used === null ? asked : withTimeout(asked, null))
    if (peek === null) throw new NetworkError('no response')
    // Somebody who joined by a link for one person comes back by it, and goes straight in.
    const goesIn = peek.consultation === true || (peek.isFull === true && used !== null)
    if (!goesIn || peek.here === null) return peek
    await call(joinApi.accept, { body: { token } })
    enterBy(token, peek.plan?.id)
  } catch (cause) {
    if (cause instanceof ResponseError && cause.code === 'moving') return leaveForMove(cause)
    if (plan !== undefined && cause instanceof ResponseError && cause.code !== 'server-fault')
      navigate(`/plan/${plan}`, { replace: true, state: 'link-ended' })
    else if (cause instanceof NetworkError ? isSignedIn : used !== null && (await canGoIn()))
      goTo(plan ?? used?.plan)
    else throw cause
  }
  return null
}

/** Who are you, and you are in the text. */
function Invitation({ token, onEntered }: EntryProps) {
  const words = useMessages(entryWords)
  const common = useMessages(commonWords)
  const [peek, setPeek] = useState<InvitePreview | null>(null)
  const [failed, setFailed] = useState<unknown>(null)
  const [asking, setAsking] = useState<{ name?: string } | null>(null)
  useEffect(() => {
    openInvitation(token).then((opened) => {
      const pending = loadRequest()
      if (opened?.here === null && pending !== null && pending.plan === opened.plan?.id) setAsking({})
      return setPeek(opened)
    }, setFailed)
  }, [token])
  if (peek === null) return <LinkPending error={failed} sentence={words.badLink} />
  const goIn = (): void => enterBy(token, peek.plan?.id)
  const enter = async (me: Me): Promise<void> => {
    await onEntered(me)
    goIn()
  }
  if (asking !== null) {
    const refused = asking.name === undefined ? undefined : { invite: token, name: asking.name }
    return (
      <AskToJoin
        plan={peek.plan?.id}
        refused={refused}
        onEntered={enter}
        onWithdrawn={() => setAsking(null)}
      />
    )
  }
  const title = peek.plan && !peek.isFull ? (peek.plan.title ?? common.untitled) : null
  const intro = peek.consultation ? words.consults(title ?? '') : words.joinIntro(common.role[peek.role])
  return (
    <EntryLayout help="inviting" title={peek.committee}>
      {!peek.isFull ? <p>{intro}</p> : peek.here === null && <p>{words.full}</p>}
      {title !== null && !peek.consultation && <p className="soft">{words.opens(title)}</p>}
      {peek.here === null ? (
        <JoinForm token={token} onEntered={enter} onAsk={(name) => setAsking({ name })} />
      ) : (
        <SignedIn
          token={token}
          here={peek.here}
          offered={peek.role}
          goIn={goIn}
          onAsk={(name) => setAsking({ name })}
          onSignedOut={() => setPeek({ ...peek, here: null })}
        />
      )}
    </EntryLayout>
  )
}

const needsApproval = (cause: unknown): boolean =>
  cause instanceof ResponseError && cause.code === 'approval-required'

type JoinFormProps = EntryProps & { onAsk: (name: string) => void }

/** A typed name, which may be on the roster. One that needs approval, as any does by a full link, leads on to a request. */
function JoinForm({ token, onEntered, onAsk }: JoinFormProps) {
  const words = useMessages(entryWords)
  const [name, setName] = useState('')
  const { submit, busy, error } = useSending(async () => {
    try {
      await onEntered(await call(joinApi.accept, { body: { token, name } }))
    } catch (cause) {
      if (!needsApproval(cause)) throw cause
      onAsk(name)
    }
  })
  return (
    <Form onSubmit={submit}>
      <NameField label={words.who} hint={words.yourName} value={name} onChange={setName} />
      <ErrorNote error={error} />
      <div className="row">
        <Button type="submit" variant="primary" disabled={busy}>
          {words.join}
        </Button>
        {error instanceof ResponseError && error.code === 'name-taken' && (
          <Button onClick={() => onAsk(name)}>{words.itIsMe}</Button>
        )}
      </div>
    </Form>
  )
}

type SignedInProps = {
  token: string
  here: NonNullable<InvitePreview['here']>
  offered: Role
  goIn: () => void
  onAsk: (name: string) => void
  onSignedOut: () => void
}

/** Somebody of the committee opens a link of it: they go in as who they are, or make room for another person. */
function SignedIn({ token, here, offered, goIn, onAsk, onSignedOut }: SignedInProps) {
  const words = useMessages(entryWords)
  const common = useMessages(commonWords)
  const [leaving, setLeaving] = useState(false)
  const { submit, busy, error } = useSending(async () => {
    try {
      await call(joinApi.accept, { body: { token } })
      goIn()
    } catch (cause) {
      if (!needsApproval(cause)) throw cause
      onAsk(here.name)
    }
  })
  const offersMore = Role.options.indexOf(offered) < Role.options.indexOf(here.role)
  return (
    <>
      <p>{words.signedInAs(here.name)}</p>
      {offersMore && <p>{words.roleByChair(common.role[here.role], common.role[offered])}</p>}
      <ErrorNote error={error} />
      <Button variant="primary" disabled={busy} onClick={submit}>
        {words.goInAs(here.name)}
      </Button>
      <Button onClick={() => setLeaving(true)}>{words.joinAsOther}</Button>
      {leaving && <SignOut who={here} onSignedOut={onSignedOut} onClose={() => setLeaving(false)} />}
    </>
  )
}
