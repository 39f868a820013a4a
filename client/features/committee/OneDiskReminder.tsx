import { type ReactNode, useState } from 'react'
import { serverApi } from '#shared/wire/routes/server.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { today } from '../../lib/dates.ts'
import { readSkipped, writeSkipped } from '../../lib/skipped.ts'
import { Button } from '../../ui/Button.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { AboutArchive, ArchiveButton } from './ArchiveSection.tsx'
import { oneDiskWords } from '../status/messages/oneDisk.ts'

const thisMonth = (): string => today().slice(0, 7)

/** A row of the chair's inbox while no backup is known beyond the data's disk. An export puts it off until next month. */
export function OneDiskReminder(): ReactNode {
  const words = useMessages(oneDiskWords)
  const storageId = `${useMe().user.id}.one-disk`
  const [isDue, setDue] = useState(() => !readSkipped(storageId).has(thisMonth()))
  const { data } = useServerData(isDue ? 'backups' : null, () => call(serverApi.status, { query: {} }))
  const backup = data?.backup
  const isUnscheduled = backup?.isOnPostgres === true && backup.lastGoodAt === null
  if (!backup?.isOnDataDisk && !isUnscheduled) return null
  const putOff = (): void => writeSkipped(storageId, new Set([thisMonth()]))
  const hide = (): void => {
    putOff()
    setDue(false)
  }
  return (
    <div className="inbox-row reminder gap-2 one-disk">
      <p>{(isUnscheduled ? words.unknown : words.warning) + words.advice}</p>
      <ArchiveButton small onStarted={putOff}>
        <Button small variant="quiet" onClick={hide}>
          {words.later}
        </Button>
      </ArchiveButton>
      <details className="small">
        <summary>{words.about}</summary>
        <AboutArchive />
      </details>
    </div>
  )
}
