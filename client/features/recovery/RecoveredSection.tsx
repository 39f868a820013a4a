import type { ReactNode } from 'react'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { RECOVERY_WORDS } from '#shared/wire/recoveryWords.ts'
import { recoveryApi } from '#shared/wire/routes/recovery.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { localDateTime } from '../../lib/dates.ts'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { Losses } from './Losses.tsx'
import { recoveryWords } from './messages.ts'

const RECENT_MS = 30 * DAY_MS

/** Says that the committee was recovered, by whom, and what is missing. It starts open in the first weeks. */
export function RecoveredSection(): ReactNode {
  const words = useMessages(recoveryWords)
  const { comeBack } = useMessages(RECOVERY_WORDS)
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
      {mayInvite(role) && <p>{comeBack}</p>}
      <Losses losses={data.losses} />
    </details>
  )
}
