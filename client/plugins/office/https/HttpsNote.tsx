import { type ReactNode, useEffect, useRef, useState } from 'react'
import type { Me } from '#shared/wire/api.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { useListener } from '../../../lib/useListener.ts'
import { Button } from '../../../ui/Button.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { useTask } from '../../../ui/useTask.ts'
import { noteWords } from './messages/note.ts'
import { checkReadiness, lastMove, loadOffer, moveToHttps, ownAddresses } from './move.ts'

/** A check reads every plan's store, so it is repeated only while work is waiting, and less often as the page ages. */
const recheckMs = (): number => Math.max(2_000, performance.now() / 2)

const currentPath = (): string => location.pathname + location.search + location.hash

async function load(me: Me | null) {
  const addresses = ownAddresses(await loadOffer())
  return addresses === undefined ? null : { addresses, ...(await checkReadiness(addresses, me)) }
}

/** Whether the person has begun something here, such as a comment, which leaving the page would lose. */
function useIsTouched(): { readonly current: boolean } {
  const isTouched = useRef(false)
  useListener(['pointerdown', 'keydown', 'input'], () => (isTouched.current = true), { capture: true })
  return isTouched
}

/** On plain http: moves a device that trusts the server's https address there, once that is safe. */
export default function HttpsNote({ me }: { me: Me | null }): ReactNode {
  const words = useMessages(noteWords)
  const common = useMessages(commonWords)
  const [isClosed, setClosed] = useState(false)
  const isTouched = useIsTouched()
  const moving = useTask<unknown>()
  const { data, mutate } = useServerData(`https ${me?.user.id}`, () => load(me), {
    // SWR asks again only when this function's identity changes, as it does with each render.
    refreshInterval: (latest) => (latest?.kind === 'unsynced' ? recheckMs() : 0),
  })
  useEffect(() => {
    // Without a session, only a browser that has moved before, and may be signed in there.
    const isWanted = lastMove() === 'moved' || (lastMove() === null && me !== null)
    if (data?.kind !== 'ready' || data.isShared || !isWanted || isTouched.current) return
    moveToHttps(data.addresses, me, currentPath(), () => !isTouched.current).catch((cause: unknown) =>
      console.warn('moving to https:', cause),
    )
  }, [data, me, isTouched])
  if (me === null || isClosed || !data || data.kind === 'untrusted') return null
  return (
    <div className="note tone-info row app-note">
      {words[data.kind]}
      {data.kind === 'ready' ? (
        <Button
          disabled={moving.isRunning}
          onClick={() =>
            moving.run(() => moveToHttps(data.addresses, me, currentPath()).then(() => mutate()))
          }
        >
          {words.move}
        </Button>
      ) : (
        <a href="/https">{words.details}</a>
      )}
      <Button onClick={() => setClosed(true)}>{common.close}</Button>
      <ErrorNote error={moving.error} />
    </div>
  )
}
