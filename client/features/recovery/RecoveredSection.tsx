import type { ReactNode } from 'react'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { RECOVERY_WORDS } from '#shared/wire/recoveryWords.ts'
import { recoveryApi } from '#shared/wire/routes/recovery.ts'
import { serverApi } from '#shared/wire/routes/server.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { localDateTime } from '../../lib/dates.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { LocalOnlyNote } from '../../ui/LocalOnlyNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { useTask } from '../../ui/useTask.ts'
import { Losses } from './Losses.tsx'
import { recoveryWords } from './messages.ts'

const RECENT_MS = 30 * DAY_MS

/** What the chair has left to do, in order: a link that is made while the network is closed opens nowhere else. */
function NextSteps(): ReactNode {
  const words = useMessages(recoveryWords)
  const common = useMessages(commonWords)
  const { comeBack } = useMessages(RECOVERY_WORDS)
  const { url, shareable, hasSettings } = useMe()
  const { backup } = useServerData('server', () => call(serverApi.status, { query: {} })).data ?? {}
  const task = useTask()
  return (
    <ol>
      <li>
        <strong>{words.steps.network}</strong>
        {shareable ? <p>{words.reachable(url)}</p> : <LocalOnlyNote>{words.localOnly}</LocalOnlyNote>}
      </li>
      <li>
        <strong>{words.steps.backup}</strong>
        <p>
          {backup && (backup.lastGoodAt === null ? words.noBackup : words.backedUp)}
          {backup?.isDaily && !backup.copy && words.secondCopy}
          {hasSettings && (
            <Button variant="link" onClick={() => task.run(() => call(serverApi.openSettings))}>
              {common.openSettings}
            </Button>
          )}
        </p>
        <ErrorNote error={task.error} />
      </li>
      <li>
        <strong>{words.steps.links}</strong>
        <p>{comeBack}</p>
      </li>
    </ol>
  )
}

/** Says that the committee was recovered, by whom, and what is missing. It starts open in the first weeks. */
export function RecoveredSection(): ReactNode {
  const words = useMessages(recoveryWords)
  const { role } = useMe()
  const { data } = useServerData('recovery', async () => {
    const info = await call(recoveryApi.info)
    return info && { ...info, isRecent: Date.now() - info.at < RECENT_MS }
  })
  if (!data) return null
  return (
    <details open={data.isRecent}>
      <summary>{words.recoveredTitle}</summary>
      <p>{words.recoveredBy(localDateTime(data.at).slice(0, 10), data.by ?? words.operator)}</p>
      {mayInvite(role) && <NextSteps />}
      <Losses losses={data.losses} />
    </details>
  )
}
