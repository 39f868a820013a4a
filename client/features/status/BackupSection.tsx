import type { ReactNode } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { useMe } from '../../ui/useMe.ts'
import { BackupSentence } from './BackupSentence.tsx'
import { oneDiskWords } from './messages/oneDisk.ts'
import { serverWords } from './messages/server.ts'
import { useServerStatus } from './useServerStatus.ts'

export function BackupSection(): ReactNode {
  const words = useMessages(serverWords)
  const oneDisk = useMessages(oneDiskWords)
  const { backup, now = 0 } = useServerStatus(useMe().user.id).data ?? {}
  if (backup === undefined) return null
  return (
    <section>
      <h2>{words.backups}</h2>
      <p className={backup.isOverdue || backup.failure !== null ? 'note tone-warn' : 'soft'}>
        <BackupSentence backup={backup} now={now} />
      </p>
      {backup.isOnDataDisk && <p className="note tone-warn">{oneDisk.warning + oneDisk.advice}</p>}
      {!backup.isDaily && <p className="note tone-info">{oneDisk.unknown + oneDisk.advice}</p>}
    </section>
  )
}
