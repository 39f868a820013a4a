import type { ReactNode } from 'react'
import { mayInvite } from '#shared/record/permissions.ts'
import type { Me } from '#shared/wire/api.ts'
import { CLOCK_TOLERANCE_MS, serverApi } from '#shared/wire/routes/server.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { localDateTime } from '../../lib/dates.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useTask } from '../../ui/useTask.ts'
import { BackupSentence } from './BackupSentence.tsx'
import { serverWords } from './messages/server.ts'
import { NewerNotes } from './NewerNotes.tsx'
import { useServerStatus } from './useServerStatus.ts'
import { Warning } from './Warning.tsx'

const dateOf = (at: number): string => localDateTime(at).slice(0, 10)

/** Warns of what a restore took, a replaced database and a wrong clock, and the chair of backups that are overdue or found damage. */
export function ServerNotes({ me }: { me: Me | null }): ReactNode {
  const words = useMessages(serverWords)
  const status = useServerStatus(me?.user.id)
  const confirming = useTask<unknown>()
  const history = status.data && `${status.data.installation} ${status.data.epoch}`
  const newer = me && (
    <NewerNotes key={me.user.id} me={me} history={history} askedAt={status.data?.deviceNow} />
  )
  if (status.data === undefined) return <>{newer}</>
  const { now, deviceNow, clockFault, backup, isDataReplaced } = status.data
  const isChair = me !== null && mayInvite(me.role)
  const differs = Math.abs(now - deviceNow) > CLOCK_TOLERANCE_MS
  const isBehindRecord = clockFault === 'behind-record'
  const confirm = (): Promise<unknown> => call(serverApi.confirmClock).then(() => status.mutate())
  return (
    <>
      {newer}
      {isDataReplaced && <Warning>{words.replaced}</Warning>}
      {(differs || (isChair && clockFault !== null)) && (
        <Warning>
          {clockFault === null
            ? words.differs(dateOf(now), dateOf(deviceNow))
            : words[isBehindRecord ? 'behindRecord' : 'serverWrong'](dateOf(now))}
          {isBehindRecord && !differs && (
            <Button disabled={confirming.isRunning} onClick={() => confirming.run(confirm)}>
              {words.dateIsRight}
            </Button>
          )}
          <ErrorNote error={confirming.error} />
        </Warning>
      )}
      {isChair && (backup?.isOverdue === true || backup?.failure === 'damaged') && (
        <Warning>
          <BackupSentence backup={backup} now={now} />
        </Warning>
      )}
    </>
  )
}
