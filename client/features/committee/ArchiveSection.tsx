import { archiveApi } from '#shared/wire/routes/archive.ts'
import { call } from '../../api/call.ts'
import { archiveWords } from './messages/archive.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Button } from '../../ui/Button.tsx'
import { useTask } from '../../ui/useTask.ts'
import { openDownload } from '../../lib/saveAsFile.ts'

/** A plain download, so that the browser streams it to disk. */
async function download(): Promise<true> {
  openDownload((await call(archiveApi.createLink)).path)
  return true
}

export function ArchiveSection() {
  const words = useMessages(archiveWords)
  const task = useTask<true>()

  return (
    <section>
      <h2>{words.title}</h2>
      <p className="soft">{words.lead}</p>
      <Button disabled={task.isRunning} onClick={() => task.run(download)}>
        {words.action}
      </Button>
      {task.result && <p role="status">{words.started}</p>}
      <ErrorNote error={task.error} />
    </section>
  )
}
