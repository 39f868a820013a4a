import { useEffect, useEffectEvent, useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { JOIN_REQUEST_MS } from '#shared/plan/validation/limits.ts'
import { type AskBody, joinRequestApi } from '#shared/wire/routes/joinRequests.ts'
import { serverApi } from '#shared/wire/routes/server.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import { useMessages } from '../../i18n/messages.ts'
import { cameWith } from '../../lib/router.ts'
import { Button } from '../../ui/Button.tsx'
import { EntryLayout } from '../../ui/EntryLayout.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Form } from '../../ui/Form.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useTask } from '../../ui/useTask.ts'
import { askWords } from './askWords.ts'
import { type EntryProps, NameField } from './entryForm.tsx'
import { loadRequest, type PendingRequest, saveRequest } from './pendingRequest.ts'
import './entry.css'

const POLL_MS = 2000
/** After this long the chair is evidently not at hand, and the page asks less often. */
const EAGER_MS = 5 * 60_000
const SLOW_POLL_MS = 15_000

export type AskProps = Pick<EntryProps, 'onEntered'> & {
  plan?: PlanId | undefined
  /** An invitation that refused this name. The request is then sent at once. */
  refused?: { invite: string; name: string } | undefined
  /** Leaves the page when the request is withdrawn. */
  onWithdrawn?: () => void
}

type Ending = 'declined' | 'expired' | 'withdrawn'

type WaitingProps = Pick<AskProps, 'onEntered'> & {
  request: PendingRequest
  onEnded: (ending: Ending) => void
}

function Waiting({ request: { token, code, name, until }, onEntered, onEnded }: WaitingProps) {
  const words = useMessages(askWords)
  const [error, setError] = useState<unknown>(null)
  /** Returns whether to go on waiting. */
  const poll = useEffectEvent(async (): Promise<boolean> => {
    const answer = await call(joinRequestApi.poll, { body: { token }, from: null })
    setError(null)
    if (answer.status === 'approved') {
      saveRequest(null)
      await onEntered(answer.me)
    } else if (answer.status === 'declined') onEnded('declined')
    else if (Date.now() >= until) onEnded('expired')
    else return true
    return false
  })
  useEffect(() => {
    const start = Date.now()
    let isShown = true
    const check = async (): Promise<void> => {
      const goesOn = await poll().catch((cause: unknown) => {
        setError(cause)
        return true
      })
      if (goesOn && isShown) timer = setTimeout(check, Date.now() - start < EAGER_MS ? POLL_MS : SLOW_POLL_MS)
    }
    let timer = setTimeout(check)
    return () => {
      isShown = false
      clearTimeout(timer)
    }
  }, [])
  const withdraw = (): void => {
    call(joinRequestApi.withdraw, { body: { token }, from: null }).then(() => onEnded('withdrawn'), setError)
  }
  return (
    <EntryLayout help="asking" title={words.waitingTitle}>
      <p role="status">{words.waiting(name)}</p>
      <p className="request-code">
        {words.code} <strong>{code}</strong>
      </p>
      <p className="soft">{words.tellChair}</p>
      <ErrorNote error={error} />
      <Button variant="quiet" onClick={withdraw}>
        {words.withdraw}
      </Button>
    </EntryLayout>
  )
}

/** Asks to be let in, waits, and signs in. It says nothing about the committee. */
function Ask({ plan, refused, onEntered, onWithdrawn }: AskProps) {
  const words = useMessages(askWords)
  const [request, setRequest] = useState(() => (refused ? null : loadRequest()))
  const [ending, setEnding] = useState<Ending | null>(null)
  const [name, setName] = useState(refused?.name ?? request?.name ?? '')
  const [committee, setCommittee] = useState<string | null>(null)
  const task = useTask()
  const keep = (next: PendingRequest | null): void => {
    saveRequest(next)
    setRequest(next)
  }
  const ask = (): void =>
    task.run(async () => {
      const body: AskBody = { name, plan, invite: refused?.invite, committee: committee?.trim() || undefined }
      setEnding(null)
      try {
        const made = await call(joinRequestApi.ask, { body, from: null })
        keep({ ...made, name, plan, until: Date.now() + JOIN_REQUEST_MS })
      } catch (cause) {
        if (cause instanceof ResponseError && cause.code === 'committee-required') setCommittee('')
        throw cause
      }
    })
  const askAtOnce = useEffectEvent(() => refused && ask())
  useEffect(() => askAtOnce(), [])

  if (request !== null) {
    const onEnded = (how: Ending): void => {
      keep(null)
      setEnding(how)
      if (how === 'withdrawn') onWithdrawn?.()
    }
    return <Waiting key={request.token} request={request} onEntered={onEntered} onEnded={onEnded} />
  }
  const isObjecting = new URLSearchParams(location.search).get('step') === 'object'
  return (
    <EntryLayout help="asking" title={isObjecting ? words.objectTitle : words.title}>
      {ending === 'declined' || ending === 'expired' ? (
        <p className="warning-note" role="alert">
          {words[ending]}
        </p>
      ) : (
        <p>{isObjecting ? words.objecting : cameWith('link-ended') ? words.linkEnded : words.intro}</p>
      )}
      <Form onSubmit={ask}>
        <NameField label={words.name} value={name} onChange={setName} />
        {committee !== null && (
          <NameField label={words.committee} value={committee} onChange={setCommittee} />
        )}
        <ErrorNote error={task.error} />
        <Button type="submit" variant="primary" disabled={task.isRunning}>
          {words.ask}
        </Button>
      </Form>
    </EntryLayout>
  )
}

/** An empty server has no chair to ask, so it says how to become one. */
export default function AskToJoin(props: AskProps) {
  const words = useMessages(askWords)
  const status = useServerData('is empty', () => call(serverApi.status, { from: null }), {
    revalidateOnFocus: true,
  })
  if (status.data === undefined && status.error === undefined) return <Loading className="card-page" />
  if (status.data?.isEmpty !== true) return <Ask {...props} />
  return (
    <EntryLayout title={words.emptyTitle}>
      <p>{words.empty}</p>
      <p>{words.openStartLink}</p>
      <p className="soft">{words.notOperator}</p>
    </EntryLayout>
  )
}
