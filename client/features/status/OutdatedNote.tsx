import { useSyncExternalStore } from 'react'
import type { AccessMessage } from '#shared/wire/messages.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { refusals } from '../../i18n/refusals.ts'
import { recordWords } from './messages/record.ts'
import { reloadLatest } from '../../sw/reloadLatest.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { isOutdated } from '../../sync/session/outdated.ts'
import { Button } from '../../ui/Button.tsx'
import { useTask } from '../../ui/useTask.ts'

type OutdatedNoteProps = { journal: Journal; access?: AccessMessage | null }

/** The one notice of an outdated page: it may no longer write the text, or cannot read some of the record's events. */
export function OutdatedNote({ journal, access = null }: OutdatedNoteProps) {
  const sentences = useMessages(refusals)
  const words = useMessages(recordWords)
  const common = useMessages(commonWords)
  const hasUnknownEvents = useSyncExternalStore(journal.outdated.subscribe, journal.outdated.get)
  const task = useTask()
  if (!isOutdated(access) && !hasUnknownEvents) return null

  return (
    <p className="plan-banner plan-outdated" role="status">
      {isOutdated(access) ? sentences['old-schema'] : words.outdated}
      <Button disabled={task.isRunning} onClick={() => task.run(reloadLatest)}>
        {common.reload}
      </Button>
    </p>
  )
}
