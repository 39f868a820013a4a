import { exportWords } from '../export/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { paperWords } from './messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { isInAppBrowser } from '../../lib/saveAsFile.ts'
import type { Task } from '../../ui/useTask.ts'

/** The progress of a task that saves a file and returns its name. */
export function SaveStatus({ task }: { task: Task<string> }) {
  const words = useMessages(exportWords)
  const { inApp } = useMessages(paperWords)
  return (
    <>
      {isInAppBrowser() && <p className="warning-note">{inApp}</p>}
      <p role="status">{task.isRunning ? words.working : task.result && words.done(task.result)}</p>
      <ErrorNote error={task.error} />
    </>
  )
}
