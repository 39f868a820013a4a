import { useState, useSyncExternalStore } from 'react'
import { ProgressEvent } from '#shared/record/progress/events.ts'
import { moveWords } from '../../../features/move/messages.ts'
import { DraftsNote, VolatileDraftsWarning } from '../../../features/status/DraftsNote.tsx'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { useIsVolatile } from '../../../ui/useIsVolatile.ts'
import { useMe } from '../../../ui/useMe.ts'
import { useRefusalReason } from '../../../ui/useRefusalReason.ts'
import { ReportBody } from './report/ReportBody.tsx'
import { ReportDialog } from './report/ReportDialog.tsx'
import { useWords } from './useWords.ts'
import type { ProgressView } from './watchProgress.ts'
import { Button } from '../../../ui/Button.tsx'

/** What has not reached the server, and what it refused. A refused report stays until its author changes or deletes it. */
export function SyncNotes({ view }: { view: ProgressView }) {
  const { words, terms } = useWords()
  const common = useMessages(commonWords)
  const move = useMessages(moveWords)
  const { movingTo } = useMe()
  const reasonOf = useRefusalReason()
  const { journal, files } = view
  const waiting = useSyncExternalStore(journal.waiting.subscribe, journal.waiting.get)
  const isVolatile = useIsVolatile(journal)
  const uploads = useSyncExternalStore(files.status.subscribe, files.status.get)
  const [editing, setEditing] = useState<string | null>(null)
  const pending = waiting.filter(({ refused }) => refused === null).length + uploads.pending
  const waits = movingTo === undefined ? words.pending(pending) : move.note
  return (
    <>
      <DraftsNote of={journal} />
      <VolatileDraftsWarning of={journal} />
      {pending > 0 && (
        <p className="warning-note progress-pending" role="status">
          {isVolatile || uploads.volatile ? words.volatile : waits}
        </p>
      )}
      {waiting.map(({ id, body, refused }) => {
        const event = refused && ProgressEvent.safeParse(body).data
        return (
          event && (
            <div key={id} className="error-note">
              <p role="alert">{words.refused + terms.colon + reasonOf(refused, body)}</p>
              {'content' in event && <ReportBody view={view} content={event.content} namesWork />}
              <div className="row">
                {'content' in event && <Button onClick={() => setEditing(id)}>{words.editRefused}</Button>}
                <Button onClick={() => journal.retry(id)}>{words.retry}</Button>
                <Button onClick={() => journal.drop(id)}>{common.delete}</Button>
              </div>
              {editing === id && 'content' in event && (
                <ReportDialog
                  view={view}
                  target={
                    'report' in event
                      ? { corrects: event.report }
                      : { key: event.content.work ?? event.content.goal }
                  }
                  refused={event.content}
                  onSent={() => journal.drop(id)}
                  onClose={() => setEditing(null)}
                />
              )}
            </div>
          )
        )
      })}
    </>
  )
}
