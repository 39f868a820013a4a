import type { ReactNode } from 'react'
import { restoreApi } from '#shared/wire/routes/restore.ts'
import { serverApi } from '#shared/wire/routes/server.ts'
import { call } from '../../../api/call.ts'
import { useMessages } from '../../../i18n/messages.ts'
import type { Slots } from '../../types.ts'
import { BackupList } from './BackupList.tsx'
import { restoreWords } from './messages.ts'
import { type RestoreSource, whenRunning } from './restoreSource.ts'

const byStartLink = (token: string): RestoreSource => ({
  list: (folder) => call(restoreApi.list, { body: { token, folder } }),
  check: (choice) => call(restoreApi.check, { body: { token, ...choice } }),
  async restore(request) {
    const result = await call(restoreApi.restore, { body: { token, ...request } })
    await whenRunning(() => call(serverApi.status))
    return result
  },
})

/** The first-run page's offer to bring a committee back. It opens by itself if a backup is found. */
export default function FirstRunBackups({ token, isRequested }: Slots['firstRun']): ReactNode {
  const words = useMessages(restoreWords)
  return (
    <BackupList
      source={byStartLink(token)}
      signsIn
      isHiddenIfEmpty={!isRequested}
      heading={<h2>{words.title}</h2>}
      onRestored={({ login }) => location.assign(login === undefined ? '/' : `/login#${login}`)}
    />
  )
}
