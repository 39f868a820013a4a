import type { ReactNode } from 'react'
import { archiveApi } from '#shared/wire/routes/archive.ts'
import { call } from '../../api/call.ts'
import { archiveWords } from './messages/archive.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Button } from '../../ui/Button.tsx'
import { useTask } from '../../ui/useTask.ts'
import { openDownload } from '../../lib/saveAsFile.ts'

/** What the archive holds, and how it is put back. */
export function AboutArchive(): ReactNode {
  const words = useMessages(archiveWords)
  return (
    <>
      <p className="soft">{words.lead}</p>
      <p className="soft">{words.putBack}</p>
    </>
  )
}

type ArchiveButtonProps = {
  small?: boolean
  onStarted?: () => void
  /** Shown beside the button. */
  children?: ReactNode
}

export function ArchiveButton({ small = false, onStarted, children }: ArchiveButtonProps): ReactNode {
  const words = useMessages(archiveWords)
  const task = useTask<true>()
  /** A plain download, so that the browser streams it to disk. */
  const download = async (): Promise<true> => {
    openDownload((await call(archiveApi.createLink)).path)
    onStarted?.()
    return true
  }
  return (
    <>
      <div className="row">
        <Button small={small} disabled={task.isRunning} onClick={() => task.run(download)}>
          {words.action}
        </Button>
        {children}
      </div>
      {task.result && <p role="status">{words.started}</p>}
      <ErrorNote error={task.error} />
    </>
  )
}

export function ArchiveSection(): ReactNode {
  return (
    <section>
      <h2>{useMessages(archiveWords).title}</h2>
      <ArchiveButton />
      <AboutArchive />
    </section>
  )
}
