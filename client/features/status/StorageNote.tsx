import { useEffect, useState, useSyncExternalStore } from 'react'
import { createPortal } from 'react-dom'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { useMessages } from '../../i18n/messages.ts'
import { wordsOfEvent } from '../../sync/holdings/unsentWords.ts'
import type { PlanSession, SyncState } from '../../sync/planSession.ts'
import { isOutdated } from '../../sync/session/outdated.ts'
import { Button } from '../../ui/Button.tsx'
import { useMe } from '../../ui/useMe.ts'
import { storageWords } from './messages/storage.ts'
import { RescueButton } from './RescueButton.tsx'
import { useVolatileEvents } from './useVolatileEvents.ts'

type Risk = 'blocked' | 'failing' | 'memory' | 'evictable'

/** The worst that applies. Work that the server refuses has its own note. */
function riskOf(facts: SyncState, hasVolatileEvents: boolean): Risk | null {
  const { storage, connected, connecting, pendingPlaces, storedLocally, localStoreBroken, refused } = facts
  if (storage === 'blocked') return 'blocked'
  const isOffline = !connected && !connecting
  if (isOffline && (hasVolatileEvents || (localStoreBroken && !storedLocally))) return 'failing'
  if (storage === 'memory') return 'memory'
  return isOffline && pendingPlaces > 0 && refused === null ? 'evictable' : null
}

/** `navigator.storage` is missing on plain http. */
const requestPersistence = async (): Promise<boolean> => (await navigator.storage?.persist?.()) ?? false

/** Says what the browser's storage puts at risk, and offers a copy that is made from memory. */
export function StorageNote({ session, title }: { session: PlanSession; title: string }) {
  const words = useMessages(storageWords)
  const { user, movingTo } = useMe()
  const author = user.id
  const { access, facts, journal, setAsideEdits } = session
  const hasVolatileEvents = useVolatileEvents(journal) > 0
  const risk = useSyncExternalStore(facts.subscribe, () => riskOf(facts.get(), hasVolatileEvents))
  const [isPersistent, setPersistent] = useState<boolean | null>(null)
  const [dismissed, setDismissed] = useState<readonly Risk[]>([])
  const needsReload = isOutdated(useSyncExternalStore(access.subscribe, access.get))
  useEffect(() => {
    if (risk === 'evictable') requestPersistence().then(setPersistent, () => setPersistent(false))
  }, [risk])
  if (risk === null || dismissed.includes(risk)) return null
  // An outdated page or a moving committee is not offline, and its own note says what to do.
  if (risk === 'evictable' && (isPersistent !== false || needsReload || movingTo !== undefined)) return null
  const getText = (): string => {
    const { front, blocks } = blocksOfDoc(session.doc)
    const others = [
      ...setAsideEdits.get().flatMap(({ edits }) => edits.map(({ ours }) => ours)),
      ...journal.waiting.get().flatMap((event) => wordsOfEvent({ ...event, author, at: 0 })),
    ].filter((line) => line.trim() !== '')
    return [sourceOf(front, blocks), ...(others.length > 0 ? ['', words.otherWords, ...others] : [])].join(
      '\n',
    )
  }
  const isUrgent = risk === 'blocked' || risk === 'failing'
  // A floating note, since a banner would move the text while the user is typing.
  return createPortal(
    <p
      className={`note ${isUrgent ? 'tone-warn' : 'tone-info'} row app-note`}
      role={isUrgent ? 'alert' : 'status'}
    >
      {words[risk]}
      {risk !== 'memory' && (
        <RescueButton label={words.keepCopy} fileName={`${title}.txt`} getText={getText} />
      )}
      {risk === 'blocked' ? (
        <Button onClick={session.workWithoutStorage}>{words.workWithout}</Button>
      ) : (
        <Button onClick={() => setDismissed([...dismissed, risk])}>{words.dismiss}</Button>
      )}
    </p>,
    document.querySelector('.app-notes') ?? document.body,
  )
}
