import { type ReactNode, useEffect } from 'react'
import type { Me } from '#shared/wire/api.ts'
import { commonWords } from '../../../i18n/common.ts'
import { draftWords } from '../../../i18n/drafts.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { useFragment } from '../../../lib/router.ts'
import { accountHint } from '../../../sync/account/accounts.ts'
import { loadMe } from '../../../sync/account/me.ts'
import { Button } from '../../../ui/Button.tsx'
import { EntryLayout } from '../../../ui/EntryLayout.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { Loading } from '../../../ui/Loading.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { useTask } from '../../../ui/useTask.ts'
import { describeWork } from '../../../ui/describeWork.ts'
import { InstallSteps } from './InstallSteps.tsx'
import { noteWords } from './messages/note.ts'
import { pageWords } from './messages/page.ts'
import {
  type AddressPair,
  checkReadiness,
  isCertificateTrusted,
  loadOffer,
  MoveFailure,
  moveToHttps,
  ownAddresses,
  type HttpsReadiness,
  setLastMove,
} from './move.ts'
import './https.css'

/** `local`: the server's own computer, at an address that needs no certificate. */
type Standing =
  | { kind: 'local' | 'arrived' | 'untrusted' }
  | (HttpsReadiness & { addresses: AddressPair; me: Me | null })

async function standingAt(addresses: AddressPair | undefined): Promise<Standing> {
  if (addresses === undefined) return { kind: isSecureContext ? 'local' : 'untrusted' }
  if (location.origin === addresses.https)
    return { kind: (await isCertificateTrusted()) ? 'arrived' : 'untrusted' }
  const auth = await loadMe(() => undefined, accountHint())
  const me = auth.kind === 'signed-in' ? auth.me : null
  return { ...(await checkReadiness(addresses, me)), addresses, me }
}

type StatusProps = { standing: Standing | undefined; recheck: () => Promise<unknown> }

function Status({ standing, recheck }: StatusProps): ReactNode {
  const words = useMessages(pageWords)
  const { move } = useMessages(noteWords)
  const { untitled } = useMessages(commonWords)
  const drafts = useMessages(draftWords)
  const moving = useTask<unknown>()
  const kind = standing?.kind ?? 'checking'
  return (
    <>
      <p className={`note ${kind === 'untrusted' ? 'tone-warn' : 'tone-info'}`} role="status">
        {words.status[kind]}
      </p>
      {standing?.kind === 'unsynced' && (
        <ul>
          {standing.work.map(({ plan, title, known, work }) => (
            <li key={plan}>
              <a href={`/plan/${plan}${known ? '' : '/progress'}`}>
                {known ? (title ?? untitled) : words.reports}
              </a>{' '}
              <a href="/device" className="soft">
                {describeWork(work)}
              </a>
            </li>
          ))}
          {standing.hasForms && (
            <li>
              <a href="/">{drafts.title}</a>
            </li>
          )}
        </ul>
      )}
      {standing?.kind === 'ready' && (
        <Button
          variant="primary"
          disabled={moving.isRunning}
          onClick={() => moving.run(() => moveToHttps(standing.addresses, standing.me, '/').then(recheck))}
        >
          {move}
        </Button>
      )}
      <ErrorNote error={moving.error} />
    </>
  )
}

/** Explains installing the local certificate authority, and tells whether this device trusts it. Open to everybody. */
export default function HttpsPage(): ReactNode {
  const words = useMessages(pageWords)
  const failure = MoveFailure.safeParse(useFragment()).data
  const { data: offer, error } = useServerData('https', loadOffer)
  const { data: found, mutate } = useServerData(
    offer ? 'standing' : null,
    () => standingAt(ownAddresses(offer ?? null)),
    { revalidateOnFocus: true, focusThrottleInterval: 0 },
  )
  useEffect(() => {
    if (failure !== undefined) setLastMove(failure)
  }, [failure])
  if (offer === undefined && error === undefined) return <Loading className="card-page" />
  const standing: Standing | undefined = failure === 'untrusted' ? { kind: 'untrusted' } : found
  const needsSteps = standing === undefined || standing.kind === 'untrusted' || standing.kind === 'local'
  return (
    <div className="https-page">
      <EntryLayout help="https" title={words.title}>
        <div className="stack">
          {offer === null && <p>{words.off}</p>}
          <ErrorNote error={error} />
          {offer && (
            <>
              <p>{words.why}</p>
              {(failure === 'occupied' || failure === 'failed') && (
                <p className="warning-note">{words.failure[failure]}</p>
              )}
              <Status standing={standing} recheck={mutate} />
              {needsSteps && <InstallSteps offer={offer} />}
              <p className="soft">{words.notFromHome}</p>
            </>
          )}
          <a href="/">{words.back}</a>
        </div>
      </EntryLayout>
    </div>
  )
}
