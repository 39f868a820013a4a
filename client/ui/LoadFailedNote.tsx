import { useSyncExternalStore } from 'react'
import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { hasLoadFailed } from '../lib/prefetch.ts'
import { reloadLatest } from '../sw/reloadLatest.ts'
import { Button } from './Button.tsx'

/** Offers a reload when a part of the page cannot load without one. */
export function LoadFailedNote() {
  const words = useMessages(commonWords)
  if (!useSyncExternalStore(hasLoadFailed.subscribe, hasLoadFailed.get)) return null
  return (
    <p className="note tone-info row app-note app-note-hint" role="alert">
      {words.loadFailed}
      <Button onClick={() => void reloadLatest()}>{words.reload}</Button>
    </p>
  )
}
