import { useSyncExternalStore } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { recordWords } from './messages/record.ts'
import { reloadLatest } from '../../sw/reloadLatest.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { useTask } from '../../ui/useTask.ts'

/** Asks for a reload when the record has events that this version cannot read. */
export function OutdatedNote({ journal }: { journal: Journal }) {
  const words = useMessages(recordWords)
  const common = useMessages(commonWords)
  const outdated = useSyncExternalStore(journal.outdated.subscribe, journal.outdated.get)
  const task = useTask()
  if (!outdated) return null

  return (
    <p className="plan-banner" role="status">
      {words.outdated}
      <Button disabled={task.isRunning} onClick={() => task.run(reloadLatest)}>
        {common.reload}
      </Button>
    </p>
  )
}
