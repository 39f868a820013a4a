import type { ReactNode } from 'react'
import { serverApi } from '#shared/wire/routes/server.ts'
import { call } from '../api/call.ts'
import { commonWords } from '../i18n/common.ts'
import { useMessages } from '../i18n/messages.ts'
import { Button } from './Button.tsx'
import { ErrorNote } from './ErrorNote.tsx'
import { FromHomeLink } from './FromHomeLink.tsx'
import { useMe } from './useMe.ts'
import { useTask } from './useTask.ts'

/** A warning while links open on the server's computer only. A chair who sits there is offered the settings page. */
export function LocalOnlyNote({ children }: { children: string }): ReactNode {
  const { shareable, hasSettings } = useMe()
  const common = useMessages(commonWords)
  const task = useTask()
  if (shareable) return null
  return (
    <>
      <p className="warning-note">
        {hasSettings ? common.localOnly : children}
        {hasSettings && (
          <Button variant="link" onClick={() => task.run(() => call(serverApi.openSettings))}>
            {common.openSettings}
          </Button>
        )}{' '}
        <FromHomeLink />
      </p>
      <ErrorNote error={task.error} />
    </>
  )
}
