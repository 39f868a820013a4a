import { useState, useSyncExternalStore } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { recordWords } from './messages/record.ts'
import { reloadLatest } from '../../sw/reloadLatest.ts'
import type { Journal } from '../../sync/record/journal.ts'

/** Asks for a reload when the record has events that this version cannot read. */
export function OutdatedNote({ journal }: { journal: Journal }) {
  const words = useMessages(recordWords)
  const common = useMessages(commonWords)
  const outdated = useSyncExternalStore(journal.outdated.subscribe, journal.outdated.get)
  const [busy, setBusy] = useState(false)
  if (!outdated) return null
  const reload = (): void => {
    setBusy(true)
    void reloadLatest().finally(() => setBusy(false))
  }
  return (
    <p className="plan-banner" role="status">
      {words.outdated}
      <button type="button" className="plain" disabled={busy} onClick={reload}>
        {common.reload}
      </button>
    </p>
  )
}
