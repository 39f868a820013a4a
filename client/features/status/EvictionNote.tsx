import { useEffect, useState, useSyncExternalStore } from 'react'
import { createPortal } from 'react-dom'
import { sourceOf } from '#shared/plan/sourceOf.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { commonWords } from '../../i18n/common.ts'
import { deviceWords } from './messages/device.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession, SyncState } from '../../sync/planSession.ts'
import { RescueButton } from './RescueButton.tsx'
import { Button } from '../../ui/Button.tsx'

/** Refused work has its own note. */
const hasOfflineEdits = ({ pendingPlaces, connected, connecting, refused }: SyncState): boolean =>
  pendingPlaces > 0 && !connected && !connecting && refused === null

/** `navigator.storage` is missing on plain http. */
const requestPersistence = async (): Promise<boolean> => (await navigator.storage?.persist?.()) ?? false

/** Warns that offline edits are in storage the browser may clear, and offers a copy. */
export function EvictionNote({ session, title }: { session: PlanSession; title: string }) {
  const words = useMessages(deviceWords)
  const common = useMessages(commonWords)
  const isUnsynced = useSyncExternalStore(session.facts.subscribe, () => hasOfflineEdits(session.facts.get()))
  const [isPersistent, setPersistent] = useState<boolean | null>(null)
  const [dismissed, setDismissed] = useState(false)
  useEffect(() => {
    if (isUnsynced) requestPersistence().then(setPersistent, () => setPersistent(false))
  }, [isUnsynced])
  if (!isUnsynced || isPersistent !== false || dismissed) return null
  const getText = (): string => {
    const { front, blocks } = blocksOfDoc(session.doc)
    return sourceOf(front, blocks)
  }
  // A floating note, since a banner would move the text while the user is typing.
  return createPortal(
    <p className="note tone-info row app-note" role="status">
      {words.mayBeEvicted}
      <RescueButton label={words.keepCopy} fileName={`${title}.txt`} getText={getText} />
      <Button onClick={() => setDismissed(true)}>{common.close}</Button>
    </p>,
    document.querySelector('.app-notes') ?? document.body,
  )
}
